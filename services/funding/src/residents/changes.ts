/** Plans the differences between a list and the register, and their effect on open rounds. */

import { amountText } from '@nexus/actions/asset'
import type { PlannedCall } from '@nexus/actions/planned-call'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { refusal } from '@nexus/kit/refusal'
import { byInput } from '@nexus/kit/remedies'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, concat, zeroHash } from 'viem'
import { readBallot } from './ballot.ts'
import { type Credits, missingAssetsFor, readCredits } from './credits.ts'
import { listSimilarPersons } from './duplicates.ts'
import { registerAt, registerCall } from './register.ts'
import { keyOf, type Roll, type RollEntry } from './roll.ts'

/** Each of these stays below 11 million gas. */
const KEYS_PER_CALL = 1_200
const IDS_PER_CALL = 400
const RECOUNT_GAS = { call: 10_000_000, resident: 20_000, ballot: 200_000, choice: 90_000 }

export interface ListedPersons {
  /** Everybody who is a resident now, each once, as `plainPerson` spells them. */
  persons: readonly string[]
  /** Those of earlier lists. They only give leavers a name. */
  earlierPersons?: readonly string[] | undefined
  /** Guards against a partial list. Default: a tenth of the residents, and at least 10. */
  maxLeavers?: number | undefined
}

export interface RegisterChanges {
  added: string[]
  returned: string[]
  /** `person` is null if no earlier list names her. */
  left: { id: number; person: string | null }[]
  unchanged: number
  /** What the calls cannot mend. */
  warnings: string[]
  calls: PlannedCall[]
}

const chunks = <T>(all: readonly T[], size: number): T[][] =>
  Array.from({ length: Math.ceil(all.length / size) }, (_, n) => all.slice(n * size, (n + 1) * size))

/** It compares with the chain alone, so it also finishes an interrupted run. @throws NexusError `too-many-leavers` */
export async function planChanges(network: Readable, roll: Roll, list: ListedPersons): Promise<RegisterChanges> {
  const { register, entries } = roll
  const { address, counts } = register
  const { persons, earlierPersons = [], maxLeavers = Math.max(10, counts.residents / 10) } = list
  const listed = new Map(persons.map(person => [keyOf(roll, person), person]))
  const added = [...listed].filter(([key]) => !entries.has(key))
  const returned = [...entries].filter(([key, { hasLeft }]) => hasLeft && listed.has(key))
  const left = [...entries].filter(([key, { hasLeft }]) => !hasLeft && !listed.has(key))
  if (left.length > maxLeavers)
    throw refusal(
      'too-many-leavers',
      `the list lacks ${left.length} of ${counts.residents} residents. It must name everybody, by the same numbers as before`,
      { leavers: left.length },
      [{ ...byInput('allow it with', 'maxLeavers', ` ${left.length}`), when: 'they have left' }],
    )

  const setLeft = (changed: readonly [Address, RollEntry][], hasLeft: boolean) =>
    chunks(changed, IDS_PER_CALL).map(some => registerCall(address, 'setLeft', [some.map(([, { id }]) => id), hasLeft]))
  const calls = [...setLeft(left, true), ...setLeft(returned, false)]
  const warnings = listSimilarPersons(persons)
  const movers = register.rounds.length > 0 ? await findMovers(network, roll, listed) : []
  for (const round of register.rounds) {
    const credits = await readCredits(network, register, round)
    const recount = await withChainErrors(() => planRecount(network, credits, movers))
    calls.push(...recount.calls)
    warnings.push(...recount.warnings)
    const missing = missingAssetsFor(credits, persons.length)
    if (missing > 0n)
      warnings.push(
        `round ${round} lacks ${amountText(missing, credits.asset)} of credits: send that to ${credits.address}`,
      )
  }
  // Sorted, so that an ID says nothing about a person's place in the list.
  const pages = chunks(added.map(([key]) => key).sort(), KEYS_PER_CALL)
  for (const [n, keys] of pages.entries())
    calls.push(registerCall(address, 'enrol', [counts.enrolled + 1 + n * KEYS_PER_CALL, concat(keys)]))

  const present = new Set(persons)
  const gone = new Map(earlierPersons.filter(one => !present.has(one)).map(one => [keyOf(roll, one), one]))
  return {
    added: added.map(([, person]) => person),
    returned: returned.flatMap(([key]) => listed.get(key) ?? []),
    left: left.map(([key, { id }]) => ({ id, person: gone.get(key) ?? null })),
    unchanged: persons.length - added.length - returned.length,
    warnings,
    calls: calls.map((call, n) => (n === 0 ? call : { ...call, afterOthers: true })),
  }
}

interface Mover extends RollEntry {
  isListed: boolean
}

/** Everybody who leaves or ever left. Only their ballots can disagree with the list. */
async function findMovers(
  { client, manifest }: Readable,
  roll: Roll,
  listed: ReadonlyMap<Address, string>,
): Promise<Mover[]> {
  const events = await withChainErrors(() =>
    readEvents(client, {
      ...registerAt(roll.register.address),
      eventName: 'ResidentReturned',
      fromBlock: BigInt(manifest.deployedAtBlock),
      strict: true,
    }),
  )
  const returned = new Set(events.map(({ args }) => args.id))
  return [...roll.entries]
    .map(([key, entry]) => ({ ...entry, isListed: listed.has(key) }))
    .filter(({ id, hasLeft, isListed }) => hasLeft || !isListed || returned.has(id))
}

async function planRecount(network: Readable, credits: Credits, movers: readonly Mover[]) {
  const { round, phase, terms } = credits
  if (phase !== 'contribution' && phase !== 'review') return { calls: [], warnings: [] }
  const isTooLate =
    Number((await network.client.getBlock()).timestamp) >= (terms.contributeUntil + terms.reviewUntil) / 2
  const batches: number[][] = []
  const warnings: string[] = []
  let gasLeft = 0
  for (const mover of movers) {
    const { id, isListed, hasLeft } = mover
    const { choices, state } = await readStanding(network, credits, mover)
    const warn = (text: string) => warnings.push(`round ${round}: the ballot of letter ${id} ${text}`)
    // A leaver may still vote between this plan and its first call.
    let isDue = isListed
      ? state === 'struck' || state === 'out'
      : state === 'counted' || (!hasLeft && phase === 'contribution')
    if (phase === 'review' && isDue) {
      if (state === 'out') warn('cannot be put back, because voting is over')
      else if (isListed) warn('counts again, unless it was refunded already')
      else if (isTooLate) warn('still counts, because the middle of the review has passed')
      else warn('counts until it is refunded. A keeper does that after half the time of the review')
      isDue = isListed ? state === 'struck' : !isTooLate
    }
    if (!isDue) continue
    const gas = RECOUNT_GAS.resident + (choices > 0 ? RECOUNT_GAS.ballot + choices * RECOUNT_GAS.choice : 0)
    if (gas > gasLeft) {
      batches.push([])
      gasLeft = RECOUNT_GAS.call
    }
    batches.at(-1)?.push(id)
    gasLeft -= gas
  }
  return { calls: batches.map(ids => registerCall(terms.gate, 'recount', [round, ids])), warnings }
}

async function readStanding(
  network: Readable,
  credits: Credits,
  { id, isLetterUsed, replacements }: RollEntry,
): Promise<{ choices: number; state: 'none' | 'out' | 'struck' | 'counted' }> {
  const ballot = isLetterUsed || replacements > 0 ? await readBallot(network, credits, id) : undefined
  const choices = ballot?.choices.length ?? 0
  if (!ballot?.isCounted) return { choices, state: choices === 0 ? 'none' : 'out' }
  const { client } = network
  const voter = await client.readContract({ ...registerAt(credits.terms.gate), functionName: 'voterOf', args: [id] })
  const round = { address: credits.round, abi: quadraticRoundAbi } as const
  const attestation = await client.readContract({ ...round, functionName: 'attestationOf', args: [voter] })
  return { choices, state: attestation === zeroHash ? 'struck' : 'counted' }
}
