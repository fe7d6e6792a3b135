/** The ready-made proposals of a rail. Amounts are base units. */

import type { railTreasuryAbi } from '@nexus/chain/abi/RailTreasury'
import type { Address, ContractFunctionArgs, Hex } from 'viem'
import type { Payment } from '../../treasury/payments.ts'

/** As `IQuadraticRound.RoundTerms`. */
export type RailRoundTerms = ContractFunctionArgs<typeof railTreasuryAbi, 'nonpayable', 'openRound'>[3]

/** What a rail can spend by its members' votes alone. */
export interface Budget {
  asset: Address
  /** In each period. */
  assets: bigint
  /** 0: there is one period, without an end. */
  periodSeconds: number
}

/** The members decide each of these alone, except `cede`, `spendAndCall`, `setBudget`, `setGuardian`, `joinIndex` and their first action in another rail. */
export type RailAction =
  | { kind: 'spend'; to: Address; assets: bigint }
  /** Up to 64 payments in the budget's token. `again` is the same as that of `proposeToRail`. */
  | { kind: 'spendTable'; payments: readonly Payment[]; again?: boolean | undefined }
  /** Lets the contract `to` take `assets` of the budget, and calls it. `function` is a signature. */
  | { kind: 'spendAndCall'; to: Address; assets: bigint; function: string; args: readonly unknown[] }
  | { kind: 'setBudget'; budget: Budget }
  /** In a rail of which this one is a member. Null recalls the envoy. */
  | { kind: 'nameEnvoy'; railId: bigint; envoy: Address | null }
  | { kind: 'voteInRail'; railId: bigint; proposalId: bigint; support: 'for' | 'against' | 'abstain' }
  /** `feedId` is that of an index over rails. Joining also lets the members leave by their votes alone. */
  | { kind: 'joinIndex' | 'leaveIndex'; feedId: Hex }
  | { kind: 'admit' | 'remove'; accounts: readonly Address[] }
  /**
   * Null leaves the rail without one, or names its own timelock if its governor is from before 0.5.0. It needs the NVM's consent,
   * unless a present guardian does not object.
   */
  | { kind: 'setGuardian'; guardian: Address | null }
  | { kind: 'setFee'; bps: number }
  | { kind: 'enable' | 'disable'; componentIds: readonly Hex[] }
  | { kind: 'endorse' | 'withdrawEndorsement'; poolId: Hex }
  /** Without a seller, the present one stays. */
  | { kind: 'subsidise'; coverId: Hex; assets: bigint; seller?: Address | undefined }
  | { kind: 'endSubsidy'; coverId: Hex }
  /** Deposits junior capital. */
  | { kind: 'fundPlan'; poolId: Hex; assets: bigint }
  /** Buys a reinsurance layer for the treasury. `assets` is its sum insured; the premium comes from the budget. */
  | { kind: 'cede'; coverId: Hex; assets: bigint }
  /** What returns goes to the treasury, so each season needs its own vote. */
  | { kind: 'joinFacility'; facility: Address; layer: 'junior' | 'senior'; assets: bigint }
  /** For a facility whose curator is the rail's timelock. */
  | { kind: 'nameNextFacility'; facility: Address; next: Address }
  | { kind: 'openRound'; terms: RailRoundTerms; assets: bigint }
  | { kind: 'fundRound'; round: Address; assets: bigint }
  | {
      kind: 'review'
      round: Address
      accept: readonly Address[]
      reject: readonly Address[]
      /** The application that was read, for each applicant. Left out, the newest ones are reviewed. */
      dossiers?: Readonly<Record<Address, Hex>>
    }
  | { kind: 'release'; round: Address; projectId: number }
  /** The next milestone of each. */
  | { kind: 'releaseMany'; round: Address; projectIds: readonly number[] }

export type ActionOf<Kind extends RailAction['kind']> = RailAction & { kind: Kind }
