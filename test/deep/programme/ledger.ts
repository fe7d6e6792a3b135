/** Reads every block's receipts once, as an auditor would: the test's only view of what the services did. */
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import { distributionAbi } from '@nexus/chain/abi/Distribution'
import { distributionFactoryAbi } from '@nexus/chain/abi/DistributionFactory'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { termsStoreAbi } from '@nexus/chain/abi/TermsStore'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import type { Manifest } from '@nexus/chain/manifest'
import { unpackHeader } from '@nexus/kit/report'
import type { LocalRpc } from '@nexus/practice/local/rpc'
import { oneAtATime } from '@nexus/runtime/service/one-at-a-time'
import {
  type Abi,
  decodeEventLog,
  erc20Abi,
  getAbiItem,
  type Hex,
  type RpcTransaction,
  type RpcTransactionReceipt,
  toEventSelector,
  toFunctionSelector,
  toHex,
} from 'viem'

const contracts: Record<string, Abi> = {
  TermsStore: termsStoreAbi,
  CoverProducts: coverProductsAbi,
  CoverPools: coverPoolsAbi,
  EvidenceRegistry: evidenceRegistryAbi,
  DistributionFactory: distributionFactoryAbi,
  Distribution: distributionAbi,
  Token: testStablecoinAbi,
}
const kinds = new Map(
  Object.entries(contracts).flatMap(([contract, abi]) =>
    abi.flatMap(item => (item.type === 'function' ? [[toFunctionSelector(item), `${contract}.${item.name}`]] : [])),
  ) as [string, string][], // pairs
)
const events = [
  getAbiItem({ abi: erc20Abi, name: 'Transfer' }),
  getAbiItem({ abi: evidenceRegistryAbi, name: 'AepAnchored' }),
  getAbiItem({ abi: coverPoolsAbi, name: 'CoverClosed' }),
] as const
const selectors = new Set(events.map(event => toEventSelector(event)))

export interface Spent {
  transactions: number
  gas: number
  calldataBytes: number
}

export type Ledger = ReturnType<typeof openLedger>

/** @param households accounts whose payments are kept, in lower case */
export function openLedger({ request }: LocalRpc, manifest: Manifest, fromBlock: number, households: ReadonlySet<Hex>) {
  const anchors: { aepId: Hex; feedId: Hex; value: bigint; finalAt: number }[] = []
  const closed: bigint[] = []
  const payments = new Map<Hex, bigint[]>()
  const byKind = new Map<string, Spent>()
  const asset = manifest.assets['nxUSD']?.toLowerCase()
  let next = fromBlock

  function addEvents({ logs }: RpcTransactionReceipt): void {
    for (const { address, topics, data } of logs) {
      if (!topics[0] || !selectors.has(topics[0])) continue
      const { eventName, args } = decodeEventLog({ abi: events, topics, data })
      if (eventName === 'CoverClosed') closed.push(args.coverId)
      else if (eventName === 'AepAnchored') {
        const { aepId, feedId, finalAt, header } = args
        anchors.push({ aepId, feedId, finalAt, value: unpackHeader(header).value })
      } else {
        const to = args.to.toLowerCase() as Hex // still hex
        if (address === asset && households.has(to)) payments.set(to, [...(payments.get(to) ?? []), args.value])
      }
    }
  }

  function addCost({ input }: RpcTransaction, { status, gasUsed }: RpcTransactionReceipt): void {
    const kind = `${kinds.get(input.slice(0, 10)) ?? 'other'}${status === '0x1' ? '' : ', reverted'}`
    const spent = byKind.get(kind) ?? { transactions: 0, gas: 0, calldataBytes: 0 }
    spent.transactions++
    spent.gas += Number(gasUsed)
    spent.calldataBytes += (input.length - 2) / 2
    byKind.set(kind, spent)
  }

  // The requests are raw, since viem's formatting of 100,000 events would take a minute.
  const catchUp = oneAtATime(async () => {
    for (const head = Number(await request('eth_blockNumber')); next <= head; next++) {
      const block = await request('eth_getBlockByNumber', toHex(next), true)
      const { transactions } = block as { transactions: RpcTransaction[] }
      const receipts =
        transactions.length > 0 ? ((await request('eth_getBlockReceipts', toHex(next))) as unknown[]) : []
      for (const [n, transaction] of transactions.entries()) {
        addEvents(receipts[n] as RpcTransactionReceipt)
        addCost(transaction, receipts[n] as RpcTransactionReceipt)
      }
    }
  })
  return { anchors, closed, payments, byKind, catchUp }
}
