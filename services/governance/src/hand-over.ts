import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { disputeBondAbi } from '@nexus/chain/abi/DisputeBond'
import type { Manifest } from '@nexus/chain/manifest'
import { hasSystem } from '@nexus/chain/systems'
import { inputError, verificationError } from '@nexus/kit/errors'
import { ensureDeployed, mined, ownArtifact, type Wiring } from '@nexus/runtime/chain/create2'
import { type Address, encodeFunctionData, isAddressEqual, type PublicClient } from 'viem'
import { brakeContracts, findBrake } from './brake.ts'
import type { SendAsAdmin } from './call.ts'
import { classTableCalls } from './class-table.ts'
import type { Condition } from './condition-text.ts'
import { addConditions, type ConditionView, conditionsOf, readConditions } from './conditions.ts'
import type { Named } from './contracts.ts'
import { prepareAddOperatorBonds } from './disputes/outcome.ts'
import type { Established, EstablishOptions } from './establish.ts'
import { type Heirs, handoverCalls, requireHandedOver, watchedRoles } from './powers/handover.ts'
import { issuerCalls, planIssuers } from './powers/issuers.ts'
import { type Powers, readPowers } from './powers/powers.ts'
import { contractsWithPowers, heirsIn } from './suite.ts'

export interface HandOverOptions {
  wiring: Wiring
  /** The AccessManager's admin. Left out: the wallet. */
  admin?: { address: Address; send: SendAsAdmin } | undefined
  manifest: Manifest
  /** The price of a dispute, in base units. */
  bond: { asset: Address; assets: bigint }
  /** Accounts that must not hold again what they held. */
  formerHolders: readonly Named[]
  /** Who may accredit arbiters beside the Safe. Every other issuer of that field is removed. */
  arbiterIssuers?: readonly Address[] | undefined
  /** Puts the NVM on chain. @param calls what its Safe also does, before its guards are set */
  establish: (calls: NonNullable<EstablishOptions['calls']>) => Promise<Established>
  /** Runs once the roles have moved, before the checks. A Safe that is the admin sets its guards only now. */
  finish?: (() => Promise<void>) | undefined
}

export interface HandedOver {
  established: Established
  /** With whom the powers are now. */
  manifest: Manifest
  /** Undefined on a network without operators. */
  disputeBond: Address | undefined
  powers: Powers
  conditions: ConditionView[]
}

/** The contract that takes disputes so far, if there is one. The hand-over keeps it, unless the price changes. */
export async function readPresentDisputeBond(client: PublicClient, manifest: Manifest, bond: HandOverOptions['bond']) {
  const address = manifest.disputeBond
  if (!address) return null
  const disputes = { address, abi: disputeBondAbi } as const
  const [asset, assets, beneficiary] = await Promise.all([
    client.readContract({ ...disputes, functionName: 'asset' }),
    client.readContract({ ...disputes, functionName: 'bondAssets' }),
    client.readContract({ ...disputes, functionName: 'beneficiary' }),
  ])
  return { address, beneficiary, isKept: isAddressEqual(asset, bond.asset) && assets === bond.assets }
}

/**
 * Six seats in a Safe, every power with it, and nothing left to whoever deployed the suite. What is on chain then is read again.
 * @throws NexusError `stray-powers`, `constitution` when it is not as it should be
 */
export async function handOverTo(options: HandOverOptions): Promise<HandedOver> {
  const { wiring, manifest, bond, formerHolders, arbiterIssuers = [], establish } = options
  const { client } = wiring
  const sendOwn: SendAsAdmin = ({ label, ...call }) => mined(wiring, label, call)
  const admin = options.admin ?? { address: wiring.wallet.account.address, send: sendOwn }
  const { accessManager, commons, registry } = manifest
  if (!commons) throw inputError('incomplete-suite', 'the manifest lists no commons: powers cannot be handed over')
  const present = await readPresentDisputeBond(client, manifest, bond)
  if (manifest.earlier && !present?.isKept)
    throw inputError('bad-seats', 'an upgraded network keeps the price of a dispute: use its present "disputeBond"')
  const heirsUnder = async (safe: Address): Promise<Heirs> => {
    if (!hasSystem(manifest, 'oracle')) return heirsIn(manifest, safe, undefined)
    if (present?.isKept) return heirsIn(manifest, safe, present.address)
    const args = [registry, bond.asset, bond.assets, present?.beneficiary ?? safe]
    return heirsIn(manifest, safe, await ensureDeployed(wiring, 'DisputeBond', ownArtifact('DisputeBond'), args))
  }
  const constitutionOf = async (made: Established): Promise<Condition[]> =>
    conditionsOf(made, {
      ...{ accessManager, pools: manifest.pools, commons: { fund: commons, assets: manifest.assets } },
      roles: watchedRoles(await heirsUnder(made.safe)),
      // the NVM itself disputes only through the bond, and caps only through a standing
      outsiders: [...formerHolders.map(({ address }) => address), made.safe],
    })
  const byName = Map.groupBy(contractsWithPowers(manifest), ({ name }) => name)
  // Pools and facilities of earlier releases have no function that needs a class.
  for (const scope of ['pools', 'facilities'] as const)
    if (hasSystem(manifest, 'covers') && !(await findBrake({ client, manifest }, scope)))
      byName.delete(brakeContracts[scope])
  const addresses = Object.fromEntries([...byName].map(([name, all]) => [name, all.map(({ address }) => address)]))
  const established = await establish(async made => [
    ...classTableCalls(made.actionClasses, addresses),
    addConditions(made.constitution, await constitutionOf(made)),
  ])
  const heirs = await heirsUnder(established.safe)
  const disputeBond = present?.isKept ? present.address : heirs.DisputeBond
  const add = disputeBond && (await prepareAddOperatorBonds({ client, manifest }, disputeBond))
  if (add) await mined(wiring, 'name the operators’ bonds', { to: add.address, data: encodeFunctionData(add) })
  const fromBlock = BigInt(manifest.deployedAtBlock)
  const calls = await handoverCalls(client, accessManager, heirs, fromBlock)
  if (calls.length > 0) {
    const issuers = await planIssuers(
      { client, manifest },
      { ofArbiters: [established.safe, ...arbiterIssuers], formerHolders: formerHolders.map(({ address }) => address) },
    )
    // in one transaction with the roles, so that the admin can appoint nobody in between
    const all = [...(await issuerCalls({ client, manifest }, admin.address, issuers)), ...calls]
    const data = encodeFunctionData({ abi: accessManagerAbi, functionName: 'multicall', args: [all] })
    await admin.send({ label: 'hand the powers over', to: accessManager, value: 0n, data })
  }
  await options.finish?.()
  const { safe, nvm, nvmGuard, actionClasses, constitution, multiSend } = established
  const governance = { safe, nvm, nvmGuard, actionClasses, constitution, multiSend }
  const handed = { ...manifest, ...(disputeBond && { disputeBond }), governance }
  const powers = await readPowers(client, accessManager, contractsWithPowers(handed), fromBlock)
  requireHandedOver(powers, heirs)
  const conditions = await readConditions({ client, manifest: handed }, formerHolders)
  const broken = conditions.filter(({ holds }) => !holds)
  if (broken.length > 0 || conditions.length !== (await constitutionOf(established)).length)
    throw verificationError('constitution', 'a condition of the constitution does not hold from the start', { broken })
  return { established, manifest: handed, disputeBond, powers, conditions }
}
