/** Money that comes back to the admin: free bonds, and the tokens of operators that have left. */
import { amountText, readBalance } from '@nexus/cover/onchain/asset'
import { requireBonds } from '@nexus/cover/onchain/operator-bonds/terms'
import { formatUtcSeconds } from '@nexus/kit/time'
import { bondStates } from '@nexus/payout/reconstruct/committees'
import { readEvents } from '@nexus/runtime/events'
import { openKey } from '@nexus/runtime/keystore'
import { erc20Abi } from 'viem'
import { findKeystore } from '../members.ts'
import { type Item, type Step, send, wait, warning } from '../step.ts'
import type { World } from '../world.ts'
import { readWantedCommittee } from './committee.ts'

const WITHDRAW_GAS = 120_000n

export const planReturns: Step = async world =>
  world.contracts ? [] : [...(await planBonds(world)), ...(await planLeavers(world))]

async function planBonds(world: World): Promise<Item[]> {
  const { client, manifest, file, now, latest, asset, bondAssets } = world
  const bonds = requireBonds(world)
  const range = { ...bonds, fromBlock: BigInt(manifest.deployedAtBlock), strict: true } as const
  const [posted, announced, wanted] = await Promise.all([
    readEvents(client, { ...range, eventName: 'BondPosted' }),
    readEvents(client, { ...range, eventName: 'CommitteeBonded' }),
    readWantedCommittee(world),
  ])
  const ours = posted.map(({ args }) => args).filter(({ payer }) => payer === file.admin)
  const items: Item[] = []
  for (const [id, posts] of Map.groupBy(ours, ({ committeeId }) => committeeId)) {
    const version = announced.find(({ args }) => args.committeeId === id)?.args.configVersion
    if (version === undefined ? id === wanted?.id && !wanted.isAnnounced : version === latest?.version) continue
    const all = await Promise.all(
      [...new Set(posts.map(({ operator }) => operator))].map(async operator => ({
        operator,
        bond: await client.readContract({ ...bonds, functionName: 'bondOf', args: [id, operator] }),
      })),
    )
    const held = all.filter(({ bond }) => bondStates[bond.state] === 'posted' && bond.payer === file.admin)
    if (held.length === 0) continue
    const freeAt =
      version === undefined
        ? Math.max(...held.map(({ bond }) => bond.freeAt))
        : Number(await client.readContract({ ...bonds, functionName: 'freeAt', args: [version] }))
    const committee = version === undefined ? 'a committee that was never announced' : `committee ${version}`
    const what = `${amountText(bondAssets * BigInt(held.length), asset)} of bonds for ${committee}`
    const calls = held.map(({ operator }) => ({
      ...bonds,
      label: 'take a bond back',
      functionName: 'withdraw',
      args: [id, operator],
    }))
    if (now < freeAt) items.push(wait(`${what} return with an apply after ${formatUtcSeconds(freeAt)}`))
    else
      items.push({
        kind: 'change',
        text: `take back ${what}`,
        gas: WITHDRAW_GAS * BigInt(held.length),
        run: admin => send(admin, calls),
      })
  }
  return items
}

async function planLeavers(world: World): Promise<Item[]> {
  const { client, file, folder, former, serving, asset } = world
  const items: Item[] = []
  for (const { name, registration } of former) {
    const address = registration.operator
    const assets = serving.has(address) ? 0n : await readBalance(world, asset.address, address)
    if (assets === 0n) continue
    const label = `take back ${amountText(assets, asset)} from ${name}, which has left`
    const call = { label, address: asset.address, abi: erc20Abi, functionName: 'transfer', args: [file.admin, assets] }
    if ((await client.getBalance({ address })) === 0n)
      items.push(warning(`send ${address} money for gas, so that apply can ${label}`))
    else
      items.push({
        kind: 'change',
        text: label,
        run: async admin => send({ ...admin, account: (await openKey(findKeystore(folder, name))).account }, [call]),
      })
  }
  return items
}
