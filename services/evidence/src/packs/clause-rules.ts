/** The parameters and functions that a clause can name, as standards/clauses.md lists them. */

/** Each parameter of a cover, with the function that applies it. */
export const coverParameters = {
  'offer.from': 'CoverPools.settle',
  'offer.to': 'CoverPools.settle',
  'offer.waitingSeconds': 'CoverPools.buy',
  'offer.premiumPpm': 'CoverPools.buy',
  'offer.subsidyBps': 'CoverPools.buy',
  'offer.cancelFeeBps': 'CoverPools.cancel',
  'pool.paysDuringDispute': 'CoverPools.settle',
  'product.feedId': 'CoverProducts.outcomeOf',
  'product.formulaId': 'CoverProducts.outcomeOf',
  'product.minEql': 'CoverProducts.outcomeOf',
  'product.reportSeconds': 'CoverProducts.outcomeOf',
} as const
export type CoverParameter = keyof typeof coverParameters

export const railParameters = {
  'rail.votingPeriodSeconds': 'RailGovernor.castVote',
  'rail.quorumPercent': 'RailGovernor.state',
  'rail.timelockDelaySeconds': 'RailTimelock.executeBatch',
  'rail.guardian': 'RailGovernor.cancel',
  'rail.budget': 'RailTreasury.spend',
  'rail.premiumFeeBps': 'RailBook.endorse',
  'rail.minLevel': 'RailBook.enablePack',
} as const
export type RailParameter = keyof typeof railParameters

export const ruleFunctions = {
  cover: [...Object.values(coverParameters), 'CoverPools.collect', 'EvidenceRegistry.dispute'],
  charter: [
    ...Object.values(railParameters),
    'RailBook.consent',
    'RailBook.setCharter',
    'RailMembership.admit',
    'RailMembership.remove',
    'RailMembership.resign',
  ],
} as const
export type Scope = keyof typeof ruleFunctions

export interface Rule {
  scope: Scope
  /** Such as `CoverPools.buy`. */
  function: string
  /** Null if the function enforces the clause by itself. */
  parameter: string | null
}

const toEntry = (scope: Scope, name: string, parameter: string | null = null): [string, Rule] => [
  parameter ?? name,
  { scope, function: name, parameter },
]

const rules = new Map([
  ...Object.entries(coverParameters).map(([parameter, name]) => toEntry('cover', name, parameter)),
  ...Object.entries(railParameters).map(([parameter, name]) => toEntry('charter', name, parameter)),
  ...ruleFunctions.cover.map(name => toEntry('cover', name)),
  ...ruleFunctions.charter.map(name => toEntry('charter', name)),
])

/** Splits `model.days` or `source.unit`. Null for any other name. */
export function parseFeedSetting(name: string): { of: 'model' | 'source'; key: string } | null {
  const [, of, key] = /^(model|source)\.([A-Za-z]\w{0,39})$/.exec(name) ?? []
  return key && (of === 'model' || of === 'source') ? { of, key } : null
}

/** A feed's ID is the hash of its settings, so the function that checks the ID enforces each of them. */
export const findRule = (name: string): Rule | undefined =>
  parseFeedSetting(name)
    ? { scope: 'cover', function: coverParameters['product.feedId'], parameter: name }
    : rules.get(name)
