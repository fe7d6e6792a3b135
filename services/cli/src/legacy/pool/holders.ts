import { riskPoolAbi } from '@nexus/chain/abi/RiskPool'
import { inputError } from '@nexus/kit/errors'
import { readEvents } from '@nexus/runtime/events'
import { Command } from 'commander'
import { type Address, type Hex, isAddressEqual, TransactionReceiptNotFoundError, zeroAddress } from 'viem'
import { withExample } from '../../shared/example.ts'
import { type LookOptions, look, withLook } from '../../shared/look.ts'
import { type Network, reading } from '../../shared/network.ts'
import { emit } from '../../shared/output.ts'
import { parseHash } from '../../shared/release.ts'
import { poolOf } from '../../shared/suite.ts'

interface Holder {
  account: Address
  /** Shares, also those that it has asked back. */
  weight: bigint
}

export const holders = (): Command =>
  withExample(
    withLook(new Command('holders'))
      .description(
        'List who had shares of a pool before a transaction, with their weights. `nexus distribution list` takes the table, so that money for a false payout reaches those who lost it, and nobody who deposits later.',
      )
      .argument('<pool>', 'name of a pool without seasons in the manifest, or its address')
      .requiredOption('--before <transaction>', 'hash of the transaction that made the false payout')
      .action(async (pool: string, { before, ...options }: LookOptions & { before: string }) => {
        const hash = parseHash(before, '--before')
        const found = await look(options, network => holdersBefore(network, poolOf(network.manifest, pool), hash))
        emit(options.json === true, { holders: found }, () =>
          ['account,weight', ...found.map(({ account, weight }) => `${account},${weight}`)].join('\n'),
        )
      }),
    'pool holders parametric --before 0x5c504ed432cb51138bcf09aa5e8a410dd4a1e204ef84bfed1be16dfba1b22060',
  )

/** From the events of the pool, so that anybody gets the same list. @throws NexusError `no-such-transaction`, `no-holders` */
async function holdersBefore({ client, manifest }: Network, pool: Address, hash: Hex): Promise<Holder[]> {
  const receipt = await reading(() =>
    client.getTransactionReceipt({ hash }).catch(error => {
      if (error instanceof TransactionReceiptNotFoundError) return null
      throw error
    }),
  )
  if (!receipt)
    throw inputError('no-such-transaction', `this chain has no transaction ${hash}: check the hash`, { hash })
  const logs = await reading(() =>
    readEvents(client, {
      ...{ address: pool, abi: riskPoolAbi, strict: true },
      ...{ fromBlock: BigInt(manifest.deployedAtBlock), toBlock: receipt.blockNumber },
    }),
  )
  const shares = new Map<Address, bigint>()
  const add = (account: Address, change: bigint) => {
    // shares that are asked back move to the pool; they stay their owner's until they are paid
    if (!isAddressEqual(account, pool) && !isAddressEqual(account, zeroAddress))
      shares.set(account, (shares.get(account) ?? 0n) + change)
  }
  for (const { eventName, args, blockNumber, transactionIndex } of logs) {
    if (blockNumber === receipt.blockNumber && transactionIndex >= receipt.transactionIndex) break
    if (eventName === 'Transfer') {
      add(args.from, -args.value)
      add(args.to, args.value)
    } else if (eventName === 'RedeemRequest') add(args.controller, args.shares)
    else if (eventName === 'Withdraw') add(args.owner, -args.shares)
  }
  const found = [...shares].flatMap(([account, weight]) => (weight > 0n ? [{ account, weight }] : []))
  if (found.length === 0)
    throw inputError('no-holders', `nobody had shares of ${pool} before transaction ${hash}: check the pool`, { pool })
  return found.sort((a, b) => (a.account.toLowerCase() < b.account.toLowerCase() ? -1 : 1))
}
