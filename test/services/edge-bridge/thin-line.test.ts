import { generateKeyPairSync } from 'node:crypto'
import { schema } from '@nexus/edge-bridge/schema'
import { type SendDeps, trySending } from '@nexus/edge-bridge/send'
import { openSpool } from '@nexus/edge-bridge/spool'
import { signAcknowledgement } from '@nexus/evidence/stations/signed/acknowledgement'
import { type Batch, signBatch, verifyBatch } from '@nexus/evidence/stations/signed/batch'
import { publicKeyOf } from '@nexus/evidence/stations/signed/signature'
import { tryAgainError } from '@nexus/kit/errors'
import { openStore } from '@nexus/runtime/database/sqlite'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { rainAt } from './gauges.ts'

const [READINGS, BYTES_A_SECOND, SECONDS] = [1_000, 2_000, 30]

describe('A thin line', () => {
  it('carries what a week without network has left, in smaller parts', async () => {
    const [gauge, receiver] = [1, 2].map(() => generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey)
    if (!gauge || !receiver) throw new Error('no keys')
    const device = `0x${'a7'.repeat(32)}` as const
    const store = openStore(':memory:', schema)
    const spool = openSpool(store)
    store.atomically(() => {
      for (let n = 1; n <= READINGS; n++) {
        const head = spool.headOf(device)
        const batch = signBatch({ device, head, readings: [rainAt(n)] }, gauge)
        spool.add(batch, verifyBatch(batch, { key: publicKeyOf(gauge), head, now: 2e9 }), { at: 0, aheadSeconds: null })
      }
    })
    let nowMs = 0
    const taken: number[] = []
    const deps: SendDeps = {
      ...{ spool, clock: { nowMs: () => nowMs, sleep: async () => {} }, log: silentLog, pace: { readings: READINGS } },
      receiver: { url: 'http://receiver', key: publicKeyOf(receiver) },
      transport: {
        async request({ body }) {
          const seconds = (body?.length ?? 0) / BYTES_A_SECOND
          nowMs += 1_000 * Math.min(seconds, SECONDS)
          if (seconds > SECONDS) throw tryAgainError('peer-timeout', 'the receiver does not answer')
          const { readings } = JSON.parse(Buffer.from(body ?? []).toString()) as Batch
          taken.push(readings.length)
          const sequence = readings.at(-1)?.sequence ?? 0
          const promise = signAcknowledgement(
            { device, sequence, hash: spool.hashOf(device, sequence) ?? '0x' },
            receiver,
          )
          return { status: 200, bytes: Buffer.from(JSON.stringify({ ...promise, now: nowMs })) }
        },
        close() {},
      },
    }
    for (let attempt = 0; attempt < 6 && spool.waiting().length > 0; attempt++)
      await trySending(deps, { isOver: () => false }).catch(() => {})
    expect(spool.waiting()).to.deep.equal([])
    expect(taken.reduce((sum, count) => sum + count, 0)).to.equal(READINGS)
    expect(nowMs).to.be.lessThan(10 * 60_000)
    store.close()
  })
})
