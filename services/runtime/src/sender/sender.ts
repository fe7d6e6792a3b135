import { NexusError } from '@nexus/kit/errors'
import { type Hex, parseTransaction } from 'viem'
import { clearAlarm } from '../alarms/alarms.ts'
import { type Head, headOf } from '../chain/chain.ts'
import { type FeeData, readFeeData, toWei } from '../gas/fees.ts'
import { readL1Fee } from '../gas/l1-fee.ts'
import { explainFailure, wordsOf } from '../rpc/failures.ts'
import { hasMulticall } from '../rpc/multicall.ts'
import { errorFields } from '../service/log.ts'
import { broadcast } from '../transactions/broadcast.ts'
import { watchEndpointFaults } from '../transactions/endpoint-faults.ts'
import { isBatch, listUncarried, MAX_BATCH_CALLS, toBatch } from './batches.ts'
import type { Attempt, Call, CallRecord } from './calls.ts'
import { closeFormerAttempts } from './former-attempts.ts'
import { costOf, createFunds } from './funds.ts'
import { watchLateCalls } from './late-calls.ts'
import { finalRefusal, isTooCheap, lacksL1Gas, mayPass } from './refusals.ts'
import { createSettling } from './settling.ts'
import { createSigning } from './signing.ts'
import { watchStuckTransactions } from './stuck-transactions.ts'
import { SET_ASIDE, type SenderDeps, type SenderStep } from './types.ts'

export type { SenderDeps, SenderStep }

/**
 * Makes calls happen once each, through kills, lost connections, reorgs and fee spikes. A signed transaction is stored
 * before it leaves; a nonce is used for at most one mined transaction, so sending again is always safe. Nothing is sent that
 * would revert now. Two processes on one account delay each other: the call that loses a nonce takes the next, once that loss is final.
 */
export interface Sender {
  /** Durable when it returns; safe to repeat. */
  submit(call: Call): void
  get(key: string): CallRecord | undefined
  /** One pass; resolves to the milliseconds after which the next one is useful. @throws NexusError retryable */
  step(): Promise<number | undefined>
}

/** So many new blocks without a transaction show that it pays too little; one may have been made while it was on its way. */
const BLOCKS_WITHOUT = 2n
/** Gas of a transaction that does nothing. */
const SIMPLEST_GAS = 21_000n

export function createSender(deps: SenderDeps): Sender {
  const { chain, account, calls, clock, log, config, onStep } = deps
  const { client } = chain
  const { chainId, pollMs } = chain.config
  const minTip = toWei(config.tipGweiPerGas ?? 0)
  const funds = createFunds(chain, account.address, log, deps.payer)
  /** When this process last offered a transaction to a node; empty after a start, so everything open is offered at once. */
  const offeredAtMs = new Map<Hex, number>()
  /** The head when this process first offered a transaction. */
  const offeredAtBlock = new Map<Hex, bigint>()
  /** Transactions that a node wants a higher price for. */
  const tooCheap = new Set<Hex>()
  /** The reasons for which a node refuses transactions, where that does not pass by itself. */
  const refused = new Map<Hex, string>()
  /** Stuck transactions that could not be replaced. That is tried again with each rebroadcast, not in each pass. */
  const atLimit = new Set<Hex>()
  calls.correctTimes?.(clock.nowMs())
  const stuck = watchStuckTransactions(deps)
  const faults = watchEndpointFaults(deps)

  const { settle, transactionCount } = createSettling(deps)

  const { setAside, simulate, sign, underWay, latestOf } = createSigning(deps, funds)

  /** A node may refuse (it has it, it is full, we are too cheap) or never answer: the next passes find out. */
  async function offer(attempt: Attempt, head: Head): Promise<void> {
    const { hash, key, nonce } = attempt
    offeredAtMs.set(hash, clock.nowMs())
    if (!offeredAtBlock.has(hash)) offeredAtBlock.set(hash, head.number)
    const delivery = await broadcast(client, attempt.raw)
    faults.note(key, delivery)
    if (delivery.kind === 'accepted') {
      calls.markSent(hash, clock.nowMs())
      log.info({ call: key, txHash: hash, nonce }, 'transaction sent')
    } else {
      const { error } = delivery
      const never = finalRefusal(error)
      if (lacksL1Gas(error, chainId)) {
        calls.requeue(key)
        log.warn({ call: key, txHash: hash }, 'the L1 fee has risen: will estimate and sign again')
      } else if (never !== undefined) setAside(key, never)
      else {
        if (isTooCheap(error)) tooCheap.add(hash)
        if (delivery.kind === 'refused' && !mayPass(error)) refused.set(hash, wordsOf(error))
        else refused.delete(hash)
        await makeWay(attempt, explainFailure(error))
        log.warn({ call: key, txHash: hash, ...errorFields(error) }, 'transaction not taken, will offer again')
      }
    }
    onStep?.('transaction-sent', key)
  }

  /** A call that the account cannot pay any more gives its nonce to one that it can pay. */
  async function makeWay({ key, nonce, raw }: Attempt, failure: unknown): Promise<void> {
    if (!(failure instanceof NexusError) || failure.code !== 'no-ether') return
    const { data = '0x', gas = 0n } = parseTransaction(raw)
    const cost = costOf(raw) + (await readL1Fee(client, chainId, { data, gas }))
    if (await funds.canPay(cost, underWay(nonce))) await funds.lacks(cost)
    else calls.requeue(key)
  }

  /** Rebroadcasts a transaction, or bumps its fees if it is stuck. Time alone never bumps a fee: the chain may have halted. */
  async function rebroadcastOrBump(call: CallRecord, head: Head, feeData: () => Promise<FeeData>): Promise<void> {
    const latest = latestOf(call)
    if (!latest) return
    const now = clock.nowMs()
    const offered = offeredAtMs.get(latest.hash)
    const isLate = now - latest.storedAtMs >= config.stuckMs && offered !== undefined
    const isTooLow = tooCheap.has(latest.hash)
    const refusal = latest.sentAtMs === null ? refused.get(latest.hash) : undefined
    if ((isLate || isTooLow) && refusal !== undefined) return setAside(call.key, refusal)
    const blocks = head.number - (offeredAtBlock.get(latest.hash) ?? head.number)
    const isStuck = isTooLow || (isLate && blocks >= BLOCKS_WITHOUT && !faults.isOutage(call.key))
    if (isStuck) stuck.note(call)
    const mayBump = isStuck && (!atLimit.has(latest.hash) || funds.isLacking())
    if (offered !== undefined && now - offered < config.rebroadcastMs && !mayBump) return
    const gas = await simulate(call)
    if (gas === undefined) return
    const replacement = isStuck ? await sign(call, latest.nonce, gas, await feeData()) : undefined
    if (replacement)
      log.info({ call: call.key, nonce: latest.nonce }, 'transaction stuck: replaced by one that pays more')
    else if (isStuck) atLimit.add(latest.hash)
    await offer(replacement ?? latest, head)
  }

  /** The lowest nonce that no transaction of ours is using: gaps that dropped calls left are filled first. */
  function freeNonce(used: number): number {
    const taken = new Set(calls.inState('sent').map(call => call.nonce))
    let nonce = used
    while (taken.has(nonce)) nonce++
    return nonce
  }

  /**
   * A call keeps the nonce of its earlier transaction until that can no longer be mined: with two nonces it could happen twice.
   * Undefined while another call has that nonce.
   */
  function nonceFor({ key }: CallRecord, used: number): number | undefined {
    const earlier = calls.openAttempts().findLast(attempt => attempt.key === key)
    if (!earlier) return freeNonce(used)
    const isFree = earlier.nonce >= used && calls.inState('sent').every(call => call.nonce !== earlier.nonce)
    return isFree ? earlier.nonce : undefined
  }

  /** Sends queued calls in one transaction. @returns false if there is no batch to send, so the calls go singly */
  async function sendBatch(head: Head, used: number, feeData: () => Promise<FeeData>): Promise<boolean> {
    const open = new Set(calls.openAttempts().map(({ key }) => key))
    const due = listUncarried(calls).filter(({ key }) => deps.mayBatch?.(key) && !open.has(key))
    if (due.length < 2 || calls.inState('sent').length >= config.mostInFlight || !(await hasMulticall(chain)))
      return false
    // A call that somebody else has made meanwhile would fail all the others.
    const sound: Call[] = []
    for (const call of due) if (sound.length < MAX_BATCH_CALLS && (await simulate(call)) !== undefined) sound.push(call)
    if (sound.length < 2) return false
    const batch = toBatch(sound)
    // A batch gets one chance. Otherwise one that passes its simulation and reverts on chain would be paid for again and again.
    if (calls.attemptsOf(batch.key).length > 0) return false
    calls.submit(batch)
    const gas = await simulate(batch)
    const attempt = gas === undefined ? undefined : await sign(batch, freeNonce(used), gas, await feeData())
    if (!attempt) return false
    log.info({ call: batch.key, calls: sound.map(({ key }) => key) }, 'calls share one transaction')
    await offer(attempt, head)
    return calls.get(batch.key)?.state === 'sent'
  }

  async function sendQueued(head: Head, feeData: () => Promise<FeeData>): Promise<void> {
    const used = await transactionCount(head.number)
    while (await sendBatch(head, used, feeData));
    // A batch that is still queued could not be signed, has lost its nonce, or is left from a crash. Its calls do not wait for it.
    for (const { key } of calls.inState('queued')) if (isBatch(key)) calls.drop(key, 'its calls are sent without it')
    for (const call of listUncarried(calls)) {
      if (deps.mayStart?.(call.key) === false) {
        calls.drop(call.key, 'it was not sent in time, or lost its nonce')
        continue
      }
      if (calls.inState('sent').length >= config.mostInFlight) return
      const nonce = nonceFor(call, used)
      const gas = nonce === undefined ? undefined : await simulate(call)
      if (nonce === undefined || gas === undefined) continue
      const attempt = await sign(call, nonce, gas, await feeData())
      if (attempt) await offer(attempt, head)
    }
    // A transaction behind an unused nonce would wait for ever.
    const gap = freeNonce(used)
    if (calls.inState('sent').some(call => (call.nonce ?? 0) > gap))
      calls.submit({ key: `fill:${gap}`, to: account.address, data: '0x' })
  }

  let isFirstPass = true
  /** An account that cannot pay is told of before it has to. */
  async function lookAtFunds(): Promise<void> {
    if (!isFirstPass && !funds.isLacking()) return
    const head = await headOf(chain)
    const { baseFeePerGas, tipPerGas } = await readFeeData(chain, head, minTip)
    const l1Fee = await readL1Fee(client, chainId, { data: '0x', gas: SIMPLEST_GAS })
    await funds.canPay(SIMPLEST_GAS * (baseFeePerGas + tipPerGas) + l1Fee, [])
    isFirstPass = false
    funds.report()
  }

  let hasClosedFormer = false
  async function pass(): Promise<number | undefined> {
    if (!hasClosedFormer) await closeFormerAttempts(deps)
    hasClosedFormer = true
    const isIdle = calls.inState('queued').length === 0 && calls.openAttempts().length === 0
    if (isIdle) {
      await lookAtFunds().catch(error => log.debug(errorFields(error), 'the balance cannot be read now'))
      return undefined
    }
    const head = await headOf(chain)
    let known: Promise<FeeData> | undefined
    const feeData = () => (known ??= readFeeData(chain, head, minTip))
    await settle(head)
    for (const call of calls.inState('sent')) await rebroadcastOrBump(call, head, feeData)
    await sendQueued(head, feeData)
    funds.report()
    // The remaining transactions may be unwanted, and forgotten by the node: look now and then.
    const isBusy = (['queued', 'sent', 'mined'] as const).some(state => calls.inState(state).length > 0)
    return isBusy ? pollMs : pollMs * 10
  }
  const lookAtLateCalls = watchLateCalls(deps.payer ?? account.address, calls, clock)

  return {
    get: key => calls.get(key),
    submit(call) {
      if (!calls.submit(call)) return
      clearAlarm(SET_ASIDE, call.key)
      log.info({ call: call.key }, 'call queued')
      onStep?.('call-stored', call.key)
    },
    async step() {
      try {
        const pauseMs = await pass()
        lookAtLateCalls()
        return pauseMs
      } catch (error) {
        lookAtLateCalls(error)
        throw error
      } finally {
        stuck.report()
        faults.report()
      }
    },
  }
}
