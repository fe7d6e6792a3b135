/** Two users who adopt one system each, by its how-to, and stop in the middle. */
import { type Reports, readReports } from './facts.ts'
import type { User } from './user.ts'

/** A network of one COCM round. Its three projects have eight gifts. The teller has posted the match, and the guard can still void it. */
export async function postMatch(user: User): Promise<Reports> {
  await user.follow('how-to/rounds', 'Start a network')
  await user.followEdited('how-to/rounds', 'Open the round', text =>
    text
      .replace('```json', '```json terms.json')
      .replace('"variant": "linear"', '"variant": "cocm", "teller": "$CLERK", "guard": "$ANA"'),
  )
  await user.follow('how-to/rounds', 'Accept projects')
  // With the page's two projects, the cluster match would equal the plain one.
  await user.type('echo "Two pumps" > pumps.md')
  await user.type('as PUMPS; nexus round apply terms.json --dossier pumps.md --yes')
  await user.type(
    'as MAYOR; nexus round accept terms.json $PUMPS --dossier pumps.md --reason "They drain the fields" --yes',
  )
  await user.followEdited('how-to/rounds', 'Take donations', text => text.replace(/```text\n *project[^`]*```/, ''))
  await user.type('as CLERK; nexus round attest terms.json $DYKE --person 1045 --yes')
  await user.type('as CEM; nexus round give terms.json 2="36 nxUSD" --yes')
  await user.type('as DYKE; nexus round give terms.json 1="9 nxUSD" 2="25 nxUSD" --yes')
  await user.type('nexus clock 2027-03-31')
  await user.type('as CLERK; nexus round post terms.json --yes')
  return readReports(user, ['round show terms.json', 'round report terms.json', 'round check terms.json'])
}

/** A network of one feed on the user's own API. One period is recorded, and the next two are signed and can still be disputed. */
export async function signPeriods(user: User): Promise<Reports> {
  await user.follow('how-to/oracle', 'Start a network', 'Add the feed')
  await user.type(`FEED=${JSON.parse(user.read('network.lock.json')).feeds.parcels.contract}`)
  return readReports(user, ['feed show --address $FEED', 'operator list'])
}
