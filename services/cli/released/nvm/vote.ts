import { planRelay, readBallots } from '../../src/nvm/relay.ts'
import { byAnyone } from '../../src/nvm/settings.ts'
import { transact, type WriteOptions } from '../../src/shared/transact.ts'

export { type VoteOptions, vote } from '../../src/nvm/vote.ts'

export async function relay(files: string[], options: WriteOptions): Promise<void> {
  const ballots = await readBallots(files)
  await transact(options, deps => planRelay(deps, ballots), byAnyone)
}
