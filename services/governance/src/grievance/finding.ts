/** A panel's finding that a pack of a bonded committee is false. It waits, so that it can be overruled. */

import { unlessRefused } from '@nexus/actions/unless-refused'
import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import type { evidenceHearingsAbi } from '@nexus/chain/abi/EvidenceHearings'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { findingStateOf, type findingStates } from '@nexus/chain/states'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { SmallChainReader } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, type Hex, isAddressEqual, zeroAddress } from 'viem'

export interface Hearings {
  address: Address
  abi: typeof evidenceHearingsAbi
}

export interface FindingReader {
  client: Pick<SmallChainReader['client'], 'getContractEvents' | 'readContract'>
  manifest: SmallChainReader['manifest']
}

export interface FindingView {
  state: Exclude<(typeof findingStates)[number], 'none'>
  /** The committee that signed the pack. */
  configVersion: number
  /** From then on anyone can execute it. Unix seconds. */
  executableAt: number
  /** It was overruled together with all others of its committee, so its pack can be heard again. */
  wasOverruledWithAll: boolean
}

/** @returns null without a finding, and on contracts of earlier releases, whose findings act at once */
export async function readFinding(
  { client, manifest }: FindingReader,
  hearings: Hearings,
  aepId: Hex,
): Promise<FindingView | null> {
  const found = await unlessRefused(() =>
    client.readContract({ ...hearings, functionName: 'findingOf', args: [aepId] }),
  )
  if ('refusal' in found) return null
  const state = findingStateOf(found.value.state)
  if (state === 'none') return null
  const own = { ...hearings, args: { aepId }, fromBlock: BigInt(manifest.deployedAtBlock), strict: true } as const
  const wasOverruledWithAll =
    state === 'overruled' && (await readEvents(client, { ...own, eventName: 'FindingOverruled' })).length === 0
  return { ...found.value, state, wasOverruledWithAll }
}

/**
 * The contract whose bonds a finding on this pack takes after its wait.
 * @returns `earlier` on contracts of earlier releases; null if a panel can only decide the pack's dispute
 */
export async function readAnsweringBonds(
  { client }: SmallChainReader,
  hearings: Hearings,
  aepId: Hex,
): Promise<Address | 'earlier' | null> {
  const bonds = await unlessRefused(() =>
    client.readContract({ ...hearings, functionName: 'operatorBondsOf', args: [aepId] }),
  )
  if ('refusal' in bonds) return 'earlier'
  return bonds.value === zeroAddress ? null : bonds.value
}

/** The end of the one hold that findings place on the pack's committee, in Unix seconds. Null while none has placed it. */
export async function readFindingHoldEnd(
  { client, manifest }: FindingReader,
  hearings: Hearings,
  aepId: Hex,
  bonds: Address | 'earlier' | null,
): Promise<number | null> {
  if (bonds === 'earlier' || bonds === null) return null
  const registry = { address: manifest.registry, abi: evidenceRegistryAbi } as const
  const { configVersion } = await client.readContract({ ...registry, functionName: 'timeline', args: [aepId] })
  const holds = await client.readContract({ ...registry, functionName: 'committeeHolds', args: [configVersion] })
  return holds.find(({ operator }) => isAddressEqual(operator, hearings.address))?.heldUntil ?? null
}

/** How many signers have lost their bonds for this pack. */
export async function countLostBonds({ client, manifest }: FindingReader, address: Address, aepId: Hex) {
  const fromBlock = BigInt(manifest.deployedAtBlock)
  const filter = { address, abi: evidenceBondsAbi, args: { offence: aepId }, fromBlock, strict: true } as const
  return (await readEvents(client, { ...filter, eventName: 'BondSlashed' })).length
}

export const usedHoldText = (holdEnd: number): string =>
  `Findings hold a committee only once (this one until ${formatUtcSeconds(holdEnd)}). A false pack that replaces this one pays unless somebody disputes it: \`nexus dispute open\`.`

/** Who can overrule a finding on this network, and the command that does it. */
export const overrulerOf = ({ manifest }: Pick<SmallChainReader, 'manifest'>, aepId: Hex) =>
  manifest.governance
    ? { who: 'four seats', command: `nexus nvm open --seat N --overrule ${aepId} --reason TEXT` }
    : { who: 'the admin', command: `nexus dispute rule ${aepId} --overrule --reason TEXT` }

/** What a finding of falsehood would do, for whoever asks for a hearing or is told of one. */
export function findingEffectText(
  chain: SmallChainReader,
  aepId: Hex,
  bonds: Address | 'earlier' | null,
  holdEnd: number | null,
): string {
  if (bonds === 'earlier')
    return 'This network’s contracts are of an earlier release, so a finding acts at once, and nobody can overrule it. It voids a disputed pack; for a final pack, it also takes the signers’ bonds and closes their committee.'
  if (bonds === null) return 'A finding acts at once: it voids the pack while that is in dispute, and takes no bond.'
  const later = `Seven days later it takes the signers’ bonds and closes the committee, unless overruled by ${overrulerOf(chain, aepId).who}.`
  return holdEnd === null
    ? `A finding that the pack is false voids it and holds its committee. ${later}`
    : `A finding that the pack is false voids it, but places no new hold. ${later} ${usedHoldText(holdEnd)}`
}

/** The finding's next step, its deadline and who can take it. */
export function findingText(
  chain: SmallChainReader,
  aepId: Hex,
  finding: FindingView,
  now: number,
  lostBonds: number,
): string {
  const { state, configVersion, executableAt } = finding
  if (state === 'overruled') {
    const again = finding.wasOverruledWithAll
      ? ' All findings against its committee were, so it can be heard again.'
      : ''
    return `The finding was overruled: the signers keep their bonds, and the pack stays void.${again}`
  }
  if (state === 'executed' && lostBonds > 0)
    return `The finding was executed, and the signers lost ${lostBonds === 1 ? '1 bond' : `${lostBonds} bonds`}.`
  if (state === 'executed')
    return `The finding was executed. After an hour, a keeper takes the bonds that the signers still have; anyone else can too, for at least seven days: \`nexus operator accuse ${aepId}\`.`
  const { who, command } = overrulerOf(chain, aepId)
  const when = now < executableAt ? `From ${formatUtcSeconds(executableAt)}` : 'Now'
  return `${when} anyone can execute the finding, which takes the signers’ bonds and closes committee ${configVersion}: \`nexus dispute advance ${aepId}\`. Until that happens, ${who} can overrule it: \`${command}\`.`
}
