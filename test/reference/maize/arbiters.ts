/** Arbiters join, and hear a lie, when a letter asks them to. */
import { configure } from '../../more/support/installed-network.ts'
import { addContacts } from '../engine/network.ts'
import { addPerson, doDuty, run } from '../engine/people.ts'
import type { World } from './world.ts'

const ARBITERS = [0, 1, 2, 3, 4, 5, 6, 7].map(n => `arbiter-${n}`)
/** A bond for each generation. */
const UNITS = 1_000e6

/** With the next apply. */
export async function appointArbiters(world: World): Promise<void> {
  const { network, habits } = world
  for (const who of ARBITERS) await addPerson(world, who, UNITS)
  configure(network, 'network.json', { arbiters: { accounts: ARBITERS.map(network.addressIn), until: '2029-12-31' } })
  addContacts(world, ARBITERS)
  network.write('reasons.md', 'The source shows no such rain.')
  habits.set('complaint.join', letter => doDuty(world, letter))
  habits.set('complaint.commitVote', ({ to, duty }) =>
    run(
      world,
      `dispute commit ${duty?.action.input['aepId']} --void --reasons-file reasons.md --file ${to}/vote.json --yes`,
      to,
    ),
  )
  habits.set('complaint.revealVote', async ({ to, duty }) => {
    // Another letter must follow when she can.
    if (duty?.task.includes('once all have voted')) return
    await run(world, `dispute reveal ${duty?.action.input['aepId']} --file ${to}/vote.json --yes`, to)
  })
}
