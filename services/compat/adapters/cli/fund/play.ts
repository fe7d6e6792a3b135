import { answer as answerCommand, challenge as challengeCommand } from '../../../../cli/src/legacy/fund/play.ts'
import type { TransactOptions } from '../../../../cli/src/shared/transact.ts'
import { invoke } from '../invoke.ts'

export const challenge = (post: string, options: TransactOptions & { once?: true }): Promise<void> =>
  invoke(challengeCommand, [post], options)

export const answer = (challenge: string, options: TransactOptions): Promise<void> =>
  invoke(answerCommand, [challenge], options)
