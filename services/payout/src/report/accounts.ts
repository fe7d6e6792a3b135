/** Each rail's own accounts. docs/how-to/reports.md defines each column. */

import { type Asset, assetAt } from '@nexus/actions/asset'
import { listGenerationsOf } from '@nexus/chain/generations'
import { capitalIdsOf, coverPoolsOf, poolIdOf, premiumSharesId, tokenIdText } from '@nexus/cover/onchain/pools/read'
import { type Dividend, readDividends, readRoundMoney } from '@nexus/cover/resilience/dividends'
import { shareOfLoss } from '@nexus/cover/resilience/layer'
import { readBoughtLayers } from '@nexus/cover/resilience/layer-offers'
import { sumAssets, WAD } from '@nexus/kit/bigint'
import { readEvents } from '@nexus/runtime/events/read'
import { erc20Abi, type Hex, isAddressEqual, zeroAddress } from 'viem'
import { findLongestFinishedWait, findLongestWait, readEventRows } from './events.ts'
import type { Blocks, Chain, Facts, MoneyFact } from './facts.ts'
import { attributeCovers, type RailFact, readRails } from './rails.ts'
import { decimalOf, type Row } from './tables.ts'

const PPM_PER_PERCENT = 10_000

const ever = ({ manifest }: Chain, { last }: Blocks) =>
  ({ fromBlock: BigInt(manifest.deployedAtBlock), toBlock: last.number, strict: true }) as const

/** @param from the start of the period, in unix seconds */
export async function readRailAccounts(
  chain: Chain,
  blocks: Blocks,
  facts: Facts,
  from: number,
  findWait = findLongestWait,
) {
  const sheets: Record<'accounts' | 'events' | 'dividends', Row[]> = { accounts: [], events: [], dividends: [] }
  const rails = await readRails(chain, blocks)
  const { belongsTo } = attributeCovers(rails, facts.money)
  const tokens = await Promise.all(Object.values(chain.manifest.assets).map(address => assetAt(chain, address)))
  for (const rail of rails) {
    const events: Row[] = []
    for (const cover of facts.covers.filter(one => belongsTo([rail], one)))
      events.push(...(await readEventRows(chain, blocks, cover, facts.money)))
    const dividends = (await readDividends(chain, rail, blocks.last.number)).filter(
      ({ poolId, finalAt }) =>
        finalAt >= from && finalAt <= blocks.last.timestamp && facts.pools.some(({ pool }) => pool === poolId),
    )
    const rounds = await readRoundMoney(chain, rail.treasury, blocks.last.number)
    for (const asset of tokens) {
      const money = facts.money.filter(one => isAddressEqual(one.asset.address, asset.address))
      const treasury = await readTreasury(chain, blocks, rail, asset)
      const days = findWait(events.filter(row => row['unit'] === asset.symbol))
      const amounts = Object.entries({
        ...treasury,
        rounds: sumAssets(
          rounds.filter(({ token, block }) => block >= blocks.first && isAddressEqual(token, asset.address)),
        ),
        ...(await readCoverAccounts(chain, blocks, rail, { covers: facts.covers, money })),
        dividend: sumAssets(dividends.filter(one => isAddressEqual(one.asset.address, asset.address))),
      })
      if (days === null && amounts.every(([, assets]) => assets === 0n)) continue
      sheets.accounts.push({
        rail: rail.id,
        name: rail.name,
        ...Object.fromEntries(amounts.map(([name, assets]) => [name, decimalOf(assets, asset)])),
        'days from event to money': days,
        unit: asset.symbol,
      })
    }
    sheets.events.push(...events.map(row => ({ rail: rail.id, ...row })))
    sheets.dividends.push(...dividends.flatMap(dividend => toDividendRows(rail, dividend)))
  }
  return sheets
}

/** Reads the accounts by the rule that a stored report follows. */
export function accountsReaderFor(
  stated: Partial<Record<'accounts' | 'events', readonly Row[] | undefined>>,
): typeof readRailAccounts {
  const { accounts = [], events = [] } = stated
  const isOf = (a: Row) => (b: Row) => a['rail'] === b['rail'] && a['unit'] === b['unit']
  const isEarlier =
    events.some(event => Number(event['payout']) > 0 && !accounts.some(isOf(event))) ||
    accounts.some(row => row['days from event to money'] !== findLongestWait(events.filter(isOf(row))))
  return (chain, blocks, facts, from) =>
    readRailAccounts(chain, blocks, facts, from, isEarlier ? findLongestFinishedWait : findLongestWait)
}

/** From transfers, because past balances need an archive node. */
async function readTreasury(chain: Chain, blocks: Blocks, { treasury }: RailFact, { address }: Asset) {
  async function total(args: { from: Hex } | { to: Hex }) {
    const filter = { address, abi: erc20Abi, eventName: 'Transfer', args, ...ever(chain, blocks) } as const
    const totals = { before: 0n, during: 0n }
    for (const event of await readEvents(chain.client, filter))
      totals[event.blockNumber < blocks.first ? 'before' : 'during'] += event.args.value
    return totals
  }
  const [received, spent] = await Promise.all([total({ to: treasury }), total({ from: treasury })])
  const before = received.before - spent.before
  return {
    'treasury before': before,
    received: received.during,
    spent: spent.during,
    treasury: before + received.during - spent.during,
  }
}

/** A layer without an index returns its premium to all its holders. */
export function shareOfRefund(
  { coverId, sumInsuredAssets }: { coverId: Hex; sumInsuredAssets: bigint },
  covers: readonly Pick<Facts['covers'][number], 'id' | 'sumInsuredAssets'>[],
  money: readonly Pick<MoneyFact, 'cover' | 'kind' | 'assets'>[],
): bigint {
  const refundAssets = sumAssets(money.filter(({ cover, kind }) => cover === coverId && kind === 'premium due back'))
  if (refundAssets === 0n) return 0n
  const soldAssets = covers.find(({ id }) => id === coverId)?.sumInsuredAssets
  if (!soldAssets) throw new Error(`the layer ${coverId} has a refund, but no sum insured`)
  return (refundAssets * sumInsuredAssets) / soldAssets
}

/** @param money of one token */
async function readCoverAccounts(
  chain: Chain,
  blocks: Blocks,
  rail: RailFact,
  { covers, money }: Pick<Facts, 'covers' | 'money'>,
) {
  const accounts = { capital: 0n, subsidy: 0n, fees: 0n, 'ceded premium': 0n, gross: 0n, ceded: 0n, net: 0n }
  const { client, manifest } = chain
  const generations = listGenerationsOf(manifest, one => one.contracts?.['CoverPools'])
  if (generations.length === 0 || money.length === 0) return accounts
  const { treasury } = rail
  const pools = {
    ...coverPoolsOf(manifest),
    address: generations.map(one => coverPoolsOf(one).address),
    ...ever(chain, blocks),
  }
  const moneyOf = Map.groupBy(money, ({ pool }) => pool)
  const isInPeriod = ({ block }: { block: bigint }) => block >= blocks.first
  const [minted, collected, layers] = await Promise.all([
    readEvents(client, { ...pools, eventName: 'TransferSingle', args: { from: zeroAddress } }),
    readEvents(client, { ...pools, eventName: 'Collected', args: { account: treasury } }),
    Promise.all(generations.map(one => readBoughtLayers({ ...chain, manifest: one }, rail, blocks.last.number))),
  ])

  const sponsored = new Set(covers.flatMap(({ id, sponsor }) => (sponsor === treasury ? [id] : [])))
  const subsidies = (what: MoneyFact['kind']) =>
    sumAssets(money.filter(one => one.kind === what && isInPeriod(one) && one.cover && sponsored.has(one.cover)))
  accounts.subsidy = subsidies('subsidy') - subsidies('subsidy due back')

  for (const { args, blockNumber } of collected) {
    const poolId = poolIdOf(tokenIdText(args.id))
    const isFee = tokenIdText(args.id) === premiumSharesId(poolId)
    if (isFee && moneyOf.has(poolId) && blockNumber >= blocks.first) accounts.fees += args.assets
  }

  // A treasury can neither send nor receive a pool's tokens, so it holds what was minted for it.
  const units = minted.map(({ args: { id, to, value }, blockNumber: block }) => ({
    id: tokenIdText(id),
    to,
    assets: value,
    block,
  }))
  const own = units.filter(({ to }) => to === treasury)
  for (const poolId of new Set(own.map(({ id }) => poolIdOf(id)).filter(id => moneyOf.has(id)))) {
    const { junior, senior } = capitalIdsOf(poolId)
    const held = (all: typeof units, id: Hex) => sumAssets(all.filter(one => one.id === id))
    const stake = {
      juniorAssets: held(units, junior),
      seniorAssets: held(units, senior),
      ownJuniorAssets: held(own, junior),
      ownSeniorAssets: held(own, senior),
    }
    const due = moneyOf.get(poolId)?.filter(({ kind }) => kind === 'payout due') ?? []
    accounts.capital += held(own.filter(isInPeriod), junior) + held(own.filter(isInPeriod), senior)
    accounts.gross +=
      shareOfLoss(stake, sumAssets(due)) - shareOfLoss(stake, sumAssets(due.filter(one => !isInPeriod(one))))
  }

  for (const layer of layers.flat().filter(({ coverId }) => moneyOf.has(poolIdOf(coverId)))) {
    const args = { coverId: BigInt(layer.coverId) }
    const readings = await readEvents(client, { ...pools, eventName: 'ReadingCounted', args })
    const dueBy = (some: typeof readings) => (layer.sumInsuredAssets * (some.at(-1)?.args.payoutWad ?? 0n)) / WAD
    accounts.ceded += dueBy(readings) - dueBy(readings.filter(({ blockNumber }) => blockNumber < blocks.first))
    if (isInPeriod(layer)) accounts['ceded premium'] += layer.premiumAssets
    accounts['ceded premium'] -= shareOfRefund(layer, covers, money.filter(isInPeriod))
  }
  return { ...accounts, net: accounts.gross - accounts.ceded }
}

/** All that a reader needs to repeat the calculation by hand. */
const toDividendRows = (rail: RailFact, { savings, feeBps, asset, round }: Dividend): Row[] =>
  savings.map(({ moved, old, uid, premiumAssets, subsidyAssets, feeAssets }) => ({
    rail: rail.id,
    cover: moved.coverId,
    place: moved.place,
    attestation: uid,
    insured: decimalOf(moved.soldAssets, asset),
    'old premium %': old.premiumPpm / PPM_PER_PERCENT,
    'new premium %': moved.premiumPpm / PPM_PER_PERCENT,
    'subsidy %': moved.subsidyBps / 100,
    'fee %': feeBps / 100,
    'households keep': decimalOf(premiumAssets - subsidyAssets, asset),
    'subsidy saved': decimalOf(subsidyAssets, asset),
    'fee lost': decimalOf(feeAssets, asset),
    'paid to round': round,
    unit: asset.symbol,
  }))
