/** Compares rails and adds them up, from events alone. docs/how-to/reports.md defines each column. */

import { railBookAbi } from '@nexus/chain/abi/RailBook'
import { railFactoryAbi } from '@nexus/chain/abi/RailFactory'
import { railMembershipAbi } from '@nexus/chain/abi/RailMembership'
import { listGenerations, listRailFactories } from '@nexus/chain/generations'
import { tokenIdText } from '@nexus/cover/onchain/pools/read'
import { blockTimes } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, type Hex, zeroAddress } from 'viem'
import { measuredUntil } from './cases.ts'
import type { Blocks, Chain, CoverFact, Facts, MoneyFact, MoneyKind } from './facts.ts'
import { UNKNOWN } from './facts.ts'
import { listsOf } from './people.ts'
import { daysOf, decimalOf, type Row } from './tables.ts'

export interface RailFact {
  id: number
  /** Its founders wrote it. */
  name: string
  timelock: Address
  treasury: Address
  /** The pools that it ever endorsed. */
  endorsed: ReadonlySet<string>
  /** At the last block. */
  members: ReadonlySet<Address>
}

export interface RailFacts extends Pick<Facts, 'covers' | 'money'> {
  rails: readonly RailFact[]
  /** The accounts that hold cover for a list of households. */
  lists: ReadonlySet<Address>
  /** For each payment of a payout: the seconds since its measured time ended. */
  waits: ReadonlyMap<MoneyFact, number>
}

/** Unix seconds, half-open, and the period's first block. */
interface Period {
  from: number
  to: number
  first: bigint
}

export async function readRailRows(chain: Chain, blocks: Blocks, facts: Facts, period: Omit<Period, 'first'>) {
  const rails = await readRails(chain, blocks)
  if (rails.length === 0) return []
  const [lists, waits] = await Promise.all([listsOf(chain, blocks), readWaits(chain, blocks, facts.money)])
  const holders = new Set(lists.map(({ holder }) => holder))
  return compareRails({ ...facts, rails, lists: holders, waits }, { ...period, first: blocks.first })
}

/** A cover is its sponsor's; otherwise that of each rail that endorsed or funded its pool. */
export function attributeCovers(rails: readonly RailFact[], money: readonly MoneyFact[]) {
  const subsidised = new Set(money.flatMap(({ kind, cover }) => (kind === 'subsidy budget' ? [cover] : [])))
  const funded = new Set(money.flatMap(({ pool, depositor }) => (depositor ? [`${pool} ${depositor}`] : [])))
  const sponsorOf = ({ id, sponsor }: CoverFact) =>
    subsidised.has(id) ? rails.find(({ treasury }) => treasury === sponsor) : undefined
  function belongsTo(group: readonly RailFact[], cover: CoverFact): boolean {
    const sponsor = sponsorOf(cover)
    if (sponsor) return group.includes(sponsor)
    return group.some(({ endorsed, treasury }) => endorsed.has(cover.pool) || funded.has(`${cover.pool} ${treasury}`))
  }

  return { sponsorOf, belongsTo }
}

/** One row for each rail and token, then the totals. A cover or person that rails share counts once there. */
export function compareRails(facts: RailFacts, period: Period): Row[] {
  const { rails, covers, money, lists, waits } = facts
  const { sponsorOf, belongsTo } = attributeCovers(rails, money)
  const moneyOf = Map.groupBy(
    money.filter(({ block }) => block >= period.first),
    ({ cover }) => cover,
  )

  function figuresOf(own: readonly CoverFact[]): Row {
    const asset = own[0]?.asset
    const amount = (assets: bigint) => (asset ? decimalOf(assets, asset) : '0')
    const moved = (of: readonly CoverFact[], what: MoneyKind) =>
      of.flatMap(({ id }) => moneyOf.get(id) ?? []).filter(({ kind }) => kind === what)
    const sum = (of: readonly CoverFact[], what: MoneyKind) =>
      moved(of, what).reduce((all, one) => all + one.assets, 0n)
    const running = own.filter(({ from, to }) => from < period.to && to > period.from)
    const holders = new Set(running.flatMap(({ holderAccounts = [] }) => holderAccounts))
    const listCount = [...holders].filter(holder => lists.has(holder)).length
    const sponsored = own.filter(sponsorOf)
    const days = moved(own, 'payment')
      .flatMap(one => waits.get(one) ?? [])
      .sort((a, b) => a - b)
      .map(daysOf)
    return {
      people: running.some(one => one.holders === null) ? UNKNOWN : holders.size - listCount,
      lists: listCount,
      insured: amount(running.reduce((all, { sumInsuredAssets = 0n }) => all + sumInsuredAssets, 0n)),
      subsidy: amount(sum(sponsored, 'subsidy') - sum(sponsored, 'subsidy due back')),
      payouts: amount(sum(own, 'payout due')),
      paid: amount(sum(own, 'payment')),
      'median days': days[Math.floor((days.length - 1) / 2)] ?? null,
      'max days': days.at(-1) ?? null,
      unit: asset?.symbol ?? null,
    }
  }

  function rowsOf(head: Row, group: readonly RailFact[]): Row[] {
    const own = covers.filter(cover => belongsTo(group, cover))
    const byToken = own.length === 0 ? [[]] : [...Map.groupBy(own, ({ asset }) => asset.address).values()]
    return byToken.map(some => ({ ...head, ...figuresOf(some) }))
  }

  return [
    ...rails.flatMap(rail => {
      const group = withMembers(rail, rails)
      const includes = group.slice(1).map(({ id }) => id)
      return rowsOf({ rail: rail.id, name: rail.name, includes: includes.join(' ') || null }, group)
    }),
    ...rowsOf({ rail: 'all', name: null, includes: null }, rails),
  ]
}

/** A rail, the rails that are its members, and theirs. Rails can be members of each other. */
function withMembers(rail: RailFact, rails: readonly RailFact[]): RailFact[] {
  const group = new Set([rail])
  for (const { members } of group) for (const one of rails) if (members.has(one.timelock)) group.add(one)
  return [...group]
}

/** Anybody can write into the book, so only rails of the factories count. */
export async function readRails({ client, manifest }: Chain, { last }: Blocks): Promise<RailFact[]> {
  if (!manifest.rails) return []
  const { book } = manifest.rails
  const factories = listRailFactories(manifest.rails)
  const range = { fromBlock: BigInt(manifest.deployedAtBlock), toBlock: last.number, strict: true } as const
  const opened = await readEvents(client, {
    address: factories,
    abi: railFactoryAbi,
    eventName: 'RailOpened',
    ...range,
  })
  if (opened.length === 0) return []
  const pools = listGenerations(manifest).map(({ contracts }) => contracts?.['CoverPools'] ?? zeroAddress)
  const memberships = opened.map(({ args }) => args.membership)
  const [endorsements, transfers] = await Promise.all([
    readEvents(client, { address: book, abi: railBookAbi, eventName: 'PoolEndorsed', args: { pools }, ...range }),
    readEvents(client, { address: memberships, abi: railMembershipAbi, eventName: 'Transfer', ...range }),
  ])
  const transfersOf = Map.groupBy(transfers, ({ address }) => address.toLowerCase())
  return opened.map(({ args: { railId, name, timelock, treasury, membership } }) => {
    const members = new Set<Address>()
    for (const { args } of transfersOf.get(membership.toLowerCase()) ?? []) {
      if (args.from === zeroAddress) members.add(args.to)
      else members.delete(args.from)
    }
    const endorsed = endorsements.flatMap(({ args }) => (args.timelock === timelock ? [tokenIdText(args.poolId)] : []))
    return { id: Number(railId), name, timelock, treasury, endorsed: new Set(endorsed), members }
  })
}

/** A payment waits from the oldest payout that its holder had not collected. One without such a payout is a refund or compensation. */
async function readWaits(chain: Chain, blocks: Blocks, money: readonly MoneyFact[]): Promise<Map<MoneyFact, number>> {
  const until = await measuredUntil(chain, blocks)
  const timeOf = blockTimes(chain)
  const payouts = new Map<Hex | undefined, (number | undefined)[]>()
  const collected = new Map<string, number>()
  const waits: Promise<[MoneyFact, number]>[] = []
  for (const one of money) {
    const { kind, cover, aepId, paidTo, block } = one
    const ends = payouts.get(cover) ?? []
    if (kind === 'payout due') payouts.set(cover, [...ends, aepId && until.get(aepId)])
    if (kind !== 'payment') continue
    const end = ends[collected.get(`${cover} ${paidTo}`) ?? 0]
    collected.set(`${cover} ${paidTo}`, ends.length)
    if (end !== undefined && block >= blocks.first) waits.push(timeOf(block).then(time => [one, time - end]))
  }
  return new Map(await Promise.all(waits))
}
