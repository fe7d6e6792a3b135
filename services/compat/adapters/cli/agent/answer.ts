import { planAnswer } from '../../../../cli/src/agent/answer.ts'
import type { WriteOptions } from '../../../../cli/src/shared/transact.ts'
import { act } from './shared.ts'

export const answer = (file: string, id: string, isYes: boolean, options: WriteOptions): Promise<void> =>
  act(options, deps => planAnswer(deps, file, id, isYes))
