/** Which generations of a network know a pool, cover, payout, pack, payment, round or facility. */

import { withChainErrors } from '@nexus/actions/reading'
import { addressAt, placed } from '@nexus/chain/contracts'
import { generationOf, listGenerations } from '@nexus/chain/generations'
import type { Manifest } from '@nexus/chain/manifest'
import { findOpening, poolIdOf } from '@nexus/cover/onchain/pools/read'
import { type ReceiptCode, readReceiptCode, receiptCodeOf } from '@nexus/payments/formats/orders/receipt-code'
import { readEvents } from '@nexus/runtime/events/read'
import {
  type Address,
  type Hash,
  isAddress,
  isAddressEqual,
  isHash,
  type PublicClient,
  parseAbi,
  TransactionReceiptNotFoundError,
} from 'viem'

export interface GenerationsReader {
  client: Pick<
    PublicClient,
    'getBlock' | 'getBlockNumber' | 'getContractEvents' | 'getTransaction' | 'getTransactionReceipt' | 'readContract'
  >
  manifest: Manifest
}

/** The first word of each answer is 0 for what a contract does not know. */
const abi = parseAbi([
  'function stateOf(bytes32) view returns (uint8)',
  'function progressOf(bytes32) view returns (uint8)',
  'function isRound(address) view returns (bool)',
])

/** @returns their manifests, oldest first. None for any other text */
export const findGenerations = ({ client, manifest }: GenerationsReader, name: string): Promise<Manifest[]> =>
  withChainErrors(async () => {
    const all = listGenerations(manifest)
    const known = await Promise.all(all.map(one => knows({ client, manifest: one }, name)))
    if (known.includes(true) || !isHash(name)) return all.filter((_, n) => known[n])
    const owners = ((await findLogs({ client, manifest }, name)) ?? []).map(({ address }) =>
      all.filter(one => isNamed(one, address)),
    )
    return owners.find(({ length }) => length === 1) ?? []
  })

/** The newest generation with the first of these names that not all know. Other values than text name nothing. */
export async function findNamedGeneration(
  network: GenerationsReader,
  names: readonly unknown[],
): Promise<Manifest | undefined> {
  if (!network.manifest.earlier) return undefined
  const texts = names.filter(name => typeof name === 'string')
  const found = await Promise.all(texts.map(name => findGenerations(network, name)))
  return found.find(({ length }) => length > 0 && length < generationOf(network.manifest))?.at(-1)
}

/** The events of a transaction. For a payout that the endpoint no longer finds by its hash, its published proof names the block. */
export async function findLogs(
  { client, manifest }: GenerationsReader,
  hash: Hash,
): Promise<{ address: Address }[] | undefined> {
  const receipt = await client.getTransactionReceipt({ hash }).catch(error => {
    if (!(error instanceof TransactionReceiptNotFoundError)) throw error
  })
  if (receipt) return receipt.logs
  const { findInBlocks } = await import('@nexus/payout/reconstruct/unindexed')
  const { openEvidence } = await import('@nexus/payout/reconstruct/evidence-checker')
  const chain = {
    client,
    firstBlock: BigInt(manifest.deployedAtBlock),
    ask: <T>(_: string, read: () => Promise<T>) => read(),
  }
  const payoutTx = hash.toLowerCase() as Hash // still hex
  return (await findInBlocks(chain, payoutTx, openEvidence(manifest.publicStores ?? []).proofs(payoutTx)))?.logs
}

async function knows(network: GenerationsReader, name: string): Promise<boolean> {
  if (isHash(name)) return knowsId(network, name)
  if (isAddress(name, { strict: false })) return isNamed(network.manifest, name) || hasOpened(network, name)
  const code = readReceiptCode(name)
  return code !== null && knowsReceipt(network, code)
}

const isNamed = (manifest: Manifest, address: Address): boolean =>
  [
    manifest.officers?.provider,
    ...Object.values(manifest.pools),
    ...placed.map(([, at]) => addressAt(manifest, at)),
  ].some(one => one && isAddressEqual(one, address))

async function knowsId(network: GenerationsReader, id: Hash): Promise<boolean> {
  const { client, manifest } = network
  const ask = (address: Address | undefined, functionName: 'stateOf' | 'progressOf') =>
    address && client.readContract({ address, abi, functionName, args: [id] })
  const answers = await Promise.all([
    manifest.contracts?.['CoverPools'] && findOpening(network, poolIdOf(id)),
    ask(manifest.registry, 'stateOf'),
    ask(manifest.fiatOrders, 'progressOf'),
    ask(manifest.payoutRuns, 'progressOf'),
  ])
  return answers.some(Boolean)
}

async function hasOpened({ client, manifest }: GenerationsReader, account: Address): Promise<boolean> {
  const { funding, contracts } = manifest
  if (
    funding &&
    (await client.readContract({ address: funding.factory, abi, functionName: 'isRound', args: [account] }))
  )
    return true
  const address = contracts?.['Facilities']
  if (!address) return false
  const opened = await readEvents(client, {
    address,
    abi: (await import('@nexus/chain/abi/Facilities')).facilitiesAbi,
    eventName: 'FacilityOpened',
    args: { facility: account },
    fromBlock: BigInt(manifest.deployedAtBlock),
  })
  return opened.length > 0
}

async function knowsReceipt(
  { client, manifest }: GenerationsReader,
  { code, blockNumber, line }: ReceiptCode,
): Promise<boolean> {
  const address = line === undefined ? manifest.fiatOrders : manifest.payoutRuns
  if (!address || blockNumber < manifest.deployedAtBlock || blockNumber > (await client.getBlock()).number) return false
  const range = { address, fromBlock: blockNumber, toBlock: blockNumber }
  const opened =
    line === undefined
      ? await readEvents(client, {
          ...range,
          abi: (await import('@nexus/chain/abi/FiatOrders')).fiatOrdersAbi,
          eventName: 'OrderOpened',
        })
      : await readEvents(client, {
          ...range,
          abi: (await import('@nexus/chain/abi/PayoutRuns')).payoutRunsAbi,
          eventName: 'RunOpened',
        })
  return opened.some(({ topics: [, id] }) => id && receiptCodeOf(blockNumber, id, line) === code)
}
