import type { Answer, Balance } from './answer.ts'
import { collector, type Fields, idOf, moneyOf, type Reader, textOf } from './fields.ts'
import { reasonText } from './reasons.ts'

/** Reads what a bank booked (camt.053 and camt.054). */
export function entryReader(take: (answer: Answer) => void): Reader {
  let [statement, entry, details, balance] = ['', '', '', '']
  let collected = collector([])
  let balances: Balance[] = []
  let isDetailed = false
  let isBegun = false
  let createdAt = ''
  const prepare = (path: string) => {
    statement = path
    entry = `${path}/Ntry`
    details = `${entry}/NtryDtls/TxDtls`
    balance = `${path}/Bal`
    collected = collector([statement, balance, entry, details])
    balances = []
    isBegun = false
  }
  const accountOf = (fields: Fields) => textOf(fields, 'Acct/Id/IBAN', 'Acct/Id/Othr/Id').replace(/\s/g, '')
  /** All balances come before the first entry. On pages in the middle, they are called interim. */
  const begin = () => {
    const [ofStatement] = collected.fields
    if (isBegun || !ofStatement) return
    isBegun = true
    const interim = balances.filter(({ type }) => type === 'ITBD')
    take({
      kind: 'statement',
      account: accountOf(ofStatement),
      id: textOf(ofStatement, 'Id'),
      sequence: textOf(ofStatement, 'ElctrncSeqNb'),
      page: textOf(ofStatement, 'StmtPgntn/PgNb'),
      opening: balances.find(({ type }) => type === 'OPBD' || type === 'PRCD') ?? interim[0] ?? null,
      closing: balances.find(({ type }) => type === 'CLBD') ?? interim.at(-1) ?? null,
    })
  }
  const entryOf = (ofStatement: Fields, ofEntry: Fields, own: Fields) => {
    const whole = moneyOf(ofEntry, 'Amt') ?? { amount: '', currency: '' }
    // The amount ordered, before a change of the currency; else the amount booked.
    const money = moneyOf(own, 'AmtDtls/InstdAmt/Amt', 'AmtDtls/TxAmt/Amt', 'Amt') ?? whole
    return {
      kind: 'entry' as const,
      createdAt,
      account: accountOf(ofStatement),
      payment: idOf(own, 'Refs/EndToEndId', 'Refs/InstrId') || null,
      group: textOf(ofEntry, 'NtryDtls/Btch/PmtInfId') || textOf(own, 'Refs/PmtInfId') || null,
      // Only the entry says which way the money went: some banks write the side of the recipient into its transactions.
      isCredit: textOf(ofEntry, 'CdtDbtInd') === 'CRDT',
      isMixed:
        textOf(ofEntry, 'CdtDbtInd') !== 'CRDT' &&
        textOf(own, 'CdtDbtInd') === 'CRDT' &&
        textOf(own, 'RtrInf/Rsn/Cd', 'RtrInf/Rsn/Prtry', 'RtrInf/AddtlInf') !== '',
      isReversal: textOf(ofEntry, 'RvslInd') === 'true',
      isBooked: textOf(ofEntry, 'Sts/Cd', 'Sts') === 'BOOK',
      reason: reasonText(textOf(own, 'RtrInf/Rsn/Cd', 'RtrInf/Rsn/Prtry'), textOf(own, 'RtrInf/AddtlInf')),
      money,
      booked: moneyOf(own, 'Amt') ?? money,
      to: textOf(own, 'RltdPties/CdtrAcct/Id/IBAN', 'RltdPties/CdtrAcct/Id/Othr/Id'),
      receipt: textOf(own, 'Refs/AcctSvcrRef') || textOf(ofEntry, 'AcctSvcrRef'),
      day: textOf(ofEntry, 'BookgDt/Dt', 'BookgDt/DtTm').slice(0, 10),
    }
  }
  return {
    open(path) {
      if (/^\w+\/(Stmt|Ntfctn)$/.test(path)) prepare(path)
      if (path === entry) {
        begin()
        isDetailed = false
      }
      collected.open(path)
    },
    close(element) {
      collected.add(element)
      if (/^\w+\/GrpHdr\/CreDtTm$/.test(element.path)) createdAt = element.text
      const [ofStatement, ofBalance, ofEntry, ofDetails] = collected.fields
      if (!ofStatement || !ofBalance || !ofEntry || !ofDetails) return
      if (element.path === statement) begin()
      else if (element.path === details) {
        isDetailed = true
        take(entryOf(ofStatement, ofEntry, ofDetails))
      } else if (element.path === entry) {
        const whole = entryOf(ofStatement, ofEntry, new Map())
        if (!isDetailed) take(whole)
        take({ ...whole, kind: 'movement' })
      } else if (element.path === balance)
        balances.push({
          type: textOf(ofBalance, 'Tp/CdOrPrtry/Cd'),
          date: textOf(ofBalance, 'Dt/Dt', 'Dt/DtTm').slice(0, 10),
          isCredit: textOf(ofBalance, 'CdtDbtInd') === 'CRDT',
          money: moneyOf(ofBalance, 'Amt') ?? { amount: '', currency: '' },
        })
    },
  }
}
