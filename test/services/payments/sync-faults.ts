import path from 'node:path'
import { tryAgainError } from '@nexus/kit/errors'
import { openLedger } from '@nexus/payments/store/ledger'
import { readConnection } from '@nexus/payments/transfers/connections/connection'
import { syncPayments } from '@nexus/payments/transfers/sync'
import type { PawaPayRoute } from '@nexus/practice/sandbox/pawapay'
import { httpTransport, type Outgoing } from '@nexus/runtime/http/transport'
import { seededRandom } from '../../support/power-cut/random.ts'

export const ledgerIn = (folder: string) =>
  openLedger(path.join(folder, 'ledger'), { keyFile: path.join(folder, 'ledger.key') })

/** One run of the command. Of each 100 requests, 3 arrive twice, and 3 lose their reply. */
export async function syncLossily(folder: string, now: number, seed: number) {
  const random = seededRandom(seed)
  const http = httpTransport()
  const transport = {
    async request(outgoing: Outgoing) {
      if (random() < 0.03) await http.request(outgoing)
      const answer = await http.request(outgoing)
      if (random() < 0.03) throw tryAgainError('peer-timeout', 'the reply is lost')
      return answer
    },
    close() {},
  }
  const store = ledgerIn(folder)
  try {
    const connection = readConnection(path.join(folder, 'pawapay.json'))
    return await syncPayments(store, { connection, transport, clock: () => now })
  } finally {
    store.close()
    http.close()
  }
}

/** Faults on pawaPay's side: a payout is lost, or held back to arrive late, and its status is wrong once. */
export function providerFaults(seed: number) {
  const random = seededRandom(seed)
  const late: unknown[] = []
  const misreported = new Set<string>()
  const counts = { lost: 0, late: 0, misreported: 0 }
  const state = { isOn: true }
  const route: PawaPayRoute = ({ method, path, body }) => {
    // The sandbox already reports a false failure for these. No client can see through two false answers in a row.
    const [, misled] = /"payoutId":"([^"]+)".*"phoneNumber":"\d+07"/.exec(JSON.stringify(body ?? null)) ?? []
    if (misled !== undefined) misreported.add(misled)
    const luck = state.isOn ? random() : 1
    if (method === 'POST' && path === '/v2/payouts' && luck < 0.06) {
      if (luck < 0.03) late.push(body)
      counts[luck < 0.03 ? 'late' : 'lost']++
      return 'lost'
    }
    const [, payoutId] = /^\/v2\/payouts\/(.+)$/.exec(path) ?? []
    if (payoutId === undefined || luck >= 0.04 || misreported.has(payoutId)) return undefined
    misreported.add(payoutId)
    counts.misreported++
    const failed = { status: 'FOUND', data: { payoutId, status: 'FAILED', amount: '1' } }
    return { status: 200, body: luck < 0.02 ? failed : { status: 'NOT_FOUND' } }
  }
  return { route, late, counts, state }
}
