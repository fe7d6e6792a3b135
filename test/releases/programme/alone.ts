/** Two users who adopt one system each, by its how-to, and stop in the middle. */
import { type Reports, readReports } from './facts.ts'
import type { User } from './user.ts'

/** A network of one round. Its two projects have five gifts, and donations are still open. */
export async function collectGifts(user: User): Promise<Reports> {
  await user.follow('how-to/rounds', 'Start a network')
  await user.followEdited('how-to/rounds', 'Open the round', text => text.replace('```json', '```json terms.json'))
  await user.follow('how-to/rounds', 'Accept projects', 'Take donations')
  return readReports(user, ['round show terms.json', 'round report terms.json'])
}

/** A network of one feed on the user's own API. One period is recorded, and the next two are signed and can still be disputed. */
export async function signPeriods(user: User): Promise<Reports> {
  await user.follow('how-to/oracle', 'Start a network', 'Add the feed')
  await user.type(`FEED=${JSON.parse(user.read('network.lock.json')).feeds.parcels.contract}`)
  return readReports(user, ['feed show --address $FEED', 'operator list'])
}
