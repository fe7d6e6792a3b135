/** A run as both officers sign it. IPayoutRuns.sol describes the fields. */
import { type Address, encodeAbiParameters, type Hex, hashTypedData, keccak256 } from 'viem'
import type { Line } from './formats.ts'
import type { Payer } from './groups.ts'
import type { ListRoot } from './list.ts'
import { type Order, recipientIdOf } from './order.ts'

export interface RunTerms extends Payer {
  provider: Address
  currency: Hex
  rail: Hex
  /** unix seconds */
  sendBy: number
  /** Whole days after `sendBy`. */
  answerBy: number
}

export interface Run extends RunTerms {
  assets: bigint
  amount: bigint
  count: number
  lines: Hex
  sources: Hex
}

/** From which the shares of an origin's members are computed. The cover's fields are 0 unless it is a cover group. */
export interface Basis {
  receivedAssets: bigint
  coverId: bigint
  coverAssets: bigint
}

export interface Source extends Basis {
  id: Hex
  previous: Hex
  assets: bigint
}

export interface FundedRun {
  run: Run
  sources: readonly Source[]
}

export interface Verdict {
  paidAssets: bigint
  returnedAssets: bigint
  deniedAssets: bigint
  states: Hex
}

export const runTypes = {
  Run: [
    { name: 'initiator', type: 'address' },
    { name: 'approver', type: 'address' },
    { name: 'provider', type: 'address' },
    { name: 'asset', type: 'address' },
    { name: 'assets', type: 'uint128' },
    { name: 'amount', type: 'uint128' },
    { name: 'currency', type: 'bytes3' },
    { name: 'rail', type: 'bytes32' },
    { name: 'count', type: 'uint32' },
    { name: 'lines', type: 'bytes32' },
    { name: 'sources', type: 'bytes32' },
    { name: 'sendBy', type: 'uint40' },
    { name: 'answerBy', type: 'uint40' },
  ],
} as const

const sourceFields = [
  { name: 'id', type: 'bytes32' },
  { name: 'previous', type: 'bytes32' },
  { name: 'assets', type: 'uint128' },
  { name: 'receivedAssets', type: 'uint128' },
  { name: 'coverId', type: 'uint256' },
  { name: 'coverAssets', type: 'uint128' },
] as const

export const RUN_DOMAIN = { name: 'Nexus Payout Runs', version: '1' } as const

export const runTypedData = (chainId: number, verifyingContract: Address, message: Run) =>
  ({
    domain: { ...RUN_DOMAIN, chainId, verifyingContract },
    types: runTypes,
    primaryType: 'Run',
    message,
  }) as const

export const runIdOf = (chainId: number, contract: Address, run: Run): Hex =>
  hashTypedData(runTypedData(chainId, contract, run))

export const hashSources = (sources: readonly Source[]): Hex =>
  keccak256(encodeAbiParameters([{ type: 'tuple[]', components: sourceFields }], [sources]))

export const linesRootOf = ({ lines, assets, count }: Run): ListRoot => ({ hash: lines, total: assets, count })

export const deadlinesOf = ({ sendBy, answerBy }: RunTerms, { reference, repeat }: Line) => ({
  sendBy: sendBy - repeat,
  answerBy: answerBy - repeat - reference,
})

/** A line as a single order. Its ID is `orderIdOf(chainId, payoutRuns, order)`. */
export function toOrder(run: RunTerms, line: Line): Order {
  const { sendBy, answerBy } = deadlinesOf(run, line)
  return {
    recipientId: recipientIdOf({ initiator: run.initiator, approver: run.approver, id: line.member }),
    asset: run.asset,
    assets: line.assets,
    amount: line.amount,
    currency: run.currency,
    rail: run.rail,
    provider: run.provider,
    payee: line.payee,
    sendBy,
    answerBy,
    replaces: line.replaces,
  }
}
