/** Money that comes back to the admin: free bonds, and the tokens and gas of operators that have left. */
import { transferCall } from '@nexus/chain/token'
import { amountText, readBalance } from '@nexus/cover/onchain/asset'
import { readBondsFree } from '@nexus/cover/onchain/operator-bonds/free-at'
import { listHeldBonds } from '@nexus/cover/onchain/operator-bonds/held'
import { requireBonds } from '@nexus/cover/onchain/operator-bonds/terms'
import { formatUtcSeconds } from '@nexus/kit/time'
import { openKey } from '@nexus/runtime/keystore'
import { type Address, parseEther } from 'viem'
import { etherText } from '../../network/requirements.ts'
import { NOBODY } from '../deliver.ts'
import { limitFees, readGasPrice } from '../fee-limit.ts'
import { findKeystore } from '../members.ts'
import { type Admin, type Item, type Step, send, wait, warning } from '../step.ts'
import type { World } from '../world.ts'
import { readWantedCommittee } from './committee.ts'

const WITHDRAW_GAS = 120_000n
/** A leaver keeps enough to send on a dispute bond that returns later. */
const KEPT_GAS = 300_000n

export const planReturns: Step = async world => {
  if (world.contracts) return []
  const bonds = await Promise.all([world.file.admin, ...world.otherAdmins].map(payer => planBonds(world, payer)))
  if (world.sender === NOBODY) return bonds.flat()
  // A leaver's money could go to a mistyped address, before that has applied once.
  const isProven =
    world.safes.has(world.file.admin) ||
    [undefined, world.file.admin].includes(world.sender) ||
    (await world.client.getTransactionCount({ address: world.file.admin })) > 0
  return [...bonds.flat(), ...(isProven ? [...(await planLeavers(world)), ...(await planGas(world))] : [])]
}

/** A bond returns only to its payer. Apply leaves those of an earlier admin to that admin, because its key may have leaked. */
async function planBonds(world: World, payer: Address): Promise<Item[]> {
  const { file, now, latest, asset, bondAssets } = world
  const bonds = requireBonds(world)
  const [ours, wanted] = await Promise.all([listHeldBonds(world, 'payer', payer), readWantedCommittee(world)])
  const items: Item[] = []
  for (const [id, held] of Map.groupBy(ours, ({ committeeId }) => committeeId)) {
    const version = held[0]?.version
    const committee = version === undefined ? 'a committee that was never announced' : `committee ${version}`
    const what = `${amountText(bondAssets * BigInt(held.length), asset)} of bonds for ${committee}`
    if (payer !== file.admin)
      items.push(warning(`${what} can return only to ${payer}, the earlier admin that posted them: keep its key`))
    if (
      version === undefined ? id === wanted?.id && !wanted.isAnnounced : version === latest?.version && !latest.isClosed
    )
      continue
    const { freeAt, keptBecause } =
      version === undefined
        ? { freeAt: Math.max(...held.map(bond => bond.freeAt)), keptBecause: null }
        : await readBondsFree(world, bonds.address, version)
    const why = keptBecause ? `, because ${keptBecause}` : ''
    const calls = held.map(({ operator }) => ({
      ...bonds,
      label: 'take a bond back',
      functionName: 'withdraw',
      args: [id, operator],
    }))
    if (now < freeAt) items.push(wait(`${what} return with an apply after ${formatUtcSeconds(freeAt)}${why}`))
    else
      items.push({
        kind: 'change',
        text: `take back ${what}`,
        gas: WITHDRAW_GAS * BigInt(held.length),
        from: payer,
        calls: async () => calls,
      })
  }
  return items
}

async function planLeavers(world: World): Promise<Item[]> {
  const { client, file, former, serving, asset } = world
  const items: Item[] = []
  for (const { name, registration } of former) {
    const address = registration.operator
    const assets = serving.has(address) ? 0n : await readBalance(world, asset.address, address)
    if (assets === 0n) continue
    const label = `take back ${amountText(assets, asset)} from ${name}, which has left`
    const call = { label, ...transferCall(asset.address, file.admin, assets) }
    if ((await client.getBalance({ address })) === 0n)
      items.push(warning(`send ${address} money for gas, so that apply can ${label}`))
    else
      items.push({
        kind: 'change',
        text: label,
        run: async admin => send(await openLeaver(world, admin, name), [call]),
      })
  }
  return items
}

async function planGas(world: World): Promise<Item[]> {
  const { client, file, former, serving } = world
  const items: Item[] = []
  for (const { name, registration } of former.filter(one => !serving.has(one.registration.operator))) {
    const address = registration.operator
    // The share covers the data fee of a rollup, which the price of gas leaves out.
    const keptWei = KEPT_GAS * (await readGasPrice(world)) + parseEther(file.funding.gas) / 100n
    const readSpare = async () => (await client.getBalance({ address })) - keptWei
    const spareWei = await readSpare()
    if (spareWei < 2n * keptWei) continue
    const text = `take back about ${etherText(spareWei, file.chain.id)} from ${name}, which keeps ${etherText(keptWei, file.chain.id)} for fees`
    async function run(admin: Admin) {
      const call = { label: text, to: file.admin, data: '0x', value: await readSpare() } as const
      await send(await openLeaver(world, admin, name), [call])
    }
    items.push({ kind: 'change', text, run })
  }
  return items
}

async function openLeaver(world: World, admin: Admin, name: string): Promise<Admin> {
  const { account } = await openKey(findKeystore(world.folder, name))
  return { ...admin, account: limitFees(world, account, admin.maxGweiPerGas) }
}
