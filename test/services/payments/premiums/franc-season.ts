/** A term sheet of four phases in CFA francs, on real contracts and evidence. Awa is insured for 33,333 XOF, at 605.5 a token. */
import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import { accounts } from '@nexus/practice/local/accounts'
import { expect } from 'chai'
import { type Hex, keccak256, toHex, zeroHash } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { loadStudy } from '../../../../services/cover/src/backtest/node/load-study.ts'
import { offerDesign } from '../../../../services/cover/src/design/offers.ts'
import { describeCover } from '../../../../services/cover/src/onchain/pools/describe-cover.ts'
import { findPacksOrStep } from '../../../../services/cover/src/onchain/pools/packs.ts'
import { settleCall } from '../../../../services/cover/src/onchain/pools/settle.ts'
import { buildMembers } from '../../../../services/cover/src/runs/formats.ts'
import { readOwed } from '../../../../services/cover/src/runs/owed.ts'
import { toOrder } from '../../../../services/cover/src/runs/run.ts'
import { parseTerms } from '../../../../services/cover/src/terms/terms.ts'
import { dueAmounts, toAssetsUp } from '../../../../services/payments/src/policies/local-currency/amounts.ts'
import { readResult, toClaim } from '../../../../services/payments/src/policies/local-currency/claims.ts'
import { rateMessage } from '../../../../services/payments/src/policies/local-currency/offer-rates.ts'
import { priceClaim } from '../../../../services/payments/src/policies/local-currency/price-claim.ts'
import { encodeRate, ratePath } from '../../../../services/payments/src/policies/local-currency/rate-file.ts'
import { toOfferRecord } from '../../../../services/payments/src/policies/offers/describe.ts'
import { readWorkings } from '../../../../services/payments/src/policies/sms/workings.ts'
import { listDates } from '../../cover/sheet/weather.ts'
import { CHAIN_ID, startChain } from '../../payout/reconstruct/fixture.ts'
import { openGroup } from '../../payout/reconstruct/group-season.ts'
import { settlingModule } from '../../payout/reconstruct/module.ts'
import { offerOf } from '../../payout/reconstruct/offer.ts'

const DOWNPOUR = { peril: 'excess rain', index: 'max(rolling(rain, 2, sum))' }
const DESIGN = {
  name: 'Millet',
  station: 'rain.csv',
  limit: '75000 XOF',
  loadings: { margin: '5 % of limit' },
  phases: [
    {
      name: 'emergence',
      peril: 'dry spell',
      season: '02-01..02-20',
      index: 'max(runs(rain < 3))',
      pays: 'from 11 days: 3500 XOF, from 15 days: 15000 XOF, from 19 days: 25000 XOF',
    },
    {
      name: 'flowering',
      peril: 'drought',
      season: '02-21..02-25',
      index: 'sum(rain)',
      pays: '650 XOF per mm from 95 to 25',
    },
    { ...DOWNPOUR, name: 'harvest', season: '03-01..03-05', pays: 'from 65 mm: 20000 XOF' },
    { ...DOWNPOUR, name: 'drying', season: '03-06..03-10', pays: 'from 65 mm: 5000 XOF' },
  ],
}

/** 5 mm fall on each other day. So 2012 has 13 dry days, then 38.3 mm in all, then 75.5 and 11.2 mm in two days. */
const RAIN = new Map<string, number>([
  ...listDates('2012-02-02', '2012-02-14').map(date => [date, 0] as const),
  ['2012-02-22', 18.3],
  ['2012-03-02', 70.5],
  ['2012-03-08', 6.2],
])
const rainTable = (year: number) =>
  `date,rain (mm)\n${listDates(`${year}-01-25`, `${year}-03-12`)
    .map(date => `${date},${RAIN.get(date) ?? 5}\n`)
    .join('')}`

const SUM = 33_333n
const [AWA, NEIGHBOUR] = [toHex(1, { size: 32 }), toHex(2, { size: 32 })]
const lower = (hex: Hex) => hex.toLowerCase() as Hex // still hex

export async function startFrancSeason() {
  const world = await startChain(settlingModule)
  const { rpc } = world
  const folder = path.dirname(world.store)
  writeFileSync(path.join(folder, 'rain.csv'), rainTable(2011))
  const { offers } = await offerDesign(await loadStudy(JSON.stringify(DESIGN), path.join(folder, 'design.json')), {
    year: 2012,
  })
  const phases = offers[0]?.parts ?? expect.fail('the design gave no basket')

  async function publishBasket() {
    const sale = { asset: world.asset, coverAssets: '1', reportingDeadline: '2013-06-01T00:00:00Z' }
    const parts = []
    for (const { terms, limit, windows } of phases)
      parts.push({
        ...(await offerOf(world, parseTerms({ ...terms, ...sale }), zeroHash, windows)),
        limit: BigInt(limit),
      })
    const call = {
      address: world.deployed['Local#CoverProducts'] ?? expect.fail(),
      abi: coverProductsAbi,
      functionName: 'publishBasket',
      args: [{ parts, combine: 0, limit: 75_000n }],
    } as const
    const { result: productId } = await rpc.client.simulateContract(call)
    await rpc.send(accounts.underwriter, call)
    return { ...(parts[0] ?? expect.fail()), productId, to: Math.max(...parts.map(({ to }) => to)) }
  }

  const season = await openGroup(world, publishBasket)
  const { cover, coverPools, store, manifest, group, payer } = season
  const network = { client: rpc.client, manifest }
  const seller = privateKeyToAccount(accounts.sponsor.privateKey)

  /** Signs a rate as the seller, and puts it into a store's folder. */
  async function storeRate(rate: string, into = folder) {
    const terms = {
      chainId: CHAIN_ID,
      cover,
      rate,
      currency: 'XOF',
      asset: lower(world.asset),
      symbol: 'nxUSD',
      decimals: 6,
      reference: 1,
      fixedAt: '2011-12-02T00:00:00.000Z',
      exceptions: keccak256('0x'),
      seller: lower(seller.address),
    }
    const signed = { ...terms, signature: await seller.signMessage({ message: rateMessage(terms) }) }
    mkdirSync(path.join(into, 'rates'), { recursive: true })
    writeFileSync(path.join(into, ratePath(signed)), encodeRate(signed))
    return signed
  }
  const rate = await storeRate('605.5')
  const members = [
    { member: AWA, assets: toAssetsUp(SUM, rate) },
    { member: NEIGHBOUR, assets: toAssetsUp(50_000n, rate) },
  ]
  await season.enrol(store.publish(buildMembers(zeroHash, members)))

  /** Anchors these phases, and settles the cover. */
  async function measure(...numbers: number[]): Promise<void> {
    const inputs = [{ name: 'rain.csv', bytes: Buffer.from(rainTable(2012)) }]
    for (const { terms } of phases.filter((_, n) => numbers.includes(n)))
      await world.anchor({ window: terms.window, data: { feed: parseTerms(terms).feed ?? expect.fail(), inputs } })
    const { packs } = await findPacksOrStep(network, cover)
    await rpc.send(accounts.keeper, settleCall(coverPools, BigInt(cover), packs ?? expect.fail()))
  }

  /** Prices her line as the officers' draft does, and has it paid and confirmed. */
  async function pay(todaysRate?: string) {
    const owed = (await readOwed(await season.reader.read(), payer, group)).members.get(AWA) ?? expect.fail()
    const earlier = owed.lines.map(line => ({ order: toOrder(line.run, line), state: line.state }))
    const promised = dueAmounts(await readResult(network, cover), SUM).totalAmount
    const claim = toClaim(rate, owed.entitledAssets, promised, earlier)
    const { amount, assets } = priceClaim(claim, { provider: seller.address, step: 1n, todaysRate })
    const line = { amount, assets, member: AWA, origin: group.id, payee: zeroHash, reference: 1, replaces: zeroHash }
    const run = await season.openRun([group], [line], 'XOF')
    await season.confirm(run)
    return { amount: Number(amount), assets, code: run.code(0), lines: run.run.lines }
  }

  /** Reads the offer as the bridge does. */
  async function readOffer() {
    const described = await describeCover(network, cover)
    return toOfferRecord(described, await readWorkings(manifest, described))
  }

  return { ...season, network, rpcUrl: world.url, rate, storeRate, measure, pay, readOffer }
}
export type FrancSeason = Awaited<ReturnType<typeof startFrancSeason>>
