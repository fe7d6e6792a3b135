import { inputError, NexusError } from '@nexus/kit/errors'
import { countStates, type ImportRow, importOf, paymentsOf, totalOf } from '@nexus/payments/store/ledger'
import type { Store } from '@nexus/runtime/database/sqlite'
import { z } from 'zod'
import { withLedgerOf } from '../../pay/shared.ts'
import { othersWords } from '../others-words.ts'
import { own } from '../own-words.ts'
import { nextPage, skipInput } from '../page.ts'
import { tool, type World } from '../tool.ts'
import { ledgerAmountText, refusalText } from '../wording.ts'

const MAX_IMPORTS = 20
const MAX_PAYMENTS = 100

/** Payouts of covers are in no ledger, so the error names the tool that knows them. */
function withLedger<T>({ ledger }: World, work: (store: Store) => T): T {
  try {
    return withLedgerOf(ledger, work)
  } catch (error) {
    if (!(error instanceof NexusError) || error.code !== 'no-ledger') throw error
    throw inputError(error.code, `${error.message}. For payouts of covers, call people_paid`, {}, error)
  }
}

export const paymentsToDo = tool({
  name: 'payments_to_do',
  title: 'Payments that need a person',
  description:
    'Says which payments to people by phone or bank need a person now: imports that wait for a second person, that are approved and not sent, refused payments, and payments without a clear answer. Names the command for each. Only people can approve and send. For payouts of covers, use people_paid.',
  input: z.object({ skip: skipInput('imports') }),
  answer: async ({ skip }, world) =>
    withLedger(world, store => {
      const open = store
        .all<ImportRow>('SELECT * FROM imports WHERE isReplaced = 0 ORDER BY number DESC')
        .map(one => ({ one, tasks: tasksOf(store, one) }))
        .filter(({ tasks }) => tasks.length > 0)
      return {
        importsWithTasks: open.length,
        ...nextPage(skip + MAX_IMPORTS, open.length),
        imports: open.slice(skip, skip + MAX_IMPORTS).map(({ one: { number, purpose }, tasks }) => ({
          ...{ import: number, purpose: othersWords(purpose), tasks },
        })),
      }
    }),
})

function tasksOf(store: Store, { number, approvedAt, sentAt }: ImportRow) {
  const { refused = 0, unknown = 0, imported = 0, approved = 0 } = countStates(store, number)
  if (!approvedAt)
    return [
      { payments: imported, task: own`a second person checks and approves`, command: own`nexus pay approve ${number}` },
    ]
  return [
    ...(sentAt
      ? []
      : [{ payments: approved, task: own`send to the provider`, command: own`nexus pay send ${number}` }]),
    ...(unknown > 0
      ? [
          {
            payments: unknown,
            task: own`ask the provider what became of them; do not pay again`,
            command: own`nexus pay results ${number}`,
          },
        ]
      : []),
    ...(refused > 0
      ? [
          {
            payments: refused,
            task: own`correct the accounts and import again`,
            command: own`nexus pay show ${number} --out payments.csv`,
          },
        ]
      : []),
  ]
}

export const unpaidPeople = tool({
  name: 'unpaid_people',
  title: 'People not paid yet',
  description:
    'Says who of one import of payments was not paid yet and why, by row of the spreadsheet. A person finds the names with the command that the answer has.',
  input: z.object({
    import: z.int().positive().describe('Number of the import, from payments_to_do'),
    afterRow: z.int().min(0).default(0).describe('Only rows after this one'),
  }),
  answer: async ({ import: number, afterRow }, world) =>
    withLedger(world, store => {
      const { currency, purpose } = importOf(store, number)
      const amountOf = (units: bigint) => ledgerAmountText(units, currency)
      const all = paymentsOf(store, number)
      const unpaid = all.filter(({ state }) => state !== 'paid')
      const left = unpaid.filter(({ row }) => row > afterRow)
      const shown = left.slice(0, MAX_PAYMENTS)
      return {
        ...{ import: number, purpose: othersWords(purpose) },
        paid: all.length - unpaid.length,
        notPaid: unpaid.length,
        stillOwed: amountOf(totalOf(unpaid)),
        payments: shown.map(({ row, state, amount, reason }) => ({
          ...{ row, state, amount: amountOf(BigInt(amount)) },
          ...(reason ? { reason: refusalText(reason) } : {}),
        })),
        ...(left.length > shown.length ? { next: own`call again with afterRow ${shown.at(-1)?.row ?? afterRow}` } : {}),
        names: own`nexus pay show ${number} --out payments.csv`,
      }
    }),
})
