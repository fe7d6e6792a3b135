import { isSchemaRegistered } from '@nexus/funding/chain/eas'
import { inputError, type NexusError, tryAgainError, verificationError } from '@nexus/kit/errors'
import { headOf, readChain } from '@nexus/runtime/chain/chain'
import { isDeployed, SINGLETON_FACTORY } from '@nexus/runtime/chain/create2'
import { bumpFees, type Offer, readFeeData, withMargin } from '@nexus/runtime/gas/fees'
import { revertDataOf, wordsOf } from '@nexus/runtime/rpc/failures'
import { isOverInFlightLimit } from '@nexus/runtime/sender/refusals'
import type { Clock } from '@nexus/runtime/service/clock'
import { broadcast } from '@nexus/runtime/transactions/broadcast'
import { estimateTransaction } from '@nexus/runtime/transactions/estimate'
import { type Address, type Hex, keccak256, type LocalAccount, type PublicClient } from 'viem'
import { schemaRegistration } from './attestations.ts'
import type { Plan } from './plan.ts'
import { isWired, wiringOf } from './wiring.ts'

export interface CarryOutDeps {
  client: PublicClient
  chainId: number
  /** Signs here; the node gets signed transactions only. */
  account: LocalAccount
  clock: Clock
  /** How often the chain is asked whether transactions are mined. */
  pollMs: number
  maxGweiPerGas: number
  /** The tip to begin with, where the node suggests more: its suggestion can come from a single expensive transaction. */
  maxTipPerGas?: bigint
  /** Told of each transaction that is mined. */
  say: (line: string) => void
}

type Waiting = Pick<CarryOutDeps, 'client' | 'account' | 'clock' | 'pollMs'>

/** One transaction. It can be repeated without harm: the factory creates nothing twice, and a role that is given stays as it is. */
interface Step {
  name: string
  to: Address
  data: Hex
  /** Whether the chain has its result, for a step that a stranger can take first. */
  isDone?: () => Promise<boolean>
}

/** Few enough for the queue that nodes keep for one account. */
const MAX_IN_FLIGHT = 8
/** After that, a transaction that new blocks leave out is replaced by one that offers more. */
const STUCK_MS = 180_000
const BLOCKS_WITHOUT = 2n
/** Without a block for so long, the chain makes no progress. */
const STILL_MS = 600_000
/** Answers of a hosted endpoint can come from nodes that are some blocks apart. */
const MAX_REFUSALS = 10

/**
 * Puts on chain what is missing of a plan. It keeps no record: what is missing is read from the chain, each time again. So it can be stopped
 * at any moment, and goes on when it is started again.
 * @throws NexusError `chain-unavailable`, `fees-too-high` (both retryable); `would-revert`, `reverted`
 */
export async function carryOut(deps: CarryOutDeps, plan: Plan): Promise<void> {
  const offers: Offer[] = []
  let refusals = 0
  const code = await readChain(() => deps.client.getCode({ address: deps.account.address }))
  // Nodes let an account with delegated code (EIP-7702) have one pending transaction. A refusal can say so too.
  let isOneAtATime = code !== undefined
  await awaitEarlier(deps)
  for (;;) {
    const steps = await nextSteps(deps, plan)
    if (steps.length === 0) return
    const nonce = await countOf(deps, 'latest')
    const sent: { step: Step; hash: Hex }[] = []
    let isStuck = false
    for (const step of steps) {
      isStuck = isOneAtATime && sent.length > 0 && !(await untilMined(deps, nonce + sent.length))
      if (isStuck) break
      const gas = await gasOf(deps, step)
      if (gas === undefined) break
      const hash = await sendStep(deps, { step, gas, nonce: nonce + sent.length, offers }, () => {
        isOneAtATime = true
      })
      if (!hash) break
      sent.push({ step, hash })
    }
    if (sent.length === 0) {
      if (++refusals > MAX_REFUSALS) throw await refusalOf(deps, steps[0] as Step) // there is one
      await deps.clock.sleep(deps.pollMs)
      continue
    }
    refusals = 0
    if (!isStuck && (await untilMined(deps, nonce + sent.length))) offers.length = 0
    else
      deps.say(`not mined for ${STUCK_MS / 60_000} minutes, offering more: ${steps.map(({ name }) => name).join(', ')}`)
    for (const one of sent) await report(deps, one)
  }
}

/** Waits for transactions that an earlier run has sent. */
export const awaitEarlier = async (deps: Waiting): Promise<unknown> => untilMined(deps, await countOf(deps, 'pending'))

const countOf = ({ client, account }: Waiting, blockTag: 'latest' | 'pending') =>
  readChain(() => client.getTransactionCount({ address: account.address, blockTag }))

/** Steps that can be sent now: contracts whose constructors are given only contracts that are there, and last the calls. */
async function nextSteps({ client }: Pick<CarryOutDeps, 'client'>, plan: Plan): Promise<Step[]> {
  const there = await contractsThere(client, plan)
  const missing = plan.contracts.filter(({ address }) => !there.has(address))
  if (missing.length > 0)
    return missing
      .filter(({ needs }) => needs.every(one => there.has(one)))
      .slice(0, MAX_IN_FLIGHT)
      .map(({ artifact, address, data }) => ({
        name: artifact,
        to: SINGLETON_FACTORY,
        data,
        isDone: () => readChain(() => isDeployed({ client }, address)),
      }))
  const { schemaRegistry } = plan
  if (schemaRegistry) {
    const isDone = () => readChain(() => isSchemaRegistered(client, schemaRegistry))
    if (!(await isDone())) return [{ name: 'schema', ...schemaRegistration(schemaRegistry), isDone }]
  }
  return (await readChain(() => isWired(client, plan))) ? [] : [{ name: 'roles', ...wiringOf(plan) }]
}

/** Whether the chain has all of a plan, so that `carryOut` would send nothing. */
export const isComplete = async (client: PublicClient, plan: Plan): Promise<boolean> =>
  (await nextSteps({ client }, plan)).length === 0

/** Addresses of the plan's contracts that are on chain. */
export async function contractsThere(client: PublicClient, { contracts }: Plan): Promise<Set<Address>> {
  const there = new Set<Address>()
  for (const { address } of contracts) if (await readChain(() => isDeployed({ client }, address))) there.add(address)
  return there
}

/** Undefined if the chain would refuse the transaction now. */
async function gasOf({ client, account }: CarryOutDeps, { to, data }: Step): Promise<bigint | undefined> {
  try {
    return await estimateTransaction(client, { account: account.address, to, data })
  } catch (error) {
    if (revertDataOf(error) !== undefined) return undefined
    return readChain(() => Promise.reject(error))
  }
}

interface Sending {
  step: Step
  gas: bigint
  nonce: number
  /** Earlier offers for transactions that still wait. */
  offers: Offer[]
}

/**
 * @param onLimit told when the node wants the account's pending transaction mined first
 * @returns undefined if another transaction has the nonce
 */
async function sendStep(
  deps: CarryOutDeps,
  { step, gas, nonce, offers }: Sending,
  onLimit: () => void,
): Promise<Hex | undefined> {
  const { client, account, chainId, clock, pollMs, maxGweiPerGas, maxTipPerGas } = deps
  const untilMs = clock.nowMs() + STUCK_MS
  for (;;) {
    const feeData = await readFeeData({ client }, await headOf({ client }), 0n)
    if (!feeData.isLegacy && maxTipPerGas !== undefined && maxTipPerGas < feeData.tipPerGas)
      feeData.tipPerGas = maxTipPerGas
    const offer = bumpFees(feeData, offers, { mostGweiPerGas: maxGweiPerGas })
    if (!offer)
      throw tryAgainError(
        'fees-too-high',
        `gas costs more than ${maxGweiPerGas} gwei: try again later, or raise --max-fee`,
      )
    const call = { chainId, nonce, to: step.to, data: step.data, gas: withMargin(gas, feeData.blockGasLimit) }
    const serializedTransaction = await account.signTransaction(
      feeData.isLegacy
        ? { ...call, type: 'legacy', gasPrice: offer.feePerGas }
        : { ...call, type: 'eip1559', maxFeePerGas: offer.feePerGas, maxPriorityFeePerGas: offer.tipPerGas },
    )
    const delivery = await broadcast(client, serializedTransaction)
    if (delivery.kind === 'nonce-used') return undefined
    if (delivery.kind !== 'refused') return keccak256(serializedTransaction)
    const { error } = delivery
    if (isOverInFlightLimit(error) && clock.nowMs() < untilMs) {
      onLimit()
      await clock.sleep(pollMs)
      continue
    }
    if (!/underpriced|FeeTooLow|ReplacementNotAllowed/i.test(wordsOf(error)))
      return readChain(() => Promise.reject(error))
    offers.push(offer)
  }
}

/**
 * Waits until the account has sent that many transactions.
 * @returns false if new blocks leave one out
 * @throws NexusError `chain-unavailable` (retryable) if there is no new block for ten minutes
 */
async function untilMined(deps: Waiting, count: number): Promise<boolean> {
  const { client, clock, pollMs } = deps
  let known = -1
  /** When and at which block the last transaction was mined. */
  let mined = { atMs: 0, block: 0n }
  let latest = { atMs: 0, block: -1n }
  for (;;) {
    const now = await countOf(deps, 'latest')
    if (now >= count) return true
    const block = await readChain(() => client.getBlockNumber({ cacheTime: 0 }))
    const atMs = clock.nowMs()
    if (block > latest.block) latest = { atMs, block }
    if (now > known) [known, mined] = [now, { atMs, block }]
    if (atMs - mined.atMs > STUCK_MS && block - mined.block >= BLOCKS_WITHOUT) return false
    if (atMs - latest.atMs > STILL_MS)
      throw tryAgainError('chain-unavailable', `the chain has made no block since ${block}: try again when it goes on`)
    await clock.sleep(pollMs)
  }
}

/** @throws NexusError `reverted`, unless an earlier transaction had done the same */
async function report(deps: CarryOutDeps, { step, hash }: { step: Step; hash: Hex }): Promise<void> {
  const { client, clock, pollMs, say } = deps
  for (let asked = 0; asked < MAX_REFUSALS; asked++) {
    const receipt = await client.getTransactionReceipt({ hash }).catch(() => undefined)
    if (receipt?.status === 'success') return say(`${step.name}: ${hash}`)
    if (receipt) {
      if (await step.isDone?.()) return
      throw verificationError('reverted', `${step.name}: transaction ${hash} was mined but reverted`, { tx: hash })
    }
    await clock.sleep(pollMs)
  }
  // replaced by another transaction: the chain shows what is missing
}

/** The chain's reason for refusing a transaction again and again. */
async function refusalOf({ client, account }: CarryOutDeps, { name, to, data }: Step): Promise<NexusError> {
  const words = await client.call({ account: account.address, to, data }).then(() => 'it gives no reason', wordsOf)
  return inputError('would-revert', `the chain refuses the transaction for ${name}: ${words}`, { step: name })
}
