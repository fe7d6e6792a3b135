import { inputError } from '@nexus/kit/errors'
import { refusal } from '@nexus/kit/refusal'
import type { Store } from '@nexus/runtime/database/sqlite'
import { hashCode, readCode } from '../../formats/cash/codes.ts'
import { moneyText } from '../../formats/currency.ts'
import { personal } from '../../store/encryption/personal.ts'
import { heardOf } from '../../store/heard.ts'
import { paymentIdsIn } from '../../store/history.ts'
import type { Payment } from '../../store/ledger.ts'
import { type Act, findLists, requireReason } from './office.ts'

/**
 * Records that the holder of a voucher says it was not paid. That changes no state, because a copy could complain too.
 * @param voucher its code, or its payment's ID if the household no longer has it
 * @throws NexusError `bad-voucher`, `no-such-voucher`
 */
export function takeComplaint(store: Store, voucher: string, { by, at, reason }: Act & { reason: string }) {
  const code = readCode(voucher)
  const [paymentId] = paymentIdsIn(voucher.toUpperCase())
  if (code === null && !paymentId)
    throw refusal('bad-voucher', 'the code is mistyped: a voucher has 7 groups of 4 characters', {}, [
      { name: 'listVouchers', value: true, when: 'the household has no code' },
    ])
  const found = store.get<Payment & { list: string; serial: number }>(
    'SELECT payments.*, list, serial FROM cash_vouchers JOIN payments ON id = payment WHERE hash = ? OR id = ?',
    code === null ? '' : hashCode(code),
    paymentId ?? '',
  )
  const [issued] = found ? findLists(store, 'id', found.list) : []
  if (!found || !issued)
    throw inputError('no-such-voucher', 'this ledger did not issue that voucher: ask who gave it out')
  const answers = heardOf(store, found.id)
  store.run(
    'INSERT OR IGNORE INTO cash_complaints (payment, answers, reason, takenBy, takenAt) VALUES (?, ?, ?, ?, ?)',
    found.id,
    answers.length,
    personal(store, requireReason(reason)),
    by,
    at,
  )
  return {
    payment: found.id,
    person: found.person,
    cell: issued.list.cell,
    voucher: found.serial,
    amount: moneyText(BigInt(found.amount), issued.list.currency),
    state: found.state,
    recordedAt: answers.find(({ said }) => said === 'settled')?.day ?? null,
  }
}

/** The payments of a list with a complaint that nobody has decided since, unless the household is owed anyway. */
export const openComplaints = (store: Store, list: string): string[] =>
  store
    .all<{ id: string; answers: number }>(
      `SELECT id, max(answers) AS answers FROM cash_complaints JOIN payments ON id = payment
       WHERE state <> 'refused' AND id IN (SELECT payment FROM cash_vouchers WHERE list = ?) GROUP BY id ORDER BY id`,
      list,
    )
    .filter(
      ({ id, answers }) =>
        !heardOf(store, id)
          .slice(answers)
          .some(({ said }) => said === 'found paid' || said === 'found unpaid'),
    )
    .map(({ id }) => id)
