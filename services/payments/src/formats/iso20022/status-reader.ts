import type { Answer } from './answer.ts'
import { collector, type Fields, idOf, moneyOf, type Reader, textOf } from './fields.ts'
import { reasonText } from './reasons.ts'

/** Reads what a bank says of payments, groups and files (pain.002). */
export function statusReader(take: (answer: Answer) => void): Reader {
  const root = 'CstmrPmtStsRpt'
  const [file, group, payment] = [
    `${root}/OrgnlGrpInfAndSts`,
    `${root}/OrgnlPmtInfAndSts`,
    `${root}/OrgnlPmtInfAndSts/TxInfAndSts`,
  ] as const
  const { fields, open, add } = collector([file, group, payment])
  const [ofFile, ofGroup, ofPayment] = fields as [Fields, Fields, Fields] // one for each level
  let createdAt = ''
  const answer = (own: Fields, status: string, ids: { payment: string | null; group: string | null }) => {
    // Where a payment has no status or reason of its own, that of its group or file counts.
    const levels = own === ofPayment ? [ofPayment, ofGroup, ofFile] : own === ofGroup ? [ofGroup, ofFile] : [ofFile]
    const reasons = levels.find(level => textOf(level, 'StsRsnInf/Rsn/Cd', 'StsRsnInf/Rsn/Prtry', 'StsRsnInf/AddtlInf'))
    const code = reasons ? textOf(reasons, 'StsRsnInf/Rsn/Cd', 'StsRsnInf/Rsn/Prtry') : ''
    const reason = reasonText(code, reasons ? textOf(reasons, 'StsRsnInf/AddtlInf') : '')
    const money = moneyOf(own, 'OrgnlTxRef/Amt/InstdAmt')
    const isWholeRejected =
      textOf(ofFile, 'GrpSts') === 'RJCT' || (own !== ofFile && textOf(ofGroup, 'PmtInfSts') === 'RJCT')
    take({
      kind: 'status',
      createdAt,
      ...ids,
      message: textOf(ofFile, 'OrgnlMsgId'),
      status,
      isWholeRejected,
      code,
      reason,
      money,
    })
  }
  return {
    open,
    close(element) {
      add(element)
      if (element.path === `${root}/GrpHdr/CreDtTm`) createdAt = element.text
      const groupId = textOf(ofGroup, 'OrgnlPmtInfId') || null
      const groupStatus = textOf(ofGroup, 'PmtInfSts')
      const fileStatus = textOf(ofFile, 'GrpSts')
      if (element.path === payment)
        answer(ofPayment, textOf(ofPayment, 'TxSts') || groupStatus || fileStatus, {
          payment: idOf(ofPayment, 'OrgnlEndToEndId', 'OrgnlInstrId'),
          group: groupId,
        })
      else if (element.path === group && groupStatus) answer(ofGroup, groupStatus, { payment: null, group: groupId })
      else if (element.path === root && fileStatus) answer(ofFile, fileStatus, { payment: null, group: null })
    },
  }
}
