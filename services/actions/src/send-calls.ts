/** Simulates and sends the calls of a user, for the SDK and the command line. It runs in Node and in a browser. */

import { isFalseAnswer, isTokenWrite } from '@nexus/chain/token'
import { ExitCode, inputError, NexusError } from '@nexus/kit/errors'
import { refusal } from '@nexus/kit/refusal'
import { byInput } from '@nexus/kit/remedies'
import { currencyName, formatNative } from '@nexus/runtime/chain/profiles'
import { MIN_MARGIN_GAS, withGasMargin } from '@nexus/runtime/gas/margin'
import { explainFailure, revertDataOf } from '@nexus/runtime/rpc/failures'
import { systemClock } from '@nexus/runtime/service/clock'
import { followEntry, MAX_LAG_MS } from '@nexus/runtime/transactions/follow'
import type { Journal, JournalEntry } from '@nexus/runtime/transactions/journal'
import { sendTransaction } from '@nexus/runtime/transactions/send'
import {
  type Abi,
  type Account,
  type Address,
  type Chain,
  ContractFunctionRevertedError,
  createWalletClient,
  encodeFunctionData,
  type Hash,
  type Hex,
  keccak256,
  type PublicClient,
  parseEventLogs,
  type TransactionReceipt,
  type Transport,
} from 'viem'
import { estimateGas } from 'viem/actions'
import { approvalSteps, isApproval } from './approval.ts'
import type { PlannedCall } from './planned-call.ts'
import { type Readable, withChainErrors } from './reading.ts'

/** What an operation adds to the sending of its calls. */
export interface SendingContext {
  journal: Journal
  /** The transactions that succeeded in an interrupted run, and that this run has not come to yet. */
  done: JournalEntry[]
  say?: ((line: string) => void) | undefined
  /** How long to wait for each transaction. */
  timeoutMs?: number | undefined
}

export interface Sender {
  sending?: SendingContext | undefined
  network: Readable & { client: PublicClient<Transport, Chain> }
  account: Account
  /** The events and errors to decode. */
  abi: Abi
  /**
   * Loads the events and errors of all contracts, for a page whose `abi` has only a few. It is called when a revert or a receipt has
   * something that neither `abi` nor the call's own ABI knows.
   */
  loadAllAbis?: (() => Promise<Abi>) | undefined
  /** Says in a sentence what a contract's error means. It is added to the message of `would-revert`. */
  describeRevert?(errorName: string, args: readonly string[]): Promise<string>
}

export interface SentCall {
  label: string
  tx: Hash
  blockNumber: string
  gasUsed: number
  /** The events of the contracts, decoded. */
  events: { contract: Address; event: string; args: Record<string, unknown> }[]
  /** Present if a page could not load the ABIs of other contracts. `events` then lacks theirs. */
  lacksEvents?: true
}

/** Creates a wallet on a client's endpoint. Its transactions may use more gas than estimated. */
export function createWallet(client: PublicClient<Transport, Chain>, account: Account) {
  const endpoint: Transport = () => ({ config: client.transport, request: client.request })
  return createWalletClient({ account, chain: client.chain, transport: withGasMargin(endpoint, MIN_MARGIN_GAS) })
}

const RECEIPT_WAIT_MS = 180_000

/** The wallet and journal of a sender, for deployments: they wait as long as the chain makes blocks. */
export function createWiring({ network, account, sending }: Omit<Sender, 'abi'>) {
  const { journal, say, timeoutMs } = sending ?? {}
  const client = network.client as PublicClient // it reads and waits, whatever its transport is
  return { client, wallet: createWallet(network.client, account), journal, say, timeoutMs }
}

export const sendDeps = (sender: Omit<Sender, 'abi'>) => ({
  ...createWiring(sender),
  timeoutMs: sender.sending?.timeoutMs ?? RECEIPT_WAIT_MS,
})

/**
 * Runs a call without sending it. For an approval, it runs the first step.
 * @returns what the function would return
 * @throws NexusError `would-revert`
 */
export async function simulateCall(sender: Sender, call: PlannedCall): Promise<unknown> {
  const [first] = await splitApproval(sender, call)
  return first && simulateStep(sender, first)
}

/**
 * Simulates each call on the latest block, sends it, and waits until it is mined.
 * @throws NexusError `would-revert`, `no-ether`, `rejected`, `wrong-chain`, `replaced`, `reverted`; `unknown` if a transaction was sent and is not mined yet
 */
export async function sendCalls(sender: Sender, calls: readonly PlannedCall[]): Promise<SentCall[]> {
  const sent: SentCall[] = []
  for (const call of calls)
    for (const step of await splitApproval(sender, call)) sent.push(await sendStep(sender, step, sent.at(-1)))
  return sent
}

/** Like `sendCalls`, for the plan of an operation: a call that succeeded in an interrupted run is reported, and not sent again. */
export async function sendPlan(sender: Sender, calls: readonly PlannedCall[]): Promise<SentCall[]> {
  const sent: SentCall[] = []
  for (const [n, call] of calls.entries()) {
    const role = isApproval(call) ? 'approval' : 'step'
    // An approval is done once the call after it has used it up.
    const step = calls.find((other, at) => at >= n && !isApproval(other))
    if (step && sender.sending?.done.length && findDone(sender, toRequest(step))) {
      const receipt = await takeDone(sender, toRequest(call))
      if (receipt) sent.push(await describeReceipt(sender, call, receipt))
    } else
      for (const part of await splitApproval(sender, call)) sent.push(await sendStep(sender, part, sent.at(-1), role))
  }
  return sent
}

type Request = { to?: Address; data: Hex }

const toRequest = (call: PlannedCall): Request => ({ to: call.address, data: encodeFunctionData(call) })

function findDone({ sending }: Pick<Sender, 'sending'>, { to, data }: Request): JournalEntry | undefined {
  const dataHash = keccak256(data)
  return sending?.done.find(entry => entry.dataHash === dataHash && entry.to?.toLowerCase() === to?.toLowerCase())
}

/** Whether an interrupted run has sent this call. */
export const wasSent = (sender: Pick<Sender, 'sending'>, call: PlannedCall): boolean =>
  findDone(sender, toRequest(call)) !== undefined

/** The receipt of the same transaction from an interrupted run. Each is given once. */
export async function takeDone(sender: Omit<Sender, 'abi'>, request: Request): Promise<TransactionReceipt | undefined> {
  const entry = findDone(sender, request)
  if (!entry || !sender.sending) return undefined
  const { sending } = sender
  sending.done = sending.done.filter(other => other !== entry)
  const outcome = await followEntry(sendDeps(sender), entry)
  if (outcome.kind === 'mined' && outcome.receipt.status === 'success') return outcome.receipt
  sending.journal.entries = sending.journal.entries.filter(other => other !== entry)
  await sending.journal.save()
  const [tx] = entry.hashes
  throw inputError('replaced', `${entry.label}: a reorg has undone transaction ${tx}: send it again`, { tx })
}

const withErrors = (call: PlannedCall, abi: Abi): Abi => [
  ...call.abi,
  ...abi.filter(item => item.type === 'error' || item.type === 'event'),
]

/** Most calls are one transaction. An approval is as many as its token needs. */
export async function splitApproval(sender: Sender, call: PlannedCall): Promise<readonly PlannedCall[]> {
  if (!isApproval(call)) return [call]
  const reverts = (approval: PlannedCall) =>
    simulateStep(sender, approval).then(
      () => false,
      error => {
        if (isRevert(error)) return true
        throw error
      },
    )
  return approvalSteps(sender.network, sender.account.address, call, reverts)
}

async function simulateStep(sender: Sender, call: PlannedCall, blockNumber?: bigint): Promise<unknown> {
  const { address, functionName, args } = call
  const { network, account } = sender
  if (isTokenWrite(encodeFunctionData(call)))
    return simulateTokenWrite(sender, call, blockNumber).catch(error => addRevertSentence(sender, error))
  const abi = withErrors(call, sender.abi)
  const { result } = await withChainErrors(() =>
    network.client.simulateContract({ address, functionName, args, abi, account, blockNumber }).catch(async error => {
      // Some nodes report a revert with a code that viem does not recognise.
      const data = revertDataOf(error)
      throw data === undefined || data === '0x' ? error : await decodeRevert(sender, call, data)
    }),
  ).catch(error => addRevertSentence(sender, error))
  return result
}

function askToken(sender: Sender, call: PlannedCall, blockNumber?: bigint): Promise<Hex | undefined> {
  const request = { ...toRequest(call), account: sender.account.address, blockNumber }
  return withChainErrors(() =>
    sender.network.client.call(request).then(
      ({ data }) => data,
      error => rethrowRevert(sender, call, error),
    ),
  )
}

/** It reads the token's answer itself, whatever ABI the call has. @returns true, or undefined if the token returns nothing */
async function simulateTokenWrite(sender: Sender, call: PlannedCall, blockNumber?: bigint): Promise<true | undefined> {
  const { address, functionName } = call
  const answer = await askToken(sender, call, blockNumber)
  if (isFalseAnswer(encodeFunctionData(call), answer)) {
    const message = `the token ${address} returned false for ${functionName}(): check the balance, and whether its issuer has blocked an account`
    throw inputError('would-revert', message, { reason: null, args: [] })
  }
  if (answer !== undefined) return true
  // An address without code returns nothing too.
  if (await withChainErrors(() => sender.network.client.getCode({ address }))) return undefined
  throw refusal('no-contract', `there is no token at ${address}`, { address }, [
    byInput('check the address and', 'rpc'),
  ])
}

/**
 * A token can return true in the simulation and false in the block. Receipts have no results, but it then emits no event.
 * A token that returns nothing reverts instead.
 */
async function hasMovedNothing(sender: Sender, call: PlannedCall, { logs }: TransactionReceipt): Promise<boolean> {
  if (logs.length > 0 || isApproval(call) || !isTokenWrite(encodeFunctionData(call))) return false
  const answer = await askToken(sender, call).catch(error => {
    if (!isRevert(error)) throw error
  })
  return answer !== undefined
}

/** So that a repetition sends this transaction again. */
async function forget({ sending }: Pick<Sender, 'sending'>, tx: Hash): Promise<void> {
  if (!sending) return
  sending.journal.entries = sending.journal.entries.filter(({ hashes }) => !hashes.includes(tx))
  await sending.journal.save()
}

async function addRevertSentence({ describeRevert }: Sender, error: unknown): Promise<never> {
  if (!(error instanceof NexusError) || error.code !== 'would-revert') throw error
  const { exitCode, code, message, details } = error
  const { reason, args } = details as { reason: string | null; args: string[] } // as `reading` sets them
  const sentence = reason && reason !== 'Error' && (await describeRevert?.(reason, args))
  throw sentence ? new NexusError(exitCode, code, `${message}. ${sentence}`, { details }) : error
}

async function sendStep(
  sender: Sender,
  call: PlannedCall,
  previous?: SentCall,
  role?: JournalEntry['role'],
): Promise<SentCall> {
  const { label } = call
  const receipt = await withChainErrors(async () => {
    const gas = await estimateAfter(sender, call, previous)
    return sendTransaction(sendDeps(sender), label, { ...toRequest(call), gas }, role).catch(error =>
      rethrowRevert(sender, call, error),
    )
  }).catch(error => explainNoEther(sender, label, error))
  return describeReceipt(sender, call, receipt)
}

async function rethrowRevert(sender: Sender, call: PlannedCall, error: unknown): Promise<never> {
  const data = error instanceof NexusError ? undefined : revertDataOf(error)
  if (data === undefined) throw explainFailure(error)
  throw await decodeRevert(sender, call, data)
}

/** A call can fail in any contract that it reaches, so an error that its own ABI lacks is looked up in all. */
async function decodeRevert(sender: Sender, call: PlannedCall, data: Hex): Promise<ContractFunctionRevertedError> {
  const decode = (abi: Abi) =>
    new ContractFunctionRevertedError({ abi: withErrors(call, abi), data, functionName: call.functionName })
  const revert = decode(sender.abi)
  if (revert.data || data === '0x' || !sender.loadAllAbis) return revert
  // If the download fails, the error still has its selector.
  return sender.loadAllAbis().then(decode, () => revert)
}

const isRevert = (error: unknown) => error instanceof NexusError && error.code === 'would-revert'

/** Simulates a call, and estimates its gas. Each request may reach another replica, so a revert counts only on a block that has the call before. */
async function estimateAfter(sender: Sender, call: PlannedCall, previous?: SentCall): Promise<bigint> {
  const { client, wallet } = createWiring(sender)
  const estimate = async (blockNumber?: bigint) => {
    await simulateStep(sender, call, blockNumber)
    const request = { ...toRequest(call), account: sender.account.address, blockNumber, prepare: false }
    return withChainErrors(() => estimateGas(wallet, request).catch(error => rethrowRevert(sender, call, error)))
  }
  try {
    return await estimate()
  } catch (error) {
    if (!previous || !isRevert(error)) throw error
  }
  const minBlock = BigInt(previous.blockNumber)
  for (const untilMs = Date.now() + MAX_LAG_MS; ; await systemClock.sleep(client.pollingInterval)) {
    try {
      const head = await client.getBlockNumber()
      return await estimate(head > minBlock ? head : minBlock)
    } catch (error) {
      if (isRevert(error) || Date.now() > untilMs) throw error
    }
  }
}

async function describeReceipt(sender: Sender, call: PlannedCall, receipt: TransactionReceipt): Promise<SentCall> {
  const { label } = call
  const tx = receipt.transactionHash
  if (receipt.status !== 'success') {
    const message = `${label}: transaction ${tx} was mined but reverted: ${await explainRevert(sender, call, tx, receipt.gasUsed)}`
    throw new NexusError(ExitCode.verification, 'reverted', message, { details: { tx } })
  }
  if (await hasMovedNothing(sender, call, receipt)) {
    await forget(sender, tx)
    const message = `${label}: transaction ${tx} was mined, but the token moved nothing: check the balance, and try again`
    throw new NexusError(ExitCode.verification, 'reverted', message, { details: { tx } })
  }
  const decoded = await decodeEvents(sender, call, receipt)
  return { label, tx, blockNumber: `${receipt.blockNumber}`, gasUsed: Number(receipt.gasUsed), ...decoded }
}

async function decodeEvents(
  { abi, loadAllAbis }: Sender,
  call: PlannedCall,
  { logs }: TransactionReceipt,
): Promise<Pick<SentCall, 'events' | 'lacksEvents'>> {
  const decode = (known: Abi) =>
    parseEventLogs({ abi: known, logs }).map(log => ({
      contract: log.address,
      event: String(log.eventName),
      args: log.args as Record<string, unknown>, // all our events name their arguments
    }))
  if (!loadAllAbis) return { events: decode(abi) }
  const events = decode(withErrors(call, abi))
  if (events.length === logs.length) return { events }
  // The transaction has succeeded. To throw after a failed download would invite a second payment.
  return loadAllAbis().then(
    all => ({ events: decode(withErrors(call, all)) }),
    () => ({ events, lacksEvents: true }),
  )
}

async function explainRevert(sender: Sender, call: PlannedCall, hash: Hash, gasUsed: bigint): Promise<string> {
  const limit = await sender.network.client.getTransaction({ hash }).then(
    found => found.gas,
    () => null,
  )
  if (limit !== null && gasUsed * 100n >= limit * 98n) return `it ran out of gas, with a limit of ${limit}`
  return simulateStep(sender, call).then(
    () => 'it would succeed now',
    (error: Error) => error.message,
  )
}

/** Adds the account and its balance to the error `no-ether`. */
async function explainNoEther({ network, account }: Sender, label: string, error: unknown): Promise<never> {
  if (!(error instanceof NexusError) || error.code !== 'no-ether') throw error
  const { address } = account
  const balance = await withChainErrors(() => network.client.getBalance({ address }))
  const { id } = network.client.chain
  const message = `${address} has ${formatNative(balance, id)}, not enough to pay the gas of "${label}": send it some ${currencyName(id)} and try again`
  throw inputError('no-ether', message, { account: address, balanceWei: balance }, error)
}
