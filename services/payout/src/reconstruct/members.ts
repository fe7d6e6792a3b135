/** Compares the tables in the pack of an index over rails with its members' evidence on chain. Only an index loads it. */
import { readIndex } from '@nexus/evidence/indices/read'
import { type IndexReading, listAwaited, listEarlierTimes, type MemberReading } from '@nexus/evidence/indices/rows'
import { listTableRows, parseTable, type TableRow, tableName, writeTable } from '@nexus/evidence/indices/table'
import { canonicalBytes, sha256Hex } from '@nexus/kit/canonical'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Window } from '@nexus/kit/observation'
import { printable } from '@nexus/kit/printable'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { ChainFacts } from './chain-facts.ts'
import type { ChainReader } from './reader.ts'
import { type Comparison, nullIfFailed } from './step.ts'

/** The files below `inputs/`, by their names in the pack. */
type Inputs = ReadonlyMap<string, Uint8Array>

export type IndexChainReader = Pick<ChainReader, 'chainId' | 'firstBlock'> & {
  client: Pick<ChainReader['client'], 'getBlock' | 'getContractEvents' | 'readContract'>
}

/**
 * Reads the members as they stood when a pack of their index was anchored. A member's pack can become void between the signing and the
 * anchoring, so a reading of just before that is taken if only that one fits.
 */
export async function readMembersAt(
  { client, chainId, firstBlock: fromBlock }: IndexChainReader,
  feed: FeedSpec,
  { from, to, anchoredAt }: Window & { anchoredAt: number },
  fits: (reading: IndexReading) => boolean,
): Promise<IndexReading> {
  const readAt = (asOf: number) => readIndex({ client, chainId, fromBlock }, { feed, window: { from, to }, asOf })
  const isRight = (reading: IndexReading) => listAwaited(reading).length === 0 && fits(reading)
  const reading = await readAt(anchoredAt)
  if (isRight(reading)) return reading
  const voidTimes = reading.members.flatMap(member => member.voidTimes)
  for (const asOf of listEarlierTimes(voidTimes, anchoredAt)) {
    const earlier = await readAt(asOf)
    if (isRight(earlier)) return earlier
  }
  return reading
}

const pathOf = (variable: string) => `inputs/${tableName(variable)}`

const writeTables = ({ members }: IndexReading): Inputs =>
  new Map(members.map(member => [pathOf(member.variable), writeTable(member)]))

const digestOf = (inputs: Inputs) =>
  sha256Hex(canonicalBytes(Object.fromEntries([...inputs].map(([name, bytes]) => [name, sha256Hex(bytes)]))))

/** The part of the step `inputs` that is about the members. @param files of the pack */
export async function compareMembers(facts: ChainFacts, files: Inputs): Promise<Required<Comparison>> {
  const [{ spec }, anchor] = [await facts.feed(), await facts.anchor()]
  const inputs = new Map([...files].filter(([name]) => name.startsWith('inputs/')))
  const packed = digestOf(inputs)
  // A proof file names no blocks of the members.
  const chain = { ...facts.chain, client: facts.chain.hinted?.base ?? facts.chain.client }
  const reading = await readMembersAt(chain, spec, anchor, one => digestOf(writeTables(one)) === packed)
  const tables = writeTables(reading)
  const awaited = reading.members.filter(({ rows }) => rows.some(({ kind }) => kind === 'open'))
  const others = [...inputs.keys()].filter(name => !tables.has(name))
  return {
    expected: { members: digestOf(tables), awaited: [] },
    actual: { members: packed, awaited: awaited.map(({ variable }) => variable) },
    note: reading.members.map(member => describeMember(member, anchor.anchoredAt)).join('; '),
    problems: [
      ...listAwaited(reading).map(why => `the index was anchored too early: ${why}`),
      ...(await Promise.all(reading.members.map(member => explainTable(member, inputs)))).flat(),
      ...others.map(name => `${printable(name)} is no table of a member`),
    ],
  }
}

/** Names the first row of a member's table that the chain contradicts. */
async function explainTable(member: MemberReading, inputs: Inputs): Promise<string[]> {
  const { variable, hasConsent } = member
  const bytes = inputs.get(pathOf(variable))
  if (!bytes) return [`the pack has no table of the member ${variable}`]
  if (sha256Hex(bytes) === sha256Hex(writeTable(member))) return []
  const packed = await (async () => parseTable(bytes, pathOf(variable)))().catch(nullIfFailed)
  const listed = listTableRows(member)
  if (packed && !hasConsent)
    return [`the member ${variable} is counted, but its rail had not consented for this window`]
  if (bytes.length === 0)
    return [`the member ${variable} is left out, but its rail had consented, and its pack ${listed[0]?.pack} counts`]
  const problems = packed ? listDifferences(variable, listed, packed) : []
  return [problems[0] ?? `the table of the member ${variable} is not as operators write it`]
}

function listDifferences(variable: string, listed: readonly TableRow[], packed: readonly TableRow[]): string[] {
  const wrong = listed.flatMap(({ time, value, pack }) => {
    const row = packed.find(one => one.time === time)
    if (!row) return `the pack ${pack} of the member ${variable} for ${time} is left out`
    if (row.pack !== pack) return `the member ${variable} has the pack ${row.pack} for ${time}, but ${pack} counts`
    return row.value === value ? [] : `the member ${variable} has ${row.value} for ${time}, but ${value} is anchored`
  })
  const extra = packed.filter(({ time }) => listed.every(one => one.time !== time))
  return [...wrong, ...extra.map(({ time }) => `the member ${variable} has a row for ${time}, where no pack counts`)]
}

function describeMember({ variable, hasConsent, rows }: MemberReading, anchoredAt: number): string {
  if (!hasConsent) return `${variable} is unknown, because its rail had not consented`
  const packs = rows.flatMap(row => (row.kind === 'counts' ? row.pack : []))
  const voided = packs.flatMap(({ aepId, voidedAt }) =>
    voidedAt === null
      ? []
      : `its pack ${aepId} is void since ${formatUtcSeconds(voidedAt)}, which does not recall the index of ${formatUtcSeconds(anchoredAt)}`,
  )
  return [`${variable} has evidence for ${packs.length} of ${rows.length} periods`, ...voided].join(', and ')
}
