import type { Hex } from '@nexus/kit/canonical'

/** The document that `nexus up --once --json` prints. Amounts and values are decimal strings of base units. */
export interface Outcome {
  ok: boolean
  chainId: number
  aeps: AepOutcome[]
  /** The pool that sold the first cover. Each season has its own. */
  poolId: Hex
  policies: PolicyOutcome[]
  /** Covers of a list of households. */
  households: HouseholdsOutcome
  reconstructions: { payoutTx: Hex; ok: boolean; steps: { step: string; ok: boolean }[] }[]
  faults: Fault[]
  conservation: Conservation
  timings: { readingToAnchoredMs: number; readingToPaidMs: number; challengeSecondsSkipped: number; totalMs: number }
  governance: GovernanceOutcome
  lie: LieOutcome
  commons: CommonsOutcome
  flood: FloodOutcome
  payments: PaymentsOutcome
}

/** The document that `nexus up --story tour --json` prints. */
export interface TourOutcome extends Pick<Outcome, 'ok' | 'chainId' | 'aeps' | 'policies' | 'reconstructions' | 'lie'> {
  story: 'tour'
  governance: Pick<GovernanceOutcome, 'decision'> & {
    rail: Pick<GovernanceOutcome['rail'], 'governor' | 'timelock' | 'executed'>
  }
  commons: Pick<CommonsOutcome, 'round'>
  timings: Pick<Outcome['timings'], 'totalMs'>
}

/** Who rules in the end, and what was done with it once. */
export interface GovernanceOutcome {
  safe: Hex
  nvm: Hex
  powers: { restrictedFunctions: number; heldByDeployer: number }
  /** The number of conditions that no decision may break. */
  constitution: { conditions: number }
  decision: { id: Hex; yes: number; dissents: number; delaySeconds: number }
  emergency: { id: Hex; pausedSeconds: number; renewal: 'refused' }
  rail: {
    governor: Hex
    timelock: Hex
    proposalId: string
    citedAep: Hex
    /** The error with which it could not be queued. */
    whileDisputed: string
    ended: 'canceled'
    /** The proposal that passed; earlier releases have none. The fields above are about the one that was cancelled. */
    executed?: ExecutedProposal
  }
}

/** A proposal of a rail that paid from its treasury. */
export interface ExecutedProposal {
  proposalId: string
  description: string
  membersFor: number
  membersAgainst: number
  paidAssets: string
  recipient: Hex
  tx: Hex
}

/** A quorum of operators signed a false value. */
export interface LieOutcome {
  falseAep: Hex
  trueAep: Hex
  policyId: string
  /** To the household, on the true evidence. */
  paidAssets: string
  slashedBonds: number
  bondAssets: string
  /** To the household, for accusing them. */
  rewardAssets: string
}

/** A cover on river gauges of several owners, and the warning before the flood. */
export interface FloodOutcome {
  policyId: string
  aepId: Hex
  /** In metres, as most gauges measured it. */
  level: string
  paidAssets: string
  /** Sites of all gauges, and of those that disagreed with the others at the highest level. */
  sites: Hex[]
  leftOut: Hex[]
  /** Names of the gauges that sounded the siren. */
  highGauges: readonly string[]
  /** Only of earlier releases, where the siren waited for evidence. */
  warningAep?: Hex
  /** When the siren sounded, and when the water was as high as the cover needs. */
  sirenAt: string
  floodAt: string
}

/** The projects that people funded together, and how somebody who was wronged was heard. */
export interface CommonsOutcome {
  round: {
    round: Hex
    variant: string
    budget: string
    capBps: number
    /** As the contract matched them, and as they were computed again from what was given. */
    projects: { project: string; donors?: number; contributed: string; sqrtSum: string; matched: string }[]
    /** Went back to the sponsor, who gave it to the commons. */
    leftover: string
    /** The errors with which who should not count was refused. */
    refused: { secondWallet: string; belowThreshold: string }
  }
  grievance: {
    caseId: string
    policyId: string
    arbiters: Hex[]
    ruling: string
    claimedAssets: string
    /** From the underwriter's bond, and the rest from the commons. */
    paidAssets: string
    openSeconds: number
    /** A case that was won and is not final yet: for whoever follows docs/how-to/complaint.md. */
    practice: { caseId: string; policyId: string; complainant: Hex }
  }
}

/** Payments that arrived on phones and in bank accounts. */
export interface PaymentsOutcome {
  people: number
  /** Orders that were confirmed, and that came back. */
  paid: number
  returned: number
  /** Payments from the account of the bank's customer, by its statements. */
  bankTransfers: number
  /** Was paid on its phone, in unix seconds by the clock of the chain. `receipt`: the code with which the web pages show why. */
  household: { money: string; receipt: string; paidAt: number }
}

export interface AepOutcome {
  aepId: Hex
  feed: Hex
  /** For people. */
  name: string
  model: string
  /** Scaled by `decimals`. */
  value: string
  decimals: number
  from: string
  to: string
  provisional: boolean
  eql: number
  signers: Hex[]
  anchorTx: Hex
  gasUsed: number
}

export interface PolicyOutcome {
  policyId: string
  name: string
  feed: Hex
  aepId: Hex
  asset: Hex
  assetDecimals: number
  holder: Hex
  coverAssets: string
  premiumAssets: string
  from: string
  to: string
  status: 'paid' | 'zero' | 'lapsed'
  payoutWad: string
  paidAssets: string
  /** Paid the holder; or settled the cover, if it pays nothing. */
  settleTx: Hex
}

export interface HouseholdsOutcome {
  policyId: string
  /** Collects the payout for the list. */
  holder: Hex
  paidAssets: string
  payoutTx: Hex
  /** The payout of each household. */
  households: { account: Hex; paidAssets: string }[]
}

export interface Fault {
  operator: Hex | 'observatory'
  kind: 'forged-value' | 'forged-source' | 'killed'
  outcome: 'refused' | 'taken-over' | 'waited'
  detail: string
}

/** `in` (deposits and premiums) is the sum of the rest, to the unit. */
export interface Conservation {
  in: string
  paid: string
  redeemed: string
  unearned: string
  locked: string
  free: string
}

export function conserves({ in: received, ...rest }: Conservation): boolean {
  return BigInt(received) === Object.values(rest).reduce((sum, part) => sum + BigInt(part), 0n)
}
