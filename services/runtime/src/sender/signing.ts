import type { NexusError } from '@nexus/kit/errors'
import { type Abi, decodeErrorResult, type Hex, keccak256, toHex } from 'viem'
import { raiseAlarm } from '../alarms/alarms.ts'
import { bumpFees, type FeeData, MARKET_MULTIPLE, withMargin } from '../gas/fees.ts'
import { readL1Fee } from '../gas/l1-fee.ts'
import { GAS_CAP } from '../gas/margin.ts'
import { explainFailure, revertDataOf } from '../rpc/failures.ts'
import { errorFields } from '../service/log.ts'
import { estimateTransaction } from '../transactions/estimate.ts'
import { isBatch } from './batches.ts'
import type { Attempt, Call, CallRecord } from './calls.ts'
import type { createFunds } from './funds.ts'
import { finalRefusal } from './refusals.ts'
import { SET_ASIDE, type SenderDeps } from './types.ts'

/** This stands in the place of an error's name. The sender stores it, so it keeps its words. */
export const EMPTY_REVERT = 'reverted without a reason'

/** `Evidence_AlreadyAnchored(0x…)` from what a contract gave back. */
export function describeRevert(data: Hex, errors: Abi): string {
  try {
    const { abiItem, errorName, args = [] } = decodeErrorResult({ abi: errors, data })
    const names = 'inputs' in abiItem ? abiItem.inputs.map(({ name }) => name) : []
    const isId = (n: number) => names[n] === 'coverId' || names[n] === 'poolId' // commands show these in hex
    const texts = args.map((arg, n) => (typeof arg === 'bigint' && isId(n) ? toHex(arg, { size: 32 }) : String(arg)))
    return `${errorName}(${texts.join(', ')})`
  } catch {
    return data === '0x' ? EMPTY_REVERT : `reverted with ${data}`
  }
}

/** Makes a signed transaction of a call, if it would succeed now and the account can pay for it. */
export function createSigning(deps: SenderDeps, funds: ReturnType<typeof createFunds>) {
  const { chain, account, calls, clock, log, config, errors, onStep } = deps
  const { client } = chain
  const { chainId } = chain.config
  const limits = {
    mostGweiPerGas: config.mostGweiPerGas,
    maxMarketMultiple: config.maxMarketMultiple ?? MARKET_MULTIPLE,
  }

  function paymentOf(key: string): { value?: bigint } {
    const value = deps.weiOf?.(key)
    return value ? { value } : {}
  }

  /** Nobody waits behind a call that can never succeed. It is tried again when it is asked for again. */
  function setAside(key: string, reason: string): void {
    calls.drop(key, reason)
    if (isBatch(key)) return // its calls are sent singly, and raise their own alarms
    const message = `call ${key} can never succeed and was set aside: ${reason}`
    raiseAlarm({ code: SET_ASIDE, subject: key, message, details: { reason } })
  }

  /** Gas of a call as things stand, or undefined when it cannot be sent now: dropped, set aside, or refused by the node for this time. */
  async function simulate({ key, to, data }: Call): Promise<bigint | undefined> {
    try {
      const gas = await estimateTransaction(client, { account: account.address, to, data, ...paymentOf(key) })
      const limit = deps.gasLimitOf?.(key) ?? gas
      if (gas <= limit) return gas
      const reason = `it needs ${gas} gas, and may use ${limit}`
      calls.drop(key, reason)
      log.warn({ call: key, reason }, 'not sent: it needs too much gas')
      return undefined
    } catch (error) {
      const revert = revertDataOf(error)
      // viem takes "gas required exceeds allowance" for a revert; the node's own words tell them apart
      const never = revert === undefined || revert === '0x' ? finalRefusal(error) : undefined
      if (never !== undefined) setAside(key, never)
      else if (revert !== undefined) {
        const reason = describeRevert(revert, errors)
        calls.drop(key, reason)
        log.info({ call: key, reason }, 'not sent: the contract would refuse it')
      } else {
        const failure = explainFailure(error) as NexusError // all that is left has a code
        if (failure.code === 'no-ether') await funds.lacks(0n)
        else if (failure.code !== 'chain-refused') throw failure
        log.warn({ call: key, ...errorFields(failure) }, 'the node does not run this call, will ask again')
      }
      return undefined
    }
  }

  /** A signed transaction that is stored, or undefined while gas costs too much or the account has too little. */
  async function sign(call: Call, nonce: number, gas: bigint, feeData: FeeData): Promise<Attempt | undefined> {
    const earlier = calls.openAttempts().filter(attempt => attempt.nonce === nonce)
    // Nobody sends the transactions of a dropped or requeued call again. If they cost too much to outbid, the market's price is offered:
    // either nodes have them and mine them, or this one takes the nonce.
    const isReplacement = calls.get(call.key)?.state === 'sent'
    const afresh = { ...feeData, tipPerGas: feeData.tipPerGas + BigInt(earlier.length) } // a few wei give it a hash of its own
    const offer = bumpFees(feeData, earlier, limits) ?? (isReplacement ? undefined : bumpFees(afresh, [], limits))
    if (!offer) {
      const { baseFeePerGas, tipPerGas } = feeData
      const asked = { baseFeePerGas: `${baseFeePerGas}`, tipPerGas: `${tipPerGas}` }
      log.warn({ nonce, ...asked, ...limits }, 'waiting: gas costs more than we pay')
      return undefined
    }
    const allowed = deps.gasLimitOf?.(call.key) ?? withMargin(gas, feeData.blockGasLimit)
    const isTooHigh = allowed > feeData.blockGasLimit || (allowed > GAS_CAP && gas <= GAS_CAP)
    const gasLimit = isTooHigh ? withMargin(gas, feeData.blockGasLimit) : allowed
    const l1Fee = await readL1Fee(client, chainId, { data: call.data, gas: gasLimit })
    const payment = paymentOf(call.key)
    const cost = gasLimit * offer.feePerGas + l1Fee + (payment.value ?? 0n)
    if (!(await funds.canPay(cost, underWay(nonce)))) return undefined
    const common = { chainId, nonce, to: call.to, data: call.data, gas: gasLimit, ...payment }
    const raw = await (feeData.isLegacy
      ? account.signTransaction({ ...common, type: 'legacy', gasPrice: offer.feePerGas })
      : account.signTransaction({
          ...common,
          type: 'eip1559',
          maxFeePerGas: offer.feePerGas,
          maxPriorityFeePerGas: offer.tipPerGas,
        }))
    const attempt = {
      hash: keccak256(raw),
      key: call.key,
      nonce,
      raw,
      ...offer,
      storedAtMs: clock.nowMs(),
      sentAtMs: null,
    }
    calls.recordAttempt(attempt)
    onStep?.('transaction-stored', call.key)
    return attempt
  }

  /** The highest amount that other transactions than that of `nonce` may still cost. */
  const underWay = (nonce: number): Hex[] =>
    calls.inState('sent').flatMap(call => {
      const latest = call.nonce === nonce ? undefined : latestOf(call)
      return latest ? [latest.raw] : []
    })

  const latestOf = ({ key, nonce }: CallRecord): Attempt | undefined =>
    calls
      .attemptsOf(key)
      .filter(attempt => attempt.nonce === nonce)
      .at(-1)

  return { setAside, simulate, sign, underWay, latestOf }
}
