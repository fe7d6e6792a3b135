/** Texts of receipts for payments to phones and bank accounts. The other languages have the same keys. */
export const en = {
  'receipt.title': 'A payment to your phone or bank account',
  'receipt.enter': 'Write the code of your payment. It is in the message that you got.',
  'receipt.code': 'Code',
  'receipt.unknown': 'There is no payment with this code. Compare it with your message, letter by letter.',
  'receipt.none': 'This page does not show payments to phones and bank accounts.',
  'receipt.open': 'is kept for you, and will be sent by {day}.',
  'receipt.open.late': 'is kept for you. It was not sent in time.',
  'receipt.open.late.next': 'The money is still yours. The programme has to order the payment again.',
  'receipt.sent': 'is on its way to you since {day}.',
  'receipt.sent.next': 'It may take some days. You need not do anything.',
  'receipt.sent.late': 'is late: nobody has confirmed it since {day}.',
  'receipt.sent.late.next': 'Look whether it arrived in your account. If it did not, say so here.',
  'receipt.paid': 'arrived. This was confirmed on {day}.',
  'receipt.returned': 'did not reach you. It is still owed to you.',
  'receipt.returned.next':
    'Ask the programme whether it has the right number of your phone or account. Then the money is sent again.',
  'receipt.replaced': 'did not reach you, and was ordered again.',
  'receipt.replaced.next': 'See the new payment',
  'receipt.why': 'Why you get it',
  'receipt.why.more': 'How this was measured and checked',
  'receipt.why.unknown': 'The page finds no cover that paid this money. Ask the programme.',
  'receipt.from': 'From',
  'receipt.by': 'Sent by',
  'receipt.for': 'Paid with',
  'receipt.rate': 'Exchange rate',
  'receipt.rate.value': '1 {symbol} = {rate} {currency}',
  'receipt.steps': 'What happened',
  'receipt.share': 'Share as a picture',
  'receipt.as-of': 'As of {time}. A picture proves nothing: check it at this address.',
  'receipt.step.opened': 'The programme ordered the payment and set the money aside',
  'receipt.step.sent': 'The provider took the order, to pay you',
  'receipt.step.reported': 'The provider says that it paid. Others check this',
  'receipt.step.paid': 'It was confirmed that the money arrived',
  'receipt.step.returned': 'The money came back. It is owed to you again',
  'receipt.step.silent': 'The provider did not answer in time, and had to pay for that',
  'receipt.private':
    'Everybody can see that this payment was made, but not to whom. Who has your code knows that it is yours: show it only to people whom you trust.',
} as const

/** A language has every text, or it does not compile. */
export type ReceiptMessages = Record<keyof typeof en, string>
