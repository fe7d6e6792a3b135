import { createHash } from 'node:crypto'
import { unscaleDecimal } from '@nexus/kit/decimal'
import { currencyDecimals } from '../../formats/currency.ts'
import { executionDate } from '../../formats/iso20022/business-days.ts'
import { isBic, looksLikeIban, usesIban } from '../../formats/iso20022/iban.ts'
import { latinText } from '../../formats/iso20022/latin.ts'
import { isSepaPayment } from '../../formats/iso20022/payee.ts'
import type { BankSettings } from '../../formats/iso20022/settings.ts'
import type { Payment } from '../../store/ledger.ts'

export interface Transfers {
  settings: BankSettings
  purpose: string
  /** When the import was sent first: the same for ever, so that the file is. */
  sentAt: string
  /** On which the bank is to pay, if that is later. */
  day?: string | undefined
  payments: readonly Payment[]
}

/** The ID of a file. It follows from the payments, so the bank knows the file again if it is uploaded twice. */
export const messageId = (payments: readonly Pick<Payment, 'id'>[]): string =>
  `M${createHash('sha256')
    .update(payments.map(({ id }) => id).join(' '))
    .digest('hex')
    .slice(0, 19)
    .toUpperCase()}`

/** Payments that a bank handles alike, by the ID of their group in the file: those within SEPA, and the others. */
export function groupsOf<T extends Payment>(payments: readonly T[], currency: string): Map<string, T[]> {
  const id = messageId(payments)
  return Map.groupBy(payments, ({ destination }) => `${id}-${isSepaPayment(destination, currency) ? 'SEPA' : 'OTHER'}`)
}

/** Files of imports that have no such settings yet must stay as they were. Instant payments are made on all days. */
const dueOn = ({ currency, instant, businessDays }: Partial<BankSettings>, sentAt: string): string =>
  businessDays && !instant ? executionDate(sentAt, currency ?? '', businessDays) : sentAt.slice(0, 10)

/** The file for the bank: customer credit transfers, pain.001.001.09 or the version that it takes. */
export function transfersText({ settings, purpose, sentAt, day = '', payments }: Transfers): string {
  const { currency, debtor, format = 'pain.001.001.09', initiator, purposeCode } = settings
  const isOld = format === 'pain.001.001.03'
  const bankElement = (bank: string, member?: string) => bankOf(settings, bank, member)
  const money = (all: readonly Payment[]) =>
    unscaleDecimal(
      all.reduce((sum, { amount }) => sum + BigInt(amount), 0n),
      currencyDecimals(currency),
    )
  const totals = (all: readonly Payment[]) => element('NbOfTxs', `${all.length}`) + element('CtrlSum', money(all))
  const remittance = element('RmtInf', element('Ustrd', latinText(purpose) ?? ''))
  const transfer = (payment: Payment) =>
    element(
      'CdtTrfTxInf',
      element('PmtId', element('InstrId', payment.id) + element('EndToEndId', payment.id)),
      element('Amt', `<InstdAmt Ccy="${currency}">${money([payment])}</InstdAmt>`),
      payment.bank && element('CdtrAgt', bankElement(payment.bank)),
      element('Cdtr', element('Nm', escaped(payment.name)) + addressElement(payment)),
      element('CdtrAcct', accountElement(payment.destination)),
      purposeCode !== undefined && element('Purp', element('Cd', purposeCode)),
      remittance,
    )
  const dueDay = day > dueOn(settings, sentAt) ? day : dueOn(settings, sentAt)
  const group = ([id, all]: [string, Payment[]]) =>
    element(
      'PmtInf',
      element('PmtInfId', id),
      element('PmtMtd', 'TRF'),
      element('BtchBookg', 'false'), // the statement then has each payment, which finds out what was returned or paid twice
      totals(all),
      typeElement(settings, id.endsWith('SEPA')),
      element('ReqdExctnDt', isOld ? dueDay : element('Dt', dueDay)),
      element('Dbtr', element('Nm', debtor.name) + addressElement(debtor)),
      element('DbtrAcct', accountElement(debtor.account)),
      element('DbtrAgt', bankElement(debtor.bic, debtor.clearing)),
      element('ChrgBr', id.endsWith('SEPA') ? 'SLEV' : settings.charges === 'sender' ? 'DEBT' : 'SHAR'),
      ...all.map(transfer),
    )
  const header = element(
    'GrpHdr',
    element('MsgId', messageId(payments)),
    element('CreDtTm', `${sentAt.slice(0, 19)}Z`),
    totals(payments),
    element('InitgPty', element('Nm', debtor.name) + (initiator ? initiatorElement(initiator) : '')),
  )
  const groups = [...groupsOf(payments, currency)].map(group)
  return `<?xml version="1.0" encoding="UTF-8"?>
<Document xmlns="urn:iso:std:iso:20022:tech:xsd:${format}">
${element('CstmrCdtTrfInitn', header, ...groups)}
</Document>
`
}

const element = (name: string, ...content: (string | false)[]): string => {
  const parts = content.filter(Boolean)
  return parts.length === 1 ? `<${name}>${parts[0]}</${name}>` : `<${name}>\n${parts.join('\n')}\n</${name}>`
}
/** Latin names have none of these signs. */
const escaped = (text: string): string =>
  text.replace(/[&<>]/g, sign => ({ '&': '&amp;', '<': '&lt;', '>': '&gt;' })[sign] ?? '')
/** A bank by its BIC, by its number in a clearing system, or by both. */
function bankOf({ format, clearingSystem = '' }: BankSettings, bank: string, member = isBic(bank) ? '' : bank): string {
  const system = clearingSystem && element('ClrSysId', element('Cd', clearingSystem))
  return element(
    'FinInstnId',
    (isBic(bank) ? element(format === 'pain.001.001.03' ? 'BIC' : 'BICFI', bank) : '') +
      (member && element('ClrSysMmbId', system + element('MmbId', member))),
  )
}
const initiatorElement = ({ id, scheme }: NonNullable<BankSettings['initiator']>): string => {
  const kind =
    scheme === undefined ? '' : element('SchmeNm', element(/^[A-Z]{4}$/.test(scheme) ? 'Cd' : 'Prtry', scheme))
  return element('Id', element('OrgId', element('Othr', element('Id', id) + kind)))
}
const addressElement = ({ town, country }: { town: string; country: string }): string =>
  town && element('PstlAdr', element('TwnNm', town) + element('Ctry', country))
const accountElement = (account: string): string =>
  element(
    'Id',
    looksLikeIban(account) && usesIban(account.slice(0, 2))
      ? element('IBAN', account)
      : element('Othr', element('Id', account)),
  )
const typeElement = ({ instant, categoryPurpose }: BankSettings, isSepa: boolean): string | false => {
  const parts = [
    isSepa ? element('SvcLvl', element('Cd', 'SEPA')) : '',
    isSepa && instant ? element('LclInstrm', element('Cd', 'INST')) : '',
    categoryPurpose === undefined ? '' : element('CtgyPurp', element('Cd', categoryPurpose)),
  ].join('')
  return parts !== '' && element('PmtTpInf', parts)
}
