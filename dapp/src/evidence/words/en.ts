/** Texts of the page of a measurement. The other languages have the same keys. */
export const en = {
  'state.open': 'Anybody can dispute this until {time}. Then it is final.',
  'state.disputed': 'Somebody disputes this. Payouts wait until {time}, unless operators’ bonds cover them.',
  'state.final': 'Final since {time}: nobody can change it any more.',
  'state.upheld': 'It was disputed, and confirmed. Final since {time}.',
  'state.void': 'This is void: it was disputed and found wrong. Nothing is ever paid on it.',
  provisional: 'The source can still correct its data.',

  'fact.method': 'Method',
  'fact.uncertainty': 'Uncertainty',
  'fact.no-uncertainty': 'none stated',
  'fact.quality': 'Quality',
  'eql.0': 'level 0 of 4: nobody knows where the data are from',
  'eql.1': 'level 1 of 4: the origin of the data is known',
  'eql.2': 'level 2 of 4: a validated method, with its uncertainty',
  'eql.3': 'level 3 of 4: several operators computed it from their own data',
  'eql.4': 'level 4 of 4: also from several sources and signed devices',

  'check.title': 'Check it yourself',
  'check.intro': 'Your browser checks this now. It does not need to trust this website or an operator.',
  'compute.title': 'The result',
  'compute.same': 'Your browser ran the method on the data. It also gets {value}.',
  'compute.differs': 'Your browser ran the method on the data. It gets {value}, not {signed}.',
  'compute.no-data': 'Without the data there is nothing to compute.',
  'compute.other-code': 'This page does not have the version of the method that was used. This command has it:',
  'compute.series': 'What the method gives over the period: from {least} to {most}.',
  'compute.left-out':
    'Stations whose readings did not count on some days, because they disagreed with the others or contradicted themselves:',
  'signed.title': 'Who signed it',
  'signed.text': '{signed} of {operators} operators.',
  'signed.each': 'Each got the data itself, and computed the same result.',
  'signed.operators': 'All operators, and how they did so far',

  'changes.title': 'Disputes and corrections',
  'changes.none': 'Nobody disputed this, and there is no other result for the same period.',
  'dispute.disputed': 'Somebody disputed it',
  'dispute.extended': 'There is more time to decide',
  'dispute.upheld': 'It was confirmed',
  'dispute.voided': 'It was found wrong',
  'object.title': 'Dispute this measurement',
  'object.text':
    'Payouts wait until those who decide have answered, or until their time is over, unless operators’ bonds cover them.',
  'object.cost':
    'You pay a bond of {amount}. You get it back if the measurement is found wrong. Otherwise you lose it.',
  'object.reason': 'Why is it wrong?',
  'object.no-reason': 'Write why it is wrong.',
  'object.done':
    'You disputed it. Send your reason to those who decide, word for word: the chain has only its fingerprint.',
  'object.copy': 'Copy the reason',
  'revision.newer': 'There is a newer result for the same period: {value}',
  'revision.older': 'This result replaces an older one: {value}',
} as const

/** A language has every text, or it does not compile. */
export type EvidenceMessages = Record<keyof typeof en, string>
