import { trimDecimal } from '@nexus/kit/decimal'
import { NexusError } from '@nexus/kit/errors'
import { type Ask, inTurns, unclear } from '@nexus/payments/provider'
import { jsonOf } from '@nexus/runtime/http/transport'
import { answerError, failureOf, jsonBody } from './client.ts'
import { checked, initiated, type Row } from './messages.ts'
import { payoutIdOf } from './payout-id.ts'

/**
 * Asks pawaPay for one payout.
 * @returns the failure code if it is rejected, or null if pawaPay has it
 * @throws NexusError if the answer is not clear: the payout may have begun
 */
export async function requestPayout(
  ask: Ask,
  row: Row,
  accountDetails: { phoneNumber: string; provider: string },
  onAccepted: (createdMs: number) => void,
): Promise<string | null> {
  const payoutId = payoutIdOf(row.paymentid)
  const message = row.message
    .replace(/[^a-z0-9 ]/gi, '')
    .trim()
    .slice(0, 22)
  const payout = {
    payoutId,
    amount: trimDecimal(row.amount), // pawaPay takes no zeros at the end of decimals
    currency: row.currency,
    recipient: { type: 'MMO', accountDetails },
    clientReferenceId: row.paymentid,
    customerMessage: message.length < 4 ? undefined : message,
  }
  const answer = await ask('POST', '/v2/payouts', jsonBody(payout))
  const code = failureOf(answer)
  if (code === 'PAYOUTS_NOT_ALLOWED' || (answer.status === 400 && code !== undefined)) return code
  const read = initiated.safeParse(jsonOf(answer))
  if (answer.status !== 200 || read.data?.payoutId !== payoutId || code === 'UNKNOWN_ERROR')
    throw answerError('a payout', answer)
  const { status, created } = read.data
  if (status === 'ACCEPTED' && created) onAccepted(Date.parse(created))
  if (status === 'REJECTED') return code ?? 'UNSPECIFIED_FAILURE'
  if (status === 'ACCEPTED' || status === 'DUPLICATE_IGNORED') return null
  throw unclear(`a payout (${status})`, answer.status)
}

/** The payout of a payment, or null if pawaPay does not know it. @throws NexusError if the answer is not clear */
export async function findPayout(ask: Ask, payment: string) {
  const payoutId = payoutIdOf(payment)
  const answer = await ask('GET', `/v2/payouts/${payoutId}`)
  const read = checked.safeParse(jsonOf(answer))
  if (answer.status !== 200 || !read.success) throw answerError('a payout', answer)
  if (read.data.status === 'NOT_FOUND') return null
  if (read.data.data.payoutId !== payoutId) throw unclear('a payout, and answered for another one,', answer.status)
  return read.data.data
}

/** So many failed requests in a row without a word of pawaPay mean that it is down. */
const MAX_SILENT = 32

/**
 * Makes a request for each row. One that fails stops no other, unless none can work.
 * @returns the rows that failed, and the error that ended the round early
 */
export async function forEachRow<T>(rows: readonly T[], work: (row: T) => Promise<void>) {
  const failed: { row: T; error: NexusError }[] = []
  const round: { silent: number; stop?: NexusError; fault?: unknown } = { silent: 0 }
  await inTurns(rows, async row => {
    if (round.stop || round.fault) return
    try {
      await work(row)
      round.silent = 0
    } catch (error) {
      if (!(error instanceof NexusError)) {
        round.fault = error // thrown when no request is under way any more
        return
      }
      failed.push({ row, error })
      round.silent = error.details['failureCode'] === undefined ? round.silent + 1 : 0
      if (error.code === 'provider-denies' || round.silent >= MAX_SILENT) round.stop ??= error
    }
  })
  if (round.fault) throw round.fault
  return { failed, stop: round.stop }
}
