import { scaleDecimal } from '@nexus/kit/decimal'
import { currencyDecimals } from '@nexus/payments/formats/currency'
import { type Element, readXml } from '@nexus/payments/formats/iso20022/xml'

/** A payment that a customer ordered. */
export interface Order {
  group: string
  /** Where the money is taken from. */
  debtor: string
  id: string
  account: string
  /** In the currency's smallest unit. */
  amount: bigint
  currency: string
}

export interface Received {
  message: string
  orders: Order[]
  /** Whether number and sum of the payments are as the file says. */
  isConsistent: boolean
}

/** Reads a file of credit transfers (pain.001) as a bank does. @throws Refusal */
export function readOrders(bytes: Uint8Array): Received {
  const root = 'CstmrCdtTrfInitn'
  const texts = new Map<string, Element>()
  const text = (path: string) => texts.get(`${root}/${path}`)?.text ?? ''
  const accountAt = (path: string) => text(`${path}/Id/IBAN`) || text(`${path}/Id/Othr/Id`)
  const orders: Order[] = []
  readXml([bytes], {
    document(namespace) {
      if (!/:pain\.001\.001\.\d\d$/.test(namespace)) throw new Error(`this is no pain.001 but "${namespace}"`)
    },
    open(path) {
      if (path === `${root}/PmtInf/CdtTrfTxInf`)
        for (const key of texts.keys()) if (key.startsWith(path)) texts.delete(key)
    },
    close(element) {
      texts.set(element.path, element)
      if (element.path !== `${root}/PmtInf/CdtTrfTxInf`) return
      const amount = texts.get(`${element.path}/Amt/InstdAmt`)
      const currency = amount?.attributes['Ccy'] ?? ''
      orders.push({
        group: text('PmtInf/PmtInfId'),
        debtor: accountAt('PmtInf/DbtrAcct'),
        id: text('PmtInf/CdtTrfTxInf/PmtId/EndToEndId'),
        account: accountAt('PmtInf/CdtTrfTxInf/CdtrAcct'),
        amount: scaleDecimal(amount?.text ?? '', currencyDecimals(currency)),
        currency,
      })
    },
  })
  // The sum adds up amounts of all currencies, as numbers: ISO 20022 wants it so.
  const sum = orders.reduce(
    (total, { amount, currency }) => total + amount * 10n ** BigInt(5 - currencyDecimals(currency)),
    0n,
  )
  const isConsistent =
    text('GrpHdr/NbOfTxs') === `${orders.length}` && scaleDecimal(text('GrpHdr/CtrlSum') || '0', 5) === sum
  return { message: text('GrpHdr/MsgId'), orders, isConsistent }
}
