import {
  answerer as answererCommand,
  type PostStep,
  planPostStep,
  post as postCommand,
  posts as postsCommand,
} from '../../../../cli/src/legacy/fund/post-steps.ts'
import type { LookOptions } from '../../../../cli/src/shared/look.ts'
import type { TransactOptions } from '../../../../cli/src/shared/transact.ts'
import { transact } from '../../../../cli/src/shared/transact.ts'
import { invoke } from '../invoke.ts'

export const post = (round: string, options: TransactOptions & { uri?: string }): Promise<void> =>
  invoke(postCommand, [round], options)

export const answerer = (account: string, options: TransactOptions & { remove?: true }): Promise<void> =>
  invoke(answererCommand, [account], options)

export const posts = (round: string | undefined, options: LookOptions): Promise<void> =>
  invoke(postsCommand, [round], options)

export const simply =
  ({ name, title }: { name: PostStep; title: string }) =>
  (text: string, options: TransactOptions): Promise<void> =>
    transact(options, ({ network }) => planPostStep(network, name, title, text))
