import { DAY, HOUR } from '@nexus/kit/time'
import { dateBridgeFees, listBridgeFees, mirrorsMigration, noteBridgeFee } from '@nexus/payout/keeper/mirrors/tables'
import { tasksMigration } from '@nexus/payout/keeper/tasks/tables'
import { openStore } from '@nexus/runtime/database/sqlite'
import { callsMigration, openCalls } from '@nexus/runtime/sender/calls'
import { expect } from 'chai'
import { zeroAddress as outbox, zeroHash } from 'viem'

describe("the bridge's fees that count against a keeper's budget", () => {
  const key = 'send'
  const mined = { txHash: zeroHash, blockNumber: 1, blockHash: zeroHash, nonce: 0 }

  function plan() {
    const store = openStore(':memory:', [callsMigration, tasksMigration, mirrorsMigration])
    const calls = openCalls(store)
    noteBridgeFee(store, { key, outbox, aepId: zeroHash, wei: 7n, at: 0 })
    calls.submit({ key, to: outbox, data: '0x' })
    const fees = { feePerGas: 1n, tipPerGas: 1n }
    const sign = () =>
      calls.recordAttempt({ hash: zeroHash, key, nonce: 0, raw: '0x', ...fees, storedAtMs: 0, sentAtMs: 0 })
    return { store, calls, sign, spentAt: (now: number) => listBridgeFees(store, outbox, now).map(({ wei }) => wei) }
  }

  it('has a call that was dropped while its own transaction was mined, until a receipt says otherwise', () => {
    const { calls, sign, spentAt } = plan()
    sign()
    calls.drop(key, 'Outbox_AlreadySent')
    expect([spentAt(1), spentAt(DAY)]).to.deep.equal([[7n], []])
    calls.markMined(key, { ...mined, success: false })
    expect(spentAt(1)).to.deep.equal([])
  })

  it('has no call that was never signed, or whose nonce went elsewhere', () => {
    const { calls, sign, spentAt } = plan()
    calls.drop(key, 'Outbox_AlreadySent')
    expect(spentAt(1)).to.deep.equal([])
    sign()
    calls.drop(key, 'Outbox_AlreadySent')
    calls.settleNonce(0)
    expect(spentAt(1)).to.deep.equal([])
  })

  it('has a call that was mined late for a whole day from then', () => {
    const { store, calls, sign, spentAt } = plan()
    store.run(
      `INSERT INTO steps VALUES (?, 'mirror', ?, ?, '0x', '', '', NULL, 1, 1, 0, 'submitted', NULL, NULL)`,
      ...[key, outbox, outbox],
    )
    sign()
    calls.markMined(key, { ...mined, success: true })
    dateBridgeFees(store, outbox, 23 * HOUR)
    expect([spentAt(46 * HOUR), spentAt(47 * HOUR)]).to.deep.equal([[7n], []])
  })
})
