import { lineOf as findLine } from '@nexus/funding/chain/line'
import { collect as collectCommand, forfeit as forfeitCommand } from '../../../../cli/src/round/payouts.ts'
import type { RoundView } from '../../../../cli/src/round/text.ts'
import type { ReasonOptions } from '../../../../cli/src/shared/reason.ts'
import type { TransactOptions } from '../../../../cli/src/shared/transact.ts'
import { invoke } from '../invoke.ts'

export const collect = (round: string, project: string, options: TransactOptions & { to?: string }): Promise<void> =>
  invoke(collectCommand, [round, project], options)

export const forfeit = (round: string, project: string, options: TransactOptions & ReasonOptions): Promise<void> =>
  invoke(forfeitCommand, [round, project], options)

export const lineOf = ({ round }: RoundView, projectId: number) => findLine(round, projectId)
