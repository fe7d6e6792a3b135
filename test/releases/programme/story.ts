/** What the user does from January to mid-June 2027. The chain's clock only moves forward, so programme and city take turns. */
import { acceptProjects, beginVotes, findLinkedModel, insureCity, openRail } from './city.ts'
import { interruptPayments, payFromSpreadsheet } from './payments.ts'
import { paySowing, sellCovers, settlePhases } from './season.ts'
import type { User } from './user.ts'

const ARBITERS = [0, 1, 2, 3, 4, 5, 6, 7].map(n => `ARBITER${n}`)

async function startNetwork(user: User): Promise<void> {
  await user.follow('guide/2-network', 'Start the practice world', 'Write the file')
  await user.edit('network.json', () => ({
    arbiters: { accounts: ARBITERS.map(name => `$${name}`), until: '2030-03-01' },
  }))
  await user.type('fill network.json')
  await user.follow('guide/2-network', 'Apply it, and run the node')
  for (const name of ARBITERS) await user.type(`as ${name}; nexus complaint arbiters join --yes`)
  await user.type('as ADMIN')
}

/** @returns the JSON of the bridge's sales, from just before the node stopped */
export async function reachMidSeason(user: User): Promise<string> {
  await startNetwork(user)
  await user.follow('guide/3-programme', 'Design and price', 'Raise capital')
  for (const line of ['POOL=pool-2027', 'FACILITY=pool-2027/facility']) await user.type(line)
  await user.set('SELLER', /"provider": *"(0x\w{40})"/, await user.type('nexus deploy plan --json'))
  await payFromSpreadsheet(user) // a book with logins takes no approval by name
  await user.follow('guide/3-programme', 'Invite your team')
  await openRail(user)
  await sellCovers(user)
  await user.type('weather dry')
  await insureCity(user)
  await user.type('nexus pay close 2027-02 --by officer --out months')
  await acceptProjects(user)
  await settlePhases(user, '2027-04-29', 3)
  await paySowing(user)
  await settlePhases(user, '2027-06-09', 6)
  await user.set('PAYOUT', /paid in (0x\w+)/, await user.type('nexus pool audit $POOL'))
  await findLinkedModel(user)
  await beginVotes(user)
  const sales = await user.type('nexus fiat sales --json 2>/dev/null')
  await interruptPayments(user)
  return sales
}
