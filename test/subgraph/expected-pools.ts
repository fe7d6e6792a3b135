import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import type { Manifest } from '@nexus/chain/manifest'
import type { Hex } from '@nexus/kit/canonical'
import { decodeFunctionData, erc20Abi, type PublicClient, toHex, zeroAddress } from 'viem'
import { chainReader, low, type Row, text, unique } from './rows.ts'

const STATUS = ['OPEN', 'PAID', 'REFUNDED']
const KIND: Record<number, string> = { 0: 'JUNIOR', 1: 'SENIOR', 65535: 'SHARES' }
const COMBINATION = ['SUM', 'LARGEST', 'SMALLEST']
const SHARE_KIND = ['COMMISSION', 'OPERATORS', 'RAIL', 'AUTHOR']
const WAD = 10n ** 18n
const idOf = (id: bigint) => toHex(id, { size: 32 })
const indexOf = (id: bigint) => Number(id & 0xffffn)

/** Pools with fixed offers, by the contracts' views, the calls that opened them, and the transfers of the token. */
export async function expectedPools(client: PublicClient, { contracts }: Manifest): Promise<Record<string, Row[]>> {
  const pools = { address: contracts?.['CoverPools'] as Hex, abi: coverPoolsAbi } as const
  const products = { address: contracts?.['CoverProducts'] as Hex, abi: coverProductsAbi } as const
  const { logs, timeOf } = chainReader(client)
  const [published, opened, bought, cancelled, counted, closed, collected, single, batch] = await Promise.all([
    logs(products.address, products.abi, 'ProductPublished'),
    logs(pools.address, pools.abi, 'PoolOpened'),
    logs(pools.address, pools.abi, 'CoverBought'),
    logs(pools.address, pools.abi, 'CoverCancelled'),
    logs(pools.address, pools.abi, 'ReadingCounted'),
    logs(pools.address, pools.abi, 'CoverClosed'),
    logs(pools.address, pools.abi, 'Collected'),
    logs(pools.address, pools.abi, 'TransferSingle'),
    logs(pools.address, pools.abi, 'TransferBatch'),
  ])
  const [baskets, accepted] = await Promise.all([
    logs(products.address, products.abi, 'BasketPublished'),
    logs(pools.address, pools.abi, 'PoolAccepted'),
  ])
  const basketOf = (id: Hex) => client.readContract({ ...products, functionName: 'basketOf', args: [id] })
  const ledgerOf = (id: bigint) => client.readContract({ ...pools, functionName: 'coverLedgerOf', args: [id] })
  const callOf = async ({ transactionHash: hash }: { transactionHash: Hex }) =>
    (await client.getTransaction({ hash })).input
  /** The amount that the token moved in a transaction. */
  async function paidIn({ transactionHash, blockNumber }: { transactionHash: Hex; blockNumber: bigint }) {
    const moved = await client.getContractEvents({
      ...{ abi: erc20Abi, eventName: 'Transfer', strict: true, fromBlock: blockNumber, toBlock: blockNumber },
    })
    return text(
      moved.filter(log => log.transactionHash === transactionHash).reduce((sum, { args }) => sum + args.value, 0n),
    )
  }
  const coverOf = (coverId: bigint) => client.readContract({ ...pools, functionName: 'coverOf', args: [coverId] })

  const coverProducts = await Promise.all(
    published.map(async log => {
      const { productId } = log.args
      const product = await client.readContract({ ...products, functionName: 'productOf', args: [productId] })
      const call = decodeFunctionData({ abi: products.abi, data: await callOf(log) })
      const windows = call.functionName === 'publishWithWindows' ? call.args[1] : null
      return {
        id: productId,
        feed: { id: product.feedId },
        formula: { id: product.formulaId },
        instead: BigInt(product.insteadId) === 0n ? null : { id: product.insteadId },
        reportSeconds: text(product.reportSeconds),
        minEql: product.minEql,
        evidence: product.acceptsProvisional ? 'PROVISIONAL' : 'FINAL',
        readings: product.paysAnyReading ? 'ANY' : 'WHOLE',
        windowSeconds: windows && text(windows.lengthSeconds),
        stepSeconds: windows && text(windows.stepSeconds),
        publishedAt: await timeOf(log),
      }
    }),
  )

  const coverBaskets: Row[] = []
  const basketParts: Row[] = []
  for (const log of baskets) {
    const { productId: id } = log.args
    const { combine, limit, parts } = await basketOf(id)
    coverBaskets.push({ id, combination: COMBINATION[combine], limit: text(limit), publishedAt: await timeOf(log) })
    for (const [index, part] of parts.entries())
      basketParts.push({
        basket: { id },
        index,
        product: { id: part.productId },
        from: text(part.from),
        to: text(part.to),
        limit: text(part.limit),
      })
  }

  const coverPools: Row[] = []
  const poolOffers: Row[] = []
  const premiumShares: Row[] = []
  const offerSubsidies: Row[] = []
  for (const log of opened) {
    const { poolId } = log.args
    const { functionName, args } = decodeFunctionData({ abi: pools.abi, data: await callOf(log) })
    if (functionName !== 'open' && functionName !== 'openPool') throw new Error('a pool that another call opened')
    const details = functionName === 'openPool' ? args[1] : null
    const ledger = await client.readContract({ ...pools, functionName: 'poolLedgerOf', args: [poolId] })
    const consent = accepted.find(({ args }) => args.poolId === poolId)
    for (const { account, bps, kind } of details?.shares ?? [])
      premiumShares.push({ pool: { id: idOf(poolId) }, kind: SHARE_KIND[kind], account: low(account), bps })
    const state = await client.readContract({ ...pools, functionName: 'poolOf', args: [poolId] })
    const [{ offers, isManagerSeller, seniorPerJunior, juniorPremiumPercent }] = args
    coverPools.push({
      id: idOf(poolId),
      asset: { id: low(state.asset) },
      manager: low(state.manager),
      acceptedAt: consent ? await timeOf(consent) : null,
      paysDuringDispute: ledger.paysDuringDispute,
      sharedAssets: text(ledger.sharedAssets),
      onlyManagerSells: isManagerSeller,
      startsAt: text(state.startsAt),
      endsAt: text(state.endsAt),
      ...{ seniorPerJunior, juniorPremiumPercent },
      juniorAssets: text(state.juniorAssets),
      seniorAssets: text(state.seniorAssets),
      freeAssets: text(state.freeAssets),
      earnedAssets: text(state.earnedAssets),
      openedAt: await timeOf(log),
      openedTx: log.transactionHash,
    })
    for (const index of offers.keys()) {
      const coverId = poolId + 2n + BigInt(index)
      const { offer, status, hasReading, payoutWad, soldAssets, premiumAssets, compensationAssets } =
        await coverOf(coverId)
      const closing = closed.find(({ args }) => args.coverId === coverId)
      const [{ refundWad, subsidy }, { parts }] = [await ledgerOf(coverId), await basketOf(offer.productId)]
      if (subsidy.bps > 0)
        offerSubsidies.push({
          id: idOf(coverId),
          offer: { id: idOf(coverId) },
          sponsor: low(subsidy.sponsor),
          bps: subsidy.bps,
          seller: subsidy.seller === zeroAddress ? null : low(subsidy.seller),
          budgetAssets: text(subsidy.budgetAssets),
          paidAssets: text(subsidy.paidAssets),
          refundAssets: text((subsidy.paidAssets * refundWad) / WAD),
        })
      poolOffers.push({
        id: idOf(coverId),
        pool: { id: idOf(poolId) },
        index,
        product: { id: parts[0]?.productId ?? offer.productId },
        basket: parts.length > 0 ? { id: offer.productId } : null,
        documentHash: details?.offers[index]?.documentHash ?? null,
        refundAssets: text(((premiumAssets - subsidy.paidAssets) * refundWad) / WAD),
        from: text(offer.from),
        to: text(offer.to),
        soldUntil: text(offer.from - offer.waitingSeconds),
        premiumPpm: offer.premiumPpm,
        cancelFeeBps: offer.cancelFeeBps,
        maxBps: offer.maxBps,
        status: STATUS[status],
        payoutWad: hasReading ? text(payoutWad) : null,
        soldAssets: text(soldAssets),
        premiumAssets: text(premiumAssets),
        compensationAssets: text(compensationAssets),
        closedAt: closing ? await timeOf(closing) : null,
        closedTx: closing?.transactionHash ?? null,
      })
    }
  }

  const isOfPool = (id: bigint) => opened.some(({ args }) => args.poolId === id - BigInt(indexOf(id)))
  const moves = [
    ...single.map(({ args: { id, from, to } }) => ({ ids: [id], from, to })),
    ...batch.map(({ args: { ids, from, to } }) => ({ ids, from, to })),
  ]
  const held = unique(
    moves.flatMap(({ ids, from, to }) =>
      ids.filter(isOfPool).flatMap(id => [from, to].filter(who => who !== zeroAddress).map(who => `${id} ${who}`)),
    ),
  )
  const poolHoldings = await Promise.all(
    held.map(async key => {
      const [token = '', account] = key.split(' ') as [string, Hex]
      const id = BigInt(token)
      const payments = collected.filter(({ args }) => args.id === id && args.account === account)
      const assets = await Promise.all(payments.map(paidIn))
      return {
        id: `${idOf(id)}${low(account).slice(2)}`,
        pool: { id: idOf(id - BigInt(indexOf(id))) },
        kind: KIND[indexOf(id)] ?? 'COVER',
        offer: KIND[indexOf(id)] ? null : { id: idOf(id) },
        account: low(account),
        units: text(await client.readContract({ ...pools, functionName: 'balanceOf', args: [account, id] })),
        collectedAssets: text(assets.reduce((sum, one) => sum + BigInt(one), 0n)),
      }
    }),
  )
  const holdingId = (id: bigint, account: Hex) => ({ id: `${idOf(id)}${low(account).slice(2)}` })

  return {
    ...{ coverProducts, coverPools, poolOffers, poolHoldings },
    coverBaskets,
    basketParts,
    premiumShares,
    offerSubsidies,
    coverPurchases: await Promise.all(
      bought.map(async log => ({
        offer: { id: idOf(log.args.coverId) },
        holder: low(log.args.holder),
        payer: low((await client.getTransaction({ hash: log.transactionHash })).from),
        coverAssets: text(log.args.coverAssets),
        // the token moves only the buyer's part of a subsidised premium
        premiumAssets:
          (await ledgerOf(log.args.coverId)).subsidy.bps > 0 ? text(log.args.premiumAssets) : await paidIn(log),
        boughtAt: await timeOf(log),
        tx: log.transactionHash,
      })),
    ),
    coverCancellations: await Promise.all(
      cancelled.map(async log => ({
        offer: { id: idOf(log.args.coverId) },
        holder: low((await client.getTransaction({ hash: log.transactionHash })).from),
        coverAssets: text(log.args.coverAssets),
        refundAssets: await paidIn(log),
        cancelledAt: await timeOf(log),
        tx: log.transactionHash,
      })),
    ),
    coverReadings: await Promise.all(
      counted.map(async log => ({
        offer: { id: idOf(log.args.coverId) },
        aep: { id: log.args.aepId, value: text(log.args.value) },
        value: text(log.args.value),
        payoutWad: text(log.args.payoutWad),
        countedAt: await timeOf(log),
        tx: log.transactionHash,
      })),
    ),
    poolDeposits: await Promise.all(
      single
        .filter(({ args: { from, id } }) => from === zeroAddress && indexOf(id) < 2)
        .map(async log => ({
          pool: { id: idOf(log.args.id - BigInt(indexOf(log.args.id))) },
          holding: holdingId(log.args.id, log.args.to),
          payer: low((await client.getTransaction({ hash: log.transactionHash })).from),
          assets: await paidIn(log),
          depositedAt: await timeOf(log),
          tx: log.transactionHash,
        })),
    ),
    poolPayments: await Promise.all(
      collected.map(async log => ({
        holding: holdingId(log.args.id, log.args.account),
        to: low(log.args.to),
        assets: await paidIn(log),
        paidAt: await timeOf(log),
        tx: log.transactionHash,
      })),
    ),
  }
}
