import { planPlainStep } from '../../../../cli/src/round/chain.ts'
import { refund as refundCommand } from '../../../../cli/src/round/donations.ts'
import {
  cancel as cancelCommand,
  endHold as endHoldCommand,
  hold as holdCommand,
  open as openCommand,
} from '../../../../cli/src/round/factory.ts'
import { register as registerCommand, strike as strikeCommand } from '../../../../cli/src/round/identity.ts'
import {
  fund as fundCommand,
  leftover as leftoverCommand,
  refundPool as refundPoolCommand,
} from '../../../../cli/src/round/matching.ts'
import { owed as owedCommand } from '../../../../cli/src/round/payouts.ts'
import {
  accept,
  apply as applyCommand,
  type DossierOptions,
  planDecision,
  planRecipientStep,
  proposeRecipient as proposeRecipientCommand,
  reject,
} from '../../../../cli/src/round/projects.ts'
import type { ReasonOptions } from '../../../../cli/src/shared/reason.ts'
import { parseAddress } from '../../../../cli/src/shared/suite.ts'
import type { TransactOptions } from '../../../../cli/src/shared/transact.ts'
import { transact } from '../../../../cli/src/shared/transact.ts'
import { invoke } from '../invoke.ts'

export type { DossierOptions }

export const open = (file: string, options: TransactOptions): Promise<void> => invoke(openCommand, [file], options)

export const cancel = (round: string, options: TransactOptions & ReasonOptions): Promise<void> =>
  invoke(cancelCommand, [round], options)

export const hold = (
  round: string,
  project: string,
  options: TransactOptions & ReasonOptions & { until: string },
): Promise<void> => invoke(holdCommand, [round, project], options)

export const endHold = (round: string, project: string, options: TransactOptions & ReasonOptions): Promise<void> =>
  invoke(endHoldCommand, [round, project], options)

export const apply = (round: string, options: TransactOptions & DossierOptions & { uri: string }): Promise<void> =>
  invoke(applyCommand, [round], options)

export const proposeRecipient = (
  round: string,
  project: string,
  account: string,
  options: TransactOptions & ReasonOptions,
): Promise<void> => invoke(proposeRecipientCommand, [round, project, account], options)

export const fund = (round: string, amount: string, options: TransactOptions): Promise<void> =>
  invoke(fundCommand, [round, amount], options)

export const refundPool = (round: string, funder: string, options: TransactOptions): Promise<void> =>
  invoke(refundPoolCommand, [round, funder], options)

export const sendLeftover = (round: string, options: TransactOptions): Promise<void> =>
  invoke(leftoverCommand, [round], options)

export const strike = (round: string, account: string, options: TransactOptions): Promise<void> =>
  invoke(strikeCommand, [round, account], options)

export const register = (
  round: string,
  options: TransactOptions & { attestation: string; account?: string },
): Promise<void> => invoke(registerCommand, [round], options)

export const refund = (
  round: string,
  project: string,
  contributor: string,
  options: TransactOptions & { token?: string },
): Promise<void> => invoke(refundCommand, [round, project, contributor], options)

export const collectOwed = (
  round: string,
  from: string,
  options: TransactOptions & { token?: string; to?: string },
): Promise<void> => invoke(owedCommand, [round, from], options)

export const review =
  (accepted: boolean) =>
  (round: string, applicant: string, options: TransactOptions & DossierOptions & ReasonOptions): Promise<void> =>
    invoke(accepted ? accept : reject, [round, applicant], options)

export const onProject =
  (functionName: 'disqualify' | 'release', title: string) =>
  (round: string, project: string, options: TransactOptions & ReasonOptions & { evidence?: string }): Promise<void> =>
    transact(options, deps =>
      planDecision(functionName, title)({ ...options, round: parseAddress(round), project }, deps),
    )

export const asRecipient =
  (functionName: 'leaveRound' | 'endRecipientProposal' | 'acceptRecipient', title: string) =>
  (round: string, project: string, options: TransactOptions): Promise<void> =>
    transact(options, deps => planRecipientStep(functionName, title)({ round: parseAddress(round), project }, deps))

export const simply =
  (functionName: 'voidBallots' | 'adoptResult' | 'lapse', title: string) =>
  (round: string, options: TransactOptions): Promise<void> =>
    transact(options, deps => planPlainStep(functionName, title)({ round: parseAddress(round) }, deps))
