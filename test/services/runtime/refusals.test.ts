import { explainFailure, isOverQuota, isRefusal, isTooFast, revertDataOf } from '@nexus/runtime/rpc/failures'
import { finalRefusal, isTooCheap, mayPass } from '@nexus/runtime/sender/refusals'
import { expect } from 'chai'
import { createPublicClient, custom, RpcRequestError, zeroHash } from 'viem'
import { classifyDelivery } from '../../../services/runtime/src/transactions/broadcast.ts'
import { readReceipt } from '../../../services/runtime/src/transactions/outcome.ts'

/** As an endpoint's answer comes to a service. */
const answer = (message: string) =>
  new RpcRequestError({ body: {}, error: { code: -32_000, message }, url: 'http://127.0.0.1' })

describe('what nodes say of transactions that they do not take', () => {
  for (const words of [
    'intrinsic gas too low: have 20000, want 21000',
    'exceeds block gas limit',
    'transaction gas limit too high (cap: 16777216, tx: 17000000)',
    'Transaction gas limit is 17000000 and exceeds transaction gas cap of 16777216',
    'gas required exceeds allowance (30000000)',
    'exceeds maximum per-transaction gas limit',
    'GasLimitExceeded, Gas limit: 17000000, gas limit of rejected tx: 18000000',
    'invalid sender',
    'invalid opcode: INVALID',
    'oversized data: transaction size 200000, limit 131072',
  ])
    it(`is for good: ${words}`, () => expect(finalRefusal(answer(words))).to.equal(words))

  for (const words of [
    'already known',
    'nonce too low: next nonce 8, tx nonce 7',
    'invalid transaction: nonce too low',
    'txpool is full',
    'replacement transaction underpriced',
    'transaction underpriced: gas tip cap 1000000000, minimum needed 25000000000',
    'max fee per gas less than block base fee',
    'insufficient funds for gas * price + value',
    'execution reverted: invalid signature',
  ])
    it(`is no final refusal: ${words}`, () => expect(finalRefusal(answer(words))).to.equal(undefined))

  it('passes by itself where it is about the moment, and not where it is about the transaction', () => {
    expect(['already known', 'txpool is full', 'nonce too high'].map(words => mayPass(answer(words)))).to.deep.equal([
      true,
      true,
      true,
    ])
    expect(mayPass(answer('tx fee (1.50 ether) exceeds the configured cap (1.00 ether)'))).to.equal(false)
    expect(mayPass(answer('unknown error'))).to.equal(false)
    expect(mayPass(new Error('socket hang up'))).to.equal(true)
  })

  it("knows Erigon's words for a transaction that it has, and for one that it does not replace", () => {
    expect(classifyDelivery(answer('INTERNAL_ERROR: existing txn with same hash')).kind).to.equal('accepted')
    const kept = answer('INTERNAL_ERROR: could not replace existing tx')
    expect([classifyDelivery(kept).kind, mayPass(kept), isTooCheap(kept)]).to.deep.equal(['refused', true, false])
  })

  it('leaves open whether a transaction arrived only where it may have been forwarded', () => {
    const kinds = {
      'no backend is currently healthy to serve traffic': 'unclear',
      'failed to publish transaction to any of the forwarding targets': 'unclear',
      'Request timeout on the free plan, please upgrade to paid plan': 'unclear',
      'please retry transaction': 'unclear',
      'sequencer temporarily not available': 'refused',
      'Initial sync is still in progress': 'refused',
      'Plugin has marked the transaction as invalid': 'refused',
    }
    for (const [words, kind] of Object.entries(kinds))
      expect(classifyDelivery(answer(words)).kind, words).to.equal(kind)
    expect(mayPass(answer('Plugin has marked the transaction as invalid'))).to.equal(false)
  })

  it("knows Besu's words for too small a balance", () => {
    const error = answer('Upfront cost exceeds account balance')
    expect(explainFailure(error)).to.include({ code: 'no-ether' })
    expect(mayPass(error)).to.equal(true)
  })

  it('asks for a higher price, but not for one above another transaction of the same nonce', () => {
    expect(isTooCheap(answer('transaction underpriced: tip needed 30 gwei'))).to.equal(true)
    expect(isTooCheap(answer('FeeTooLow, EffectivePriorityFeePerGas too low 5 < 1000000000'))).to.equal(true)
    expect(isTooCheap(answer('max fee per gas less than block base fee'))).to.equal(true)
    expect(isTooCheap(answer('replacement transaction underpriced'))).to.equal(false)
  })
})

describe('the dialects of clients and providers', () => {
  it('tell a limit a second from a spent quota, and neither is a refusal', () => {
    const kinds = [
      'credits limited to 6000/sec',
      'daily request count exceeded, request rate limited',
      'Payment Required',
    ]
      .map(answer)
      .map(error => [isTooFast(error), isOverQuota(error), isRefusal(error)])
    expect(kinds).to.deep.equal([
      [true, false, false],
      [true, true, false],
      [true, true, false],
    ])
    expect(isOverQuota(answer('execution reverted: payment required'))).to.equal(false)
  })

  it("have Infura's limit of the rate, also without the status 429", () => {
    const error = { code: -32_005, message: 'project ID request rate exceeded' }
    const limited = new RpcRequestError({ body: {}, error, url: 'http://127.0.0.1' })
    expect([isTooFast(limited), isOverQuota(limited), isRefusal(limited)]).to.deep.equal([true, false, false])
  })

  it("have Nethermind's reverts and empty accounts", () => {
    const failed = (data: string) =>
      new RpcRequestError({ body: {}, error: { code: -32_015, message: 'VM execution error.', data }, url: '' })
    expect(['Reverted 0x7a933234', 'revert', 'OutOfGas'].map(failed).map(revertDataOf)).to.deep.equal([
      '0x7a933234',
      '0x',
      undefined,
    ])
    for (const words of ['InsufficientFunds, Balance is zero', 'insufficient sender balance for transfer'])
      expect(explainFailure(answer(words))).to.include({ code: 'no-ether' })
  })

  it('have receipts of blocks that are not sealed yet', async () => {
    const read = (blockHash: string) =>
      readReceipt(
        createPublicClient({ transport: custom({ request: async () => ({ blockHash, status: '0x1' }) }) }),
        zeroHash,
      )
    expect(await read(zeroHash)).to.equal(null)
    expect(await read(`0x${'01'.repeat(32)}`)).to.include({ status: 'success' })
  })
})
