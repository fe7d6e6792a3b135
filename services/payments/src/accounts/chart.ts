/** The chart of accounts. All are kept in the wallet's currency. */
export const ACCOUNTS = {
  wallet: ['Assets', 'Mobile money wallet'],
  /** The book posts each transfer here, and the provider's statement takes it out again. What stays is the reconciliation. */
  clearing: ['Assets', 'Wallet clearing'],
  /** What the books of other generations account for. Over all books, this and `wallet` add up to the wallet once. */
  shared: ['Assets', 'Wallet of other books'],
  bank: ['Assets', 'Bank clearing'],
  tokens: ['Assets', 'Token clearing'],
  unvalued: ['Assets', 'Tokens without a rate'],
  cooperatives: ['Assets', 'Due from cooperatives'],
  pools: ['Assets', 'Due from pools'],
  receivable: ['Assets', 'Other receivables'],
  held: ['Liabilities', 'Premiums held'],
  owed: ['Liabilities', 'Owed to farmers'],
  opening: ['Equity', 'Opening balance'],
  premiums: ['Income', 'Premiums'],
  subsidies: ['Income', 'Premium subsidies'],
  recoveries: ['Income', 'Recoveries from pools'],
  exchange: ['Income', 'Exchange gain or loss'],
  income: ['Income', 'Other income'],
  ceded: ['Expenses', 'Premiums paid to pools'],
  claims: ['Expenses', 'Claims'],
  returns: ['Expenses', 'Return premiums'],
  lists: ['Expenses', 'Other payments'],
  fees: ['Expenses', 'Provider fees'],
  losses: ['Expenses', 'Write-offs'],
} as const
export type Account = keyof typeof ACCOUNTS

export const accountName = (account: Account): string => ACCOUNTS[account][1]

/** Where an officer can book a difference. Not against what a farmer is owed: her tokens would still be paid out. */
export const BOOKABLE = ['fees', 'losses', 'receivable', 'income', 'bank', 'lists', 'held'] as const
export type Bookable = (typeof BOOKABLE)[number]

export const ENTRY_KINDS = {
  opening: 'Opening balance of the wallet',
  deposit: 'Premiums collected',
  premium: 'Premiums written',
  subsidy: 'Subsidies paid to pools by sponsors',
  purchase: 'Covers bought with tokens',
  refund: 'Premiums refunded',
  remittance: 'Paid by cooperatives',
  claim: 'Claims due',
  recovery: 'Claims due from pools',
  payout: 'Payouts',
  reversal: 'Payments that came back',
  settlement: 'Tokens for payouts',
  rate: 'Gain or loss on the rate',
  list: 'Payments from lists',
  fee: 'Fees',
  'top-up': 'Top-ups',
  withdrawal: 'Withdrawals',
  shared: 'Movements of other books',
  statement: 'Cleared by the statement',
  difference: 'Differences booked',
} as const
export type EntryKind = keyof typeof ENTRY_KINDS
