/** Who can be in the next committee, and the call that names it. */

import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { refusal } from '@nexus/kit/refusal'
import { committeeOf, MAX_OPERATORS, MIN_OPERATORS } from '@nexus/runtime/network/committee'
import { readCards } from '@nexus/staking/committee/cards'
import { readIdleOperators } from '@nexus/staking/committee/idle'
import { readBondLedger, readCurrentVersion } from '@nexus/staking/operator-bonds/ledger'
import { say } from '@nexus/staking/operator-bonds/messages'
import { readLies } from '@nexus/staking/operator-bonds/signers'
import { type Address, encodeFunctionData, getAddress, type Hex } from 'viem'
import type { Call } from '../call.ts'
import type { GovernedNetwork } from '../contracts.ts'
import { readProposedPayers } from './payers.ts'
import { readStartLimits, type StartLimits } from './start.ts'

/** An account whose post-quantum key is known: from an earlier committee, or from its card. */
export interface Candidate {
  operator: Address
  pqPublicKeyHash: Hex
  /** Of the committee in force. */
  isMember: boolean
  /** It signed evidence that is proved false or was declared a fault, or it lost a bond. */
  isAtFault: boolean
  /** It is a member that has signed nothing for 30 days, and has missed its last three turns to send. */
  isIdle: boolean
  /** What its card says. Nobody checks it. */
  untrusted: { organisation: string; url: string } | undefined
}

export interface CommitteeChoices {
  /** The members first. */
  candidates: Candidate[]
  limits: StartLimits
  /** The version that the next committee gets. */
  version: number
}

export interface NextCommittee {
  operators: readonly Address[]
  /** Unix seconds. */
  activeFrom: number
  /** Cards that are not on chain. They are not trusted. */
  cards?: readonly unknown[] | undefined
}

export async function readCommitteeChoices(
  network: GovernedNetwork,
  given?: readonly unknown[],
): Promise<CommitteeChoices> {
  const [ledger, current, cards, limits, { timestamp }] = await Promise.all([
    readBondLedger(network),
    readCurrentVersion(network),
    readCards(network, given),
    readStartLimits(network),
    network.client.getBlock(),
  ])
  const { committees, bonds } = ledger
  const atFault = new Set([
    ...(await readLies(network, ledger)).flatMap(({ signers }) => signers),
    ...bonds.filter(({ state }) => state === 'slashed').map(({ operator }) => operator),
  ])
  const inForce = committees.find(({ version }) => version === current)
  const idle = inForce ? await readIdleOperators(network, inForce, Number(timestamp)) : []
  const keysOf = (list: typeof committees) =>
    list.flatMap(({ operators, pqKeyHashes }) => operators.map((one, n) => [one, pqKeyHashes[n] ?? '0x'] as const))
  const members = new Map(keysOf(committees.filter(({ version }) => version === current)))
  // Later entries win: a member signs with the key that the registry has, whatever an old card says.
  const keys = new Map<Address, Hex>([
    ...keysOf(committees),
    ...[...cards].map(([operator, card]) => [operator, card.pqPublicKeyHash] as const),
    ...members,
  ])
  const candidates = [...keys].map(([operator, pqPublicKeyHash]): Candidate => {
    const card = cards.get(operator)
    return {
      operator,
      pqPublicKeyHash,
      isMember: members.has(operator),
      isAtFault: atFault.has(operator),
      isIdle: idle.some(one => one.operator === operator),
      untrusted: card && { organisation: card.organisation, url: card.url },
    }
  })
  candidates.sort((a, b) => Number(b.isMember) - Number(a.isMember))
  return { candidates, limits, version: (committees.at(-1)?.version ?? 0) + 1 }
}

/** The members of a committee that can work. @throws Refusal `no-card`, `committee-size`, `too-many-at-fault`, `bad-start` */
export function checkNextCommittee({ candidates, limits }: CommitteeChoices, next: NextCommittee): Candidate[] {
  const members = [...new Set(next.operators.map(one => getAddress(one)))].map(operator => {
    const candidate = candidates.find(one => one.operator === operator)
    if (candidate) return candidate
    throw refusal('no-card', say('noCard', { operator: { account: operator } }), { operator })
  })
  const count = members.length
  if (count < MIN_OPERATORS || count > MAX_OPERATORS)
    throw refusal('committee-size', say('badSize', { min: MIN_OPERATORS, max: MAX_OPERATORS, count }), {
      operators: count,
    })
  const [atFault, max] = [members.filter(({ isAtFault }) => isAtFault).length, Math.floor((count - 1) / 3)]
  if (atFault > max) throw refusal('too-many-at-fault', say('tooManyAtFault', { count: atFault, max }))
  const { earliest, latest } = limits
  if (!(next.activeFrom >= earliest && next.activeFrom <= latest))
    throw refusal('bad-start', say('badStart', { earliest: { at: earliest }, latest: { at: latest } }))
  return members
}

/**
 * Its number is its version, as with `nexus deploy apply`. So if a decision fails, its bonds serve another one for the same members.
 * It takes a higher number if a stranger has posted one of those bonds.
 * @throws Refusal, as `checkNextCommittee`
 */
export async function planNextCommittee(network: GovernedNetwork, next: NextCommittee): Promise<Call> {
  const choices = await readCommitteeChoices(network, next.cards)
  const members = checkNextCommittee(choices, next)
  const { operatorBonds, registry } = network.manifest
  const ledger = await readBondLedger(network)
  let committee = committeeOf(members, choices.version)
  while ((await readProposedPayers(network, ledger, committee)).some(one => !one.isKnown))
    committee = committeeOf(members, Number(committee[3]) + 1)
  const [operators, keys, quorum, number] = committee
  const data = operatorBonds
    ? encodeFunctionData({
        abi: evidenceBondsAbi,
        functionName: 'announce',
        args: [operators, keys, quorum, number, next.activeFrom],
      })
    : encodeFunctionData({
        abi: evidenceRegistryAbi,
        functionName: 'announceConfiguration',
        args: [operators, keys, quorum, next.activeFrom],
      })
  return { to: operatorBonds ?? registry, value: 0n, data }
}
