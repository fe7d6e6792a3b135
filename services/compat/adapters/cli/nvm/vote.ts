import { planRelay, readBallots } from '../../../../cli/src/nvm/relay.ts'
import { byAnyone } from '../../../../cli/src/nvm/settings.ts'
import { transact, type WriteOptions } from '../../../../cli/src/shared/transact.ts'

export { type VoteOptions, vote } from '../../../../cli/src/nvm/vote.ts'

export async function relay(files: string[], options: WriteOptions): Promise<void> {
  const ballots = await readBallots(files)
  await transact(options, deps => planRelay(deps, ballots), byAnyone)
}
