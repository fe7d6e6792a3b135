/** Money that comes back to the admin: free bonds, and the tokens and gas of operators that have left, of a retired bridge and of revoked keys. */

import { amountText, readBalance } from '@nexus/actions/asset'
import { hasSystem } from '@nexus/chain/systems'
import { transferCall } from '@nexus/chain/token'
import { formatUtcSeconds } from '@nexus/kit/time'
import { readGasFactor, scaleGas } from '@nexus/runtime/gas/schedule'
import { addressIn, openKey } from '@nexus/runtime/keys/keystore'
import { readBondsFree } from '@nexus/staking/operator-bonds/free-at'
import { listHeldBonds } from '@nexus/staking/operator-bonds/held'
import { readBondTerms, requireBonds } from '@nexus/staking/operator-bonds/terms'
import { type Address, getAddress, parseEther } from 'viem'
import { etherText } from '../../network/requirements.ts'
import { planWithdrawal } from '../../upgrade/deposits.ts'
import { NOBODY } from '../deliver.ts'
import { limitFees, readGasPrice } from '../fee-limit.ts'
import { names } from '../folder.ts'
import { findKeystore } from '../members.ts'
import { listFormerKeys, listUsableFormerKeys, placeOf } from '../revoked-keys.ts'
import { type Admin, type Item, type Step, send, wait, warning } from '../step.ts'
import type { World } from '../world.ts'
import { readWantedCommittee } from './committee.ts'

const WITHDRAW_GAS = 120_000n
/** A leaver keeps enough to send on a dispute bond that returns later. */
const KEPT_GAS = 300_000n

export const planReturns: Step = async world => {
  if (world.contracts) return []
  const payers = [world.file.admin, ...world.otherAdmins]
  const worlds = [...(hasSystem(world.manifest, 'oracle') ? [world] : []), ...(await listProposals(world))]
  const bonds = await Promise.all(worlds.flatMap(one => payers.map(payer => planBonds(one, payer))))
  // A leaver's money could go to a mistyped address, before that has applied once.
  const isProven =
    world.safes.has(world.file.admin) ||
    [undefined, world.file.admin].includes(world.sender) ||
    (await world.client.getTransactionCount({ address: world.file.admin })) > 0
  const canSend = isProven && world.sender !== NOBODY
  const leavers = canSend ? [...(await listLeavers(world)), ...(await listUsableFormerKeys(world))] : []
  return [...bonds.flat(), ...(await planTokens(world, leavers)), ...(await planGas(world, leavers))]
}

/** Returns a world for each contract of bonds that the seats have not adopted. Only the present proposal wants a committee. */
async function listProposals(world: World): Promise<World[]> {
  const { folder, manifest, proposed } = world
  if (manifest.earlier) return [] // the first generation has them
  const unadopted = (folder.lock.proposedBonds ?? [])
    .map(one => getAddress(one))
    .filter(one => one !== manifest.operatorBonds)
  return Promise.all(
    unadopted.map(async operatorBonds => {
      if (proposed?.manifest.operatorBonds === operatorBonds) return proposed
      const abandoned = { ...world, manifest: { ...manifest, operatorBonds }, own: [], partners: [] }
      return { ...abandoned, bondAssets: (await readBondTerms(abandoned)).bondAssets }
    }),
  )
}

interface Leaver {
  name: string
  address: Address
}

/** The accounts without work, whose keys are here. */
async function listLeavers({ former, serving, hasEnded, folder, proposed }: World): Promise<Leaver[]> {
  const leavers = (proposed?.former ?? former)
    .map(({ name, registration }) => ({ name, address: registration.operator }))
    .filter(({ address }) => !serving.has(address))
  for (const name of hasEnded ? [names.payments, names.desk] : []) {
    const key = findKeystore(folder, name)
    if (folder.has(key.keystoreFile)) leavers.push({ name, address: await addressIn(key) })
  }
  return leavers
}

/**
 * A bond returns only to its payer. Apply leaves those of an earlier admin to that admin, because its key may have leaked. The Safe of
 * the seats cannot apply, so any key sends its bonds home.
 */
async function planBonds(world: World, payer: Address): Promise<Item[]> {
  const { file, manifest, now, latest, asset, bondAssets } = world
  const isGoverned = payer === manifest.governance?.safe
  const bonds = requireBonds(world)
  const [ours, wanted] = await Promise.all([listHeldBonds(world, 'payer', payer), readWantedCommittee(world)])
  const items: Item[] = []
  for (const [id, held] of Map.groupBy(ours, ({ committeeId }) => committeeId)) {
    const version = held[0]?.version
    const committee = version === undefined ? 'a committee that was never announced' : `committee ${version}`
    const what = `${amountText(bondAssets * BigInt(held.length), asset)} of bonds for ${committee}`
    if (payer !== file.admin && !isGoverned)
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
    const change = { kind: 'change', text: `take back ${what}`, gas: WITHDRAW_GAS * BigInt(held.length) } as const
    if (now < freeAt) items.push(wait(`${what} return with an apply after ${formatUtcSeconds(freeAt)}${why}`))
    else if (!isGoverned) items.push({ ...change, from: payer, calls: async () => calls })
    else if (version !== undefined) items.push({ ...change, run: admin => send(admin, calls) })
    else
      items.push(
        ...held.map(({ operator }) =>
          wait(
            `only the seats can take back ${what}. They decide on the calls of: nexus operator leave --operator ${operator} --unannounced --as-calls`,
          ),
        ),
      )
  }
  return items
}

async function planTokens(world: World, leavers: readonly Leaver[]): Promise<Item[]> {
  const { client, file, asset } = world
  const items: Item[] = []
  for (const { name, address } of leavers) {
    const deposits =
      name === names.payments || name.startsWith(names.revoked)
        ? await planWithdrawal(world, { provider: address, asset: asset.address }, world.hasEnded === true)
        : { calls: [], assets: 0n }
    const assets = deposits.assets + (await readBalance(world, asset.address, address))
    if (assets === 0n) continue
    const label = `take back ${amountText(assets, asset)} from ${name}, which has left`
    const call = { label, ...transferCall(asset.address, file.admin, assets) }
    if ((await client.getBalance({ address })) === 0n)
      items.push(warning(`send ${address} money for gas, so that apply can ${label}`))
    else
      items.push({
        kind: 'change',
        text: label,
        async run(admin) {
          const leaver = await openLeaver(world, admin, name)
          for (const one of [...deposits.calls, call]) await send(leaver, [one]) // each needs the one before
        },
      })
  }
  return items
}

async function planGas(world: World, leavers: readonly Leaver[]): Promise<Item[]> {
  const { client, file } = world
  const items: Item[] = []
  for (const address of new Set([...leavers.map(one => one.address), ...listFormerKeys(world)])) {
    const keptGas = scaleGas(KEPT_GAS, await readGasFactor(client))
    // The share covers the data fee of a rollup, which the price of gas leaves out.
    const keptWei = keptGas * (await readGasPrice(world)) + parseEther(file.funding.gas) / 100n
    const readSpare = async () => (await client.getBalance({ address })) - keptWei
    const spareWei = await readSpare()
    if (spareWei < 2n * keptWei) continue
    const name = leavers.find(one => one.address === address)?.name
    if (name === undefined) {
      items.push(
        warning(
          `about ${etherText(spareWei, file.chain.id)} stays with the revoked ${address}: to take it back, apply with a key on the machine that has ${placeOf(address)}`,
        ),
      )
      continue
    }
    const text = `take back about ${etherText(spareWei, file.chain.id)} from ${name}, which keeps ${etherText(keptWei, file.chain.id)} for fees`
    const run = async (admin: Admin) => {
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
