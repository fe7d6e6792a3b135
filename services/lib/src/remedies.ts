/** The SDK's words for each remedy. */
import { Refusal } from '@nexus/kit/refusal'
import {
  type Advice,
  adviceText,
  type ChainRemedies,
  type Input,
  type Offers,
  offerInputs,
  type Remedies,
  type SharedInput,
  type Step,
  type Subject,
  type TableRemedies,
} from '@nexus/kit/remedies'

/** The function that reads each subject, if the SDK has one. */
const READ_BY: Record<Subject, string | null> = {
  award: null,
  charters: null,
  commons: null,
  decisions: 'getDecisions',
  dispute: 'getDisputes',
  donor: 'getDonor',
  facilities: 'getFacilities',
  holders: null,
  pool: 'getPool',
  pools: 'getPools',
  posts: 'getRound',
  proposal: 'getRailProposal',
  rail: 'getRail',
  round: 'getRound',
  seats: 'getSeats',
}

const STEPS: Record<Step, string | null> = {
  acceptPool: 'ask the seller to call `acceptPool`',
  accuseOperators: null,
  announceBreakGlass: null,
  askForHearing: 'ask for a hearing instead',
  collect: 'call `collect`',
  depositForProvider: 'deposit more for this provider first',
  giveStandingOrder: 'give one with `setStandingOrder`',
  lapseRound: 'let the round lapse',
  listPool: null,
  nameAnswerer: null,
  numberAwards: 'give each its own number',
  objectToProposal: null,
  openDecision: 'open it again with `proposeDecision`',
  openRail: 'get its calls with `prepareOpenRail`',
  prepareLongerTerm: null,
  priceAgain: 'price the cover again on the data of its source, since a price holds only for the data that were priced',
  registerDonor: 'call `registerDonor` first',
  setActivationDays: null,
  signForContract: 'sign on its behalf',
  simulateBalances: 'commit to the balances only',
  simulateCalls: null,
  voteWithDeadline: 'the seat must vote again with `deadlineAt`',
  withdrawVote: 'withdraw it, then vote again with `deadlineAt`',
}

const PARAMETERS: Record<SharedInput, string> & Partial<Record<Input, string>> = {
  again: 'again',
  description: 'description',
  from: 'from',
  login: 'loginFiles',
  maxLeavers: 'maxLeavers',
  minEql: 'minEql',
  operator: 'operator',
  product: 'product',
  rail: 'rail',
  seat: 'seatId',
  seller: 'seller',
  stepDays: 'stepDays',
  unit: 'unit',
  values: 'values',
  variable: 'variable',
  waitingDays: 'waitingDays',
  withoutFallback: 'withoutFallback',
  year: 'year',
}

const CHAIN: Offers<ChainRemedies> = {
  earlierAccounts: () => 'name her former account in `earlierAccounts`, or in the column "earlier accounts" of a table',
  acceptRisk: field => `to go on anyway, pass \`${field}: true\``,
  look: asked => asked && READ_BY[asked.subject] && `call \`${READ_BY[asked.subject]}\` to see ${asked.what}`,
  step: step => STEPS[step],
  input: offerInputs(input => (PARAMETERS[input] ? `\`${PARAMETERS[input]}\`` : null)),
  bySafe: null,
  override: name => `to go ahead anyway, pass \`${name}: true\``,
  asCalls: () => 'give it the calls of the action’s `prepare…` function',
  until: how =>
    ({ give: 'pass `deadlineAt`', later: 'pass a later `deadlineAt`', none: 'vote without `deadlineAt`' })[how],
  layer: layer => `pass \`layer: '${layer}'\``,
  fundBudget: () => 'add money to this budget first',
}

const TABLES: Offers<TableRemedies> = {
  sheet: () => 'name the sheet in `sheet`',
  encoding: () => 'pass `encoding`',
  ignoreColumn: columns => `pass \`ignoreColumn: ${JSON.stringify(columns)}\``,
  includeRows: rows => `pass \`includeRows: ${JSON.stringify([rows])}\``,
  reading: ({ answers }) =>
    `pass ${Object.entries(answers)
      .map(([name, value]) => `\`${name}: ${JSON.stringify(value)}\``)
      .join(' and ')}`,
}

/** @param more the offers of a job that few programs load, such as payments */
export const sdkText = (advice: Advice, more?: Partial<Offers<Remedies>>): string =>
  adviceText({ ...CHAIN, ...TABLES, ...more }, advice)

/** Throws an error again. A refusal keeps its `remedies`, and its message then names them as the SDK's parameters. */
export function throwForSdk(error: unknown, more?: Partial<Offers<Remedies>>): never {
  if (error instanceof Refusal && error.remedies.length > 0) error.message = sdkText(error, more)
  throw error
}
