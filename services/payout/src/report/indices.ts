/** The indices over rails, as a sheet of a report. docs/how-to/reports.md defines each column. */
import { termsStoreAbi } from '@nexus/chain/abi/TermsStore'
import { windowRegistryAbi } from '@nexus/chain/abi/WindowRegistry'
import { hasConsent, readConsents } from '@nexus/evidence/indices/consent'
import { type IndexPin, readIndexPin } from '@nexus/evidence/indices/pin'
import { feedSpecOf } from '@nexus/evidence/onchain/feed'
import { refusalAsInputError } from '@nexus/evidence/packs/refusal'
import { trimDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import type { FeedSpec } from '@nexus/kit/feed'
import { unpackHeader } from '@nexus/kit/report'
import { formatUtcSeconds } from '@nexus/kit/time'
import { readEvents } from '@nexus/runtime/events/read'
import { type Hex, hexToBytes, isAddressEqual } from 'viem'
import { nullIfFailed } from '../reconstruct/step.ts'
import { type Blocks, type Chain, readGenerations, UNKNOWN } from './facts.ts'
import { describeConsent, describeIndex, findRail, type MemberReport, type NamedRail } from './index-members.ts'
import { readRails } from './rails.ts'
import type { Row } from './tables.ts'

interface Index {
  feedId: Hex
  feed: FeedSpec
  pin: IndexPin
}

/** A row for each member of each pack of an index that was anchored in the period. An index without one has its members' consent. */
export async function readIndexRows(chain: Chain, blocks: Blocks): Promise<Row[]> {
  const indices = await listIndices(chain, blocks)
  if (indices.length === 0) return []
  const rails = await readRails(chain, blocks)
  const rows: Row[] = []
  for (const index of indices) {
    const packs = (await readGenerations(chain, one => listPacks(one, blocks, index))).flat()
    if (packs.length === 0) rows.push(...(await readConsentRows(chain, blocks, index, rails)))
    for (const pack of packs) rows.push(...(await readPackRows(chain, blocks, index, pack, rails)))
  }
  return rows
}

/** Anybody can publish a feed, so one that is malformed, or of another network, is passed over. */
async function listIndices(chain: Chain, { last }: Blocks): Promise<Index[]> {
  const { client, manifest } = chain
  const [chainId, attestations] = [manifest.chainId, manifest.funding?.attestations]
  if (!attestations) return []
  const published = await readGenerations(chain, one =>
    readEvents(client, {
      address: one.manifest.termsStore,
      abi: termsStoreAbi,
      eventName: 'FeedPublished',
      fromBlock: BigInt(manifest.deployedAtBlock),
      toBlock: last.number,
      strict: true,
    }),
  )
  const feeds = new Map(published.flat().map(({ args }) => [args.feedId, args.specification]))
  const read = async ([feedId, specification]: [Hex, Hex]): Promise<Index | null> => {
    const feed = feedSpecOf(feedId, hexToBytes(specification))
    const pin = readIndexPin(feed)
    return pin?.chainId === chainId && isAddressEqual(pin.attestations, attestations) ? { feedId, feed, pin } : null
  }
  const indices = await Promise.all([...feeds].map(one => read(one).catch(nullIfFailed)))
  return indices.filter(index => index !== null)
}

async function listPacks({ client, manifest }: Chain, { first, last }: Blocks, { feedId }: Index) {
  const registry = { address: manifest.registry, abi: windowRegistryAbi } as const
  const range = { fromBlock: first, toBlock: last.number, strict: true } as const
  const events = await readEvents(client, { ...registry, eventName: 'AepAnchored', args: { feedId }, ...range })
  return Promise.all(
    events.map(async ({ args: { aepId, header } }) => {
      const [[{ finalAt }], { anchoredAt, voidedAt }] = await Promise.all([
        client.readContract({ ...registry, functionName: 'anchorOf', args: [aepId] }),
        client.readContract({ ...registry, functionName: 'timeline', args: [aepId] }),
      ])
      // A time that has passed never moves, so today's state shows that of the last block.
      const isVoid = voidedAt > 0 && voidedAt <= last.timestamp
      const isFinal = finalAt <= last.timestamp
      return { aepId, ...unpackHeader(header), anchoredAt, state: isVoid ? 'void' : isFinal ? 'final' : 'open' }
    }),
  )
}

/** All rows have all columns, in this order. */
const BLANK: Row = Object.fromEntries(
  [
    ...['index', 'evidence', 'from', 'to', 'index value', 'state'],
    ...['rail', 'name', 'member', 'value', 'unit', 'weight', 'part', 'consent', 'packs', 'void since'],
  ].map(column => [column, null]),
)

const nameRail = ({ rail, timelock }: Pick<MemberReport, 'rail' | 'timelock'>): Row => ({
  rail: rail?.id ?? null,
  name: rail?.name ?? timelock,
})

async function readPackRows(
  { client, manifest }: Chain,
  { last }: Blocks,
  { feedId, feed }: Index,
  pack: Awaited<ReturnType<typeof listPacks>>[number],
  rails: readonly NamedRail[],
): Promise<Row[]> {
  const chain = { client, chainId: manifest.chainId, firstBlock: BigInt(manifest.deployedAtBlock) }
  const query = { feed, anchor: pack, rails, until: Number(last.timestamp) }
  const report = await describeIndex(chain, query).catch(error => nullIfFailed(refusalAsInputError(error)))
  const head = {
    ...BLANK,
    index: feedId,
    evidence: pack.aepId,
    from: formatUtcSeconds(pack.from),
    to: formatUtcSeconds(pack.to),
    'index value': trimDecimal(unscaleDecimal(pack.value, feed.decimals)),
    state: report?.isConfirmed ? pack.state : `${pack.state}, not confirmed by its members`,
  }
  if (!report) return [head]
  return report.members.map(member => {
    const { title, periods, unit, weight, part, consent } = member
    const voided = periods.flatMap(({ aepId, voidedAt }) => (voidedAt === null ? [] : `${aepId}`))
    return {
      ...head,
      ...nameRail(member),
      member: title,
      value: periods.map(({ value }) => value ?? UNKNOWN).join(', '),
      unit: unit || null,
      weight: weight ?? UNKNOWN,
      part: part ?? UNKNOWN,
      consent,
      packs: periods.flatMap(({ aepId }) => aepId ?? []).join(' ') || null,
      'void since': voided.join(' ') || null,
    }
  })
}

/** Anybody can name rails in a feed, so it is listed only while one of them consents. */
async function readConsentRows(
  { client, manifest }: Chain,
  { last }: Blocks,
  { feedId, pin }: Index,
  rails: readonly NamedRail[],
): Promise<Row[]> {
  const [until, fromBlock] = [Number(last.timestamp), BigInt(manifest.deployedAtBlock)]
  const rows: Row[] = []
  for (const { variable, rail: timelock } of pin.members) {
    const query = { attestations: pin.attestations, rail: timelock, indexFeedId: feedId, fromBlock }
    const consents = await readConsents(client, query)
    const consent = describeConsent(consents, hasConsent(consents, { from: until + 1 }, pin.noticeDays), until)
    const rail = nameRail({ rail: findRail(rails, timelock), timelock })
    rows.push({ ...BLANK, index: feedId, state: 'not measured', ...rail, member: variable, consent })
  }
  return rows.some(({ rail, consent }) => rail !== null && (consent === 'given' || consent === 'leaving')) ? rows : []
}
