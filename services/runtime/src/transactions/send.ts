/** Sends one transaction for a user who waits, in Node or in a browser. Services queue theirs in `sender.ts`. */
import { inputError } from '@nexus/kit/errors'
import { formatTransactionRequest, type Hex, keccak256, type LocalAccount, type TransactionReceipt, toHex } from 'viem'
import { causeOf, explainFailure, isRefusal, lacksEther } from '../rpc/failures.ts'
import { broadcast, classifyDelivery, type Delivery } from './broadcast.ts'
import { awaitBlock, checkEntry, type FinalOutcome, type FollowDeps, followEntry, readTransaction } from './follow.ts'
import type { JournalEntry } from './journal.ts'
import { readReceipt } from './outcome.ts'
import { reprice, signRequest, type TransactionRequest, type Wallet } from './sign.ts'

export interface SendDeps extends FollowDeps {
  wallet: Wallet
}

/** How often we sign anew because the node gave a nonce that was used. */
const MAX_STALE_NONCES = 20

/**
 * Records a transaction in the journal, sends it, and waits until it is mined. The receipt may say that it reverted.
 * @throws NexusError `unknown` if it may still be mined; `replaced`, `rejected`, `wrong-chain`, `no-ether`, `chain-refused`
 */
export async function sendTransaction(
  deps: SendDeps,
  label: string,
  request: TransactionRequest,
  role?: JournalEntry['role'],
): Promise<TransactionReceipt> {
  const { account } = deps.wallet
  const head = await deps.client.getBlock()
  const entry: JournalEntry = {
    label,
    role,
    state: 'sent',
    from: account.address,
    to: request.to ?? null,
    dataHash: keccak256(request.data ?? '0x'),
    notUntil: Number(head.number),
    hashes: [],
    anchor: { number: Number(head.number), hash: head.hash },
  }
  const outcome = await (account.type === 'local'
    ? sendSigned(deps, account, entry, request)
    : askWallet(deps, entry, request))
  await recordOutcome(deps, entry, outcome)
  if (outcome.kind === 'mined') return outcome.receipt
  const [tx] = entry.hashes
  const message = `${label}: transaction ${tx} was cancelled or replaced by ${outcome.by ?? 'another'}, which does something else`
  throw inputError('replaced', message, { tx, replacement: outcome.by })
}

async function record({ journal }: SendDeps, entry: JournalEntry): Promise<void> {
  if (!journal?.entries.includes(entry)) journal?.entries.push(entry)
  await journal?.save()
}

async function forget({ journal }: SendDeps, entry: JournalEntry): Promise<void> {
  if (journal) journal.entries = journal.entries.filter(other => other !== entry)
  await journal?.save()
}

async function recordOutcome(deps: SendDeps, entry: JournalEntry, outcome: FinalOutcome): Promise<void> {
  if (outcome.kind !== 'mined' || outcome.receipt.status !== 'success') return forget(deps, entry)
  const { blockNumber, blockHash, transactionHash } = outcome.receipt
  await awaitBlock(deps, blockNumber)
  if (!entry.role) return forget(deps, entry)
  entry.state = 'mined'
  entry.hashes = [transactionHash]
  entry.raw = undefined
  entry.anchor = { number: Number(blockNumber), hash: blockHash }
  await record(deps, entry)
}

async function sendSigned(
  deps: SendDeps,
  account: LocalAccount,
  entry: JournalEntry,
  request: TransactionRequest,
): Promise<FinalOutcome> {
  const { client, wallet } = deps
  try {
    for (let attempt = 1, minNonce = 0; ; attempt++) {
      const { raw, nonce } = await signRequest(wallet, account, request, minNonce)
      const hash = keccak256(raw)
      minNonce = nonce + 1
      // With a stale nonce, a second payment has the very bytes of the first, whose receipt is not its own.
      if (await readReceipt(client, hash).catch(() => null)) continue
      Object.assign(entry, { raw, nonce, hashes: [hash] })
      await record(deps, entry)
      const first = await broadcast(client, raw)
      // A gateway can pass a transaction on and still answer with an error. The second answer then says so.
      const delivery = first.kind === 'refused' ? await broadcast(client, raw) : first
      const outcome = await followDelivery(deps, entry, delivery)
      if (delivery.kind !== 'nonce-used') return outcome
      if (outcome.kind === 'mined' && outcome.receipt.transactionHash === hash) return outcome
      await forget(deps, entry)
      if (attempt >= MAX_STALE_NONCES) throw explainFailure(delivery.error)
    }
  } catch (error) {
    if (wallet.chain) account.nonceManager?.reset({ address: account.address, chainId: wallet.chain.id })
    throw error
  }
}

const hasCode = (error: unknown, ...codes: number[]) =>
  causeOf(error, (at): at is Error => 'code' in at && codes.includes(Number(at.code))) !== undefined
/** EIP-1193 and EIP-1474. Besu also uses -32004 for too small a balance. */
const USER_REJECTED = 4001
const NO_SUCH_METHOD = [-32601, -32004]

/** viem's `sendTransaction` would ask a second time after an answer such as "already known". */
async function askWallet(deps: SendDeps, entry: JournalEntry, request: TransactionRequest): Promise<FinalOutcome> {
  const { wallet } = deps
  const chainId = await wallet.getChainId()
  if (wallet.chain && wallet.chain.id !== chainId) {
    const message = `${entry.label}: the wallet is on another chain: switch it to chain ${wallet.chain.id}`
    throw inputError('wrong-chain', message, { expected: { chainId: wallet.chain.id } })
  }
  const transaction = { ...formatTransactionRequest({ ...request, from: entry.from }), chainId: toHex(chainId) }
  const ask = (method: 'eth_sendTransaction' | 'wallet_sendTransaction'): Promise<Hex> =>
    wallet.request({ method, params: [transaction] }, { retryCount: 0 })
  entry.countBefore = await deps.client.getTransactionCount({ address: entry.from })
  await record(deps, entry)
  try {
    const hash = await ask('eth_sendTransaction').catch(error =>
      hasCode(error, ...NO_SUCH_METHOD) && !lacksEther(error) ? ask('wallet_sendTransaction') : Promise.reject(error),
    )
    entry.hashes = [hash]
  } catch (error) {
    if (!hasCode(error, USER_REJECTED)) return followDelivery(deps, entry, classifyDelivery(error))
    await forget(deps, entry)
    throw inputError('rejected', `${entry.label}: the user rejected the transaction in the wallet`, {}, error)
  }
  await record(deps, entry)
  return followEntry(deps, entry)
}

/** A refusal is believed only if the chain has no sign of the transaction. The journal keeps it, so that a repetition looks again. */
async function followDelivery(deps: SendDeps, entry: JournalEntry, delivery: Delivery): Promise<FinalOutcome> {
  if (delivery.kind !== 'refused' || (await hasArrived(deps, entry).catch(() => true))) return followEntry(deps, entry)
  entry.state = 'refused'
  await record(deps, entry)
  throw explainFailure(delivery.error)
}

async function hasArrived(deps: SendDeps, entry: JournalEntry): Promise<boolean> {
  if (entry.hashes.length > 0) return (await readTransaction(deps, entry)) !== null
  // Without a hash, any transaction of the account that the search has not passed may be this one.
  const { client } = deps
  if (await checkEntry(deps, entry)) return true
  const searched = await client.getTransactionCount({ address: entry.from, blockNumber: BigInt(entry.notUntil) })
  return (await client.getTransactionCount({ address: entry.from, blockTag: 'pending' })) > searched
}

/**
 * Settles what an interrupted run has left. Afterwards the journal has only transactions that succeeded.
 * @throws NexusError `unknown`
 */
export async function resumeTransactions(deps: SendDeps): Promise<void> {
  for (const entry of deps.journal?.entries.filter(({ state }) => state !== 'mined') ?? []) {
    const isDoubtful = entry.state === 'refused' || entry.hashes.length === 0
    // A wallet's refusal stands if the node has forgotten the states that could contradict it.
    const isOpen = (error: unknown) => entry.state !== 'refused' || entry.raw !== undefined || !isRefusal(error)
    if (isDoubtful && !(await hasArrived(deps, entry).catch(isOpen))) {
      await forget(deps, entry)
      continue
    }
    deps.say?.(`${entry.label}: resuming transaction ${entry.hashes[0] ?? 'of the wallet'}`)
    const known = await checkEntry(deps, entry).catch(() => undefined)
    if (!known) await offerAgain(deps, entry)
    await recordOutcome(deps, entry, known ?? (await followEntry(deps, entry)))
  }
}

/** Under the same nonce, so at most one version is mined. */
async function offerAgain(deps: SendDeps, entry: JournalEntry): Promise<void> {
  const { client, wallet } = deps
  if (!entry.raw || wallet.account.type !== 'local') return
  const repriced = await reprice(wallet, wallet.account, entry.raw).catch(() => undefined) // the old fee may do
  if (repriced) {
    entry.raw = repriced
    entry.hashes.unshift(keccak256(repriced))
    await record(deps, entry)
  }
  await broadcast(client, entry.raw)
}
