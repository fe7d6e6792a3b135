import { setAlarm } from '@nexus/runtime/alarms/alarms'
import { errorFields, type Log } from '@nexus/runtime/service/log'
import { describeHeldPayments } from '../../formats/counterpart.ts'
import { moneyText } from '../../formats/currency.ts'
import { CLOSED_FILE, type History } from '../../store/history.ts'
import { type Link, openLink, readConnection } from '../connections/connection.ts'

export interface Delivery {
  /** Brings files to the bank and its answers back, as far as the bank can be reached. @returns how many files it does not take */
  exchange(): Promise<number>
  /** The balance of the account, as the bank said last; undefined if it does not say. */
  balance(): string | undefined
  knows?: Link['knows']
  findAccountDoubt?: Link['findAccountDoubt']
  confirmsAt?: Link['confirmsAt']
  close(): void
}

/** How the files of a folder get to a bank. Without a connection, people or other programs carry them. */
export function openDelivery(
  { folder, connection }: { folder: string; connection?: string | undefined },
  log: Log,
  clock?: () => number,
  history?: History,
  reportClock?: () => number,
): Delivery {
  if (connection === undefined) return { exchange: async () => 0, balance: () => undefined, close() {} }
  const link = openLink(readConnection(connection), folder, undefined, clock, history, reportClock)
  let left: string | undefined
  const named = new Set<string>()
  return {
    async exchange() {
      try {
        const { sent, received, refused, unclear, skipped = [], withheld = [], held, balance } = await link.exchange()
        if (held || unclear.length === 0) setAlarm({ account: folder }, 'payments-held', describeHeldPayments(held))
        left = balance ? moneyText(balance.units, balance.currency) : undefined
        if (sent.length + received.length > 0)
          log.info({ sent, received: received.length, balance: left }, 'files exchanged')
        for (const one of refused) log.error(one, 'the bank does not take a file')
        for (const file of withheld) log.warn({ file }, `a file is ${CLOSED_FILE}`)
        for (const one of unclear) log.warn(one, 'the bank gives no clear answer to a file: it is asked again')
        for (const one of skipped.filter(({ file }) => !named.has(file))) {
          named.add(one.file)
          log.warn(one, 'an answer was left at the bank')
        }
        return refused.length
      } catch (error) {
        // Nothing is known, so nothing changes. The files stay where they are, and the bank is asked again.
        log.warn(errorFields(error), 'the bank gives no clear answer')
        return 0
      }
    },
    balance: () => left,
    knows: link.knows,
    findAccountDoubt: link.findAccountDoubt,
    confirmsAt: link.confirmsAt,
    close: () => link.close(),
  }
}
