import { coverBookAbi } from '@nexus/chain/abi/CoverBook'
import { coverStoreAbi } from '@nexus/chain/abi/CoverStore'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import type { Manifest } from '@nexus/chain/manifest'
import { splitPolicyId } from '@nexus/cover/legacy/policy/quote'
import { NO_LIMIT } from '@nexus/cover/terms/covers/formula'
import { decodeFormula, formulaIdOf, paidAssetsOf, payoutAt, WAD } from '@nexus/cover/terms/formula'
import type { Hex } from '@nexus/kit/canonical'
import { erc20Abi, type PublicClient } from 'viem'
import { seasonAt } from './expected-seasons.ts'
import { chainReader, low, text } from './rows.ts'

const STATUS = ['', 'ACTIVE', 'PAID', 'ZERO', 'LAPSED', 'CANCELLED']
const COMBINATION = ['SUM', 'LARGEST', 'SMALLEST']
const limit = (assets: bigint) => (assets === NO_LIMIT ? null : text(assets))
const min = (a: bigint, b: bigint) => (a < b ? a : b)

/** The content of the book and the store of covers, as policies and settlements. */
export async function expectedCovers(client: PublicClient, manifest: Manifest) {
  if (!manifest.covers) throw new Error('the chain has no covers')
  const store = { address: manifest.covers.store, abi: coverStoreAbi } as const
  const book = { address: manifest.covers.book, abi: coverBookAbi } as const
  const { logs, timeOf } = chainReader(client)
  const published = await logs(store.address, store.abi, 'CoverPublished')
  const [bound, counted, settled, closed, cancelled] = await Promise.all([
    logs(book.address, book.abi, 'CoverBound'),
    logs(book.address, book.abi, 'EvidenceCounted'),
    logs(book.address, book.abi, 'CoverSettled'),
    logs(book.address, book.abi, 'CoverClosed'),
    logs(book.address, book.abi, 'CoverCancelled'),
  ])
  const coverAt = (termsIndex: number) => client.readContract({ ...store, functionName: 'coverAt', args: [termsIndex] })
  const policyOf = (policyId: bigint, blockNumber?: bigint) =>
    client.readContract({
      ...{ ...book, functionName: 'policyOf', args: [policyId] },
      ...(blockNumber === undefined ? {} : { blockNumber }),
    } as const)

  const terms = await Promise.all(
    published.map(async ({ args: { coverHash, termsIndex } }) => {
      const cover = await coverAt(termsIndex)
      const withdrawn = await client.readContract({ ...store, functionName: 'bindingOf', args: [coverHash] }).then(
        () => false,
        () => true,
      )
      return {
        id: coverHash,
        termsIndex,
        combination: COMBINATION[cover.terms.combination],
        occurrenceAssets: limit(cover.terms.occurrenceAssets),
        annualAssets: limit(cover.terms.annualAssets),
        limitAssets: limit(cover.terms.limitAssets),
        reinstatementBps: cover.terms.reinstatementBps,
        refundBps: cover.terms.refundBps,
        refundSeconds: text(cover.terms.refundSeconds),
        asset: { id: low(cover.parts[0]?.asset ?? '') },
        mostAssets: text(cover.mostAssets),
        from: text(Math.min(...cover.parts.map(({ from }) => from))),
        to: text(Math.max(...cover.parts.map(({ to }) => to))),
        withdrawn,
        parts: cover.terms.parts.map((id, index) => ({ index, terms: { id } })),
      }
    }),
  )

  const policies = await Promise.all(
    bound.map(async ({ args: { policyId, coverHash } }) => {
      const policy = await policyOf(policyId)
      const cover = await coverAt(policy.termsIndex)
      const { pool, nonce } = splitPolicyId(policyId)
      const given = cancelled.find(({ args }) => args.policyId === policyId)
      const closing = closed.find(({ args }) => args.policyId === policyId)
      const holder = await client.readContract({
        ...{ ...book, functionName: 'ownerOf', args: [policyId] },
        ...(given ? { blockNumber: given.blockNumber - 1n } : {}),
      } as const)
      const refund = given && (await paidIn(given.transactionHash, pool, holder))
      return {
        id: text(policyId),
        nonce: text(nonce),
        pool: { id: low(pool) },
        season: await seasonAt(client, pool, cover.parts[0]?.from ?? 0),
        terms: { id: cover.terms.parts[0] as Hex },
        cover: { id: coverHash },
        holder: low(holder),
        premiumAssets: text(policy.premiumAssets),
        mostAssets: text(cover.mostAssets),
        paidAssets: text(policy.paidAssets),
        refundAssets: refund === undefined ? null : text(refund),
        status: STATUS[policy.status],
        releasedAssets: closing ? text(cover.mostAssets - policy.paidAssets - (refund ?? 0n)) : '0',
        openHoldCount: 0,
        closedTx: closing?.transactionHash ?? null,
      }
    }),
  )

  /** The amount that the token moved from a pool to somebody in a transaction. */
  async function paidIn(hash: Hex, pool: Hex, to: Hex): Promise<bigint> {
    const { blockNumber } = await client.getTransactionReceipt({ hash })
    const moved = await client.getContractEvents({
      ...{ abi: erc20Abi, eventName: 'Transfer', args: { from: pool, to }, strict: true },
      ...{ fromBlock: blockNumber, toBlock: blockNumber },
    })
    return moved.reduce((total, { args }) => total + args.value, 0n)
  }

  /** One for each part, with the transaction that first counted its evidence. */
  const settlements = (
    await Promise.all(
      settled.map(async log => {
        const { policyId } = log.args
        const isOf = (other: (typeof counted)[number]) => other.args.policyId === policyId
        const before = counted.filter(other => isOf(other) && other.blockNumber < log.blockNumber)
        const fresh = counted.filter(
          other =>
            isOf(other) &&
            other.transactionHash === log.transactionHash &&
            !before.some(({ args }) => args.part === other.args.part),
        )
        const { termsIndex, paidAssets } = await policyOf(policyId, log.blockNumber)
        const cover = await coverAt(termsIndex)
        let left = paidAssets - (await policyOf(policyId, log.blockNumber - 1n)).paidAssets
        const rows = []
        for (const { args } of fresh) {
          const [, { value }] = await client.readContract({
            ...{ address: manifest.registry, abi: evidenceRegistryAbi, functionName: 'evidenceOf' },
            args: [args.aepId],
          } as const)
          const part = cover.parts[Number(args.part)]
          const words = cover.formulas[Number(args.part)]
          if (!part || !words) throw new Error('evidence of no part')
          const formula = decodeFormula(words)
          const due = paidAssetsOf(part.coverAssets, payoutAt(formula, value).payoutWad, formula.rounding)
          const paid = min(due, left)
          left -= paid
          rows.push({
            policy: { id: text(policyId) },
            part: Number(args.part),
            aep: { id: args.aepId },
            formula: { id: formulaIdOf(words) },
            paidTo: low(
              await client.readContract({
                ...{ ...book, functionName: 'ownerOf', args: [policyId], blockNumber: log.blockNumber },
              } as const),
            ),
            value: text(value),
            payoutWad: text((due * WAD) / part.coverAssets),
            paidAssets: text(paid),
            settledAt: await timeOf(log),
            block: text(log.blockNumber),
            tx: log.transactionHash,
          })
        }
        if (left !== 0n) throw new Error('a cover paid more than its parts')
        return rows
      }),
    )
  ).flat()

  return {
    book,
    terms,
    policies,
    settlements,
    listed: await logs(book.address, book.abi, 'PoolListed'),
    cancelledNonces: await logs(book.address, book.abi, 'NonceCancelled'),
    /** Transactions whose transfers are no deposits and no redemptions. */
    transactions: [...bound, ...settled, ...cancelled].map(({ transactionHash }) => transactionHash),
  }
}
