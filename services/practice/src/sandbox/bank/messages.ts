import { unscaleDecimal } from '@nexus/kit/decimal'
import { currencyDecimals } from '@nexus/payments/formats/currency'
import type { Order } from './orders.ts'

const escaped = (text: string) => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;')
const numberOf = (amount: bigint, currency: string) => unscaleDecimal(amount, currencyDecimals(currency))
const money = (amount: bigint, currency: string) => `<Amt Ccy="${currency}">${numberOf(amount, currency)}</Amt>`
const accountId = (account: string) =>
  /^[A-Z]{2}\d{2}/.test(account) ? `<IBAN>${account}</IBAN>` : `<Othr><Id>${escaped(account)}</Id></Othr>`
const document = (message: string, content: string) =>
  `<?xml version="1.0" encoding="UTF-8"?>\n<Document xmlns="urn:iso:std:iso:20022:tech:xsd:${message}">\n${content}\n</Document>\n`
/** The bank's own ID of a message: at most 35 characters. */
const header = (id: string, day: string) =>
  `<GrpHdr><MsgId>${escaped(id)}</MsgId><CreDtTm>${day}T18:00:00Z</CreDtTm></GrpHdr>`

export interface Status {
  order: Order
  status: 'ACSP' | 'RJCT'
  reason?: string
}

const reasonElement = (code: string | undefined) => (code ? `<StsRsnInf><Rsn><Cd>${code}</Cd></Rsn></StsRsnInf>` : '')

/** Status of single payments: pain.002.001.10. */
export const statusReport = (id: string, day: string, message: string, statuses: readonly Status[]): string =>
  report(id, day, message, '<GrpSts>PART</GrpSts>', statuses)

/** The bank refuses the whole file. */
export const fileRefusal = (id: string, day: string, message: string, reason: string): string =>
  report(id, day, message, `<GrpSts>RJCT</GrpSts>${reasonElement(reason)}`, [])

function report(id: string, day: string, message: string, fileStatus: string, statuses: readonly Status[]): string {
  const groups = Map.groupBy(statuses, ({ order }) => order.group)
  const transactions = (all: readonly Status[]) =>
    all
      .map(
        ({ order, status, reason }) =>
          `<TxInfAndSts><OrgnlEndToEndId>${escaped(order.id)}</OrgnlEndToEndId><TxSts>${status}</TxSts>${reasonElement(reason)}<OrgnlTxRef><Amt><InstdAmt Ccy="${order.currency}">${numberOf(order.amount, order.currency)}</InstdAmt></Amt></OrgnlTxRef></TxInfAndSts>`,
      )
      .join('\n')
  return document(
    'pain.002.001.10',
    `<CstmrPmtStsRpt>${header(id, day)}
<OrgnlGrpInfAndSts><OrgnlMsgId>${escaped(message)}</OrgnlMsgId><OrgnlMsgNmId>pain.001.001.09</OrgnlMsgNmId>${fileStatus}</OrgnlGrpInfAndSts>
${[...groups].map(([group, all]) => `<OrgnlPmtInfAndSts><OrgnlPmtInfId>${escaped(group)}</OrgnlPmtInfId>\n${transactions(all)}\n</OrgnlPmtInfAndSts>`).join('\n')}</CstmrPmtStsRpt>`,
  )
}

export interface Booking {
  order: Order
  isReturn: boolean
  /** The bank's ID of the booking. */
  reference: () => string
}

const entry = (day: string, { order, isReturn, reference }: Booking) => {
  const { id, amount, currency } = order
  return `<Ntry>${money(amount, currency)}<CdtDbtInd>${isReturn ? 'CRDT' : 'DBIT'}</CdtDbtInd><Sts><Cd>BOOK</Cd></Sts><BookgDt><Dt>${day}</Dt></BookgDt><AcctSvcrRef>${reference()}</AcctSvcrRef><BkTxCd><Domn><Cd>PMNT</Cd><Fmly><Cd>ICDT</Cd><SubFmlyCd>${isReturn ? 'RRTN' : 'ESCT'}</SubFmlyCd></Fmly></Domn></BkTxCd><NtryDtls><TxDtls><Refs><EndToEndId>${escaped(id)}</EndToEndId></Refs>${money(amount, currency)}<CdtDbtInd>${isReturn ? 'CRDT' : 'DBIT'}</CdtDbtInd>${isReturn ? '<RtrInf><Rsn><Cd>AC04</Cd></Rsn></RtrInf>' : ''}</TxDtls></NtryDtls></Ntry>`
}

/** The notification of booked payments: camt.054.001.08. */
export const notification = (id: string, day: string, account: string, bookings: readonly Booking[]): string =>
  document(
    'camt.054.001.08',
    `<BkToCstmrDbtCdtNtfctn>${header(id, day)}
<Ntfctn><Id>${escaped(id)}</Id><CreDtTm>${day}T18:00:00Z</CreDtTm><Acct><Id>${accountId(account)}</Id></Acct>
${bookings.map(one => entry(day, one)).join('\n')}
</Ntfctn></BkToCstmrDbtCdtNtfctn>`,
  )

export interface Day {
  day: string
  account: string
  currency: string
  opening: bigint
  closing: bigint
  bookings: readonly Booking[]
}

/** The statement of one day: camt.053.001.08. */
export function statement(id: string, { day, account, currency, opening, closing, bookings }: Day): string {
  const balance = (type: string, amount: bigint) =>
    `<Bal><Tp><CdOrPrtry><Cd>${type}</Cd></CdOrPrtry></Tp>${money(amount < 0n ? -amount : amount, currency)}<CdtDbtInd>${amount < 0n ? 'DBIT' : 'CRDT'}</CdtDbtInd><Dt><Dt>${day}</Dt></Dt></Bal>`
  return document(
    'camt.053.001.08',
    `<BkToCstmrStmt>${header(id, day)}
<Stmt><Id>${escaped(id)}</Id><CreDtTm>${day}T18:00:00Z</CreDtTm><Acct><Id>${accountId(account)}</Id><Ccy>${currency}</Ccy></Acct>
${balance('OPBD', opening)}
${balance('CLBD', closing)}
${bookings.map(one => entry(day, one)).join('\n')}
</Stmt></BkToCstmrStmt>`,
  )
}
