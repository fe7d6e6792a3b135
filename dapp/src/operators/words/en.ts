/** Texts of the page of operators. The other languages have the same keys. */
export const en = {
  'operators.title': 'Operators',
  'operators.intro':
    'These institutions measure: each gets the data itself, computes the result and signs it. A result counts only if enough of them sign the same. Everything here is read from the chain. It is no score.',
  'operators.none': 'There are no operators yet.',
  'operators.now': 'The committee now',
  'operators.next': 'The next committee',
  'operators.former': 'Operators of earlier committees',
  'operators.quorum': '{quorum} of {operators} must sign. In office since {time}.',
  'operators.from': '{quorum} of {operators} must sign. It takes over on {time}.',
  'operators.served': 'In office',
  'operators.served-days': '{days} days since {day}',
  'operators.bond': 'Bond',
  'operators.bond.posted': '{amount}',
  'operators.bond.slashed': 'lost',
  'operators.bond.returned': 'returned',
  'operators.bond.none': 'not paid',
  'operators.no-bonds': 'Operators of this chain pay no bonds.',
  'operators.record': 'Signed {signed} of {all}. Found wrong: {wrong}',
  'operators.signed': 'Signed',
  'operators.missed': 'Not signed, but others did',
  'operators.taken-over': 'Of those, it was their turn to send',
  'operators.disputed': 'Signed and disputed',
  'operators.voided': 'Signed and found wrong',
  'operators.slashed': 'Bonds lost',
  'refusals.title': 'What they refused to sign',
  'refusals.text': 'Their own data gave another result. The operators publish this themselves.',
  'refusals.none': 'The operators that this page can reach have refused nothing.',
  'refusals.by': 'for {period}, refused by {operators}',
} as const

/** A language has every text, or it does not compile. */
export type OperatorMessages = Record<keyof typeof en, string>
