/** What the insurer does once: it starts the network with its payments, and designs the cover. */
import { copyFileSync } from 'node:fs'
import { formatDistricts } from '../../../examples/maize/invent.ts'
import { applyNetwork, draftNetwork, startNode, usdc } from '../engine/network.ts'
import { addPerson, run } from '../engine/people.ts'
import { computeFunds } from './checker.ts'
import { decidePayments } from './incidents.ts'
import { RATE } from './schedule.ts'
import type { World } from './world.ts'

export async function startNetwork(world: World): Promise<void> {
  const { premiums, bonds, admin, ...wallets } = computeFunds(world.schedule)
  await draftNetwork(world, admin, `--source open-meteo=${world.mirror.url}`)
  for (const [who, units] of Object.entries(wallets)) await addPerson(world, who, units)
  await applyNetwork(world, {
    payments: {
      purpose: 'Maize cover',
      rate: `${RATE}`,
      funding: { premiums: usdc(premiums), bonds: usdc(bonds), gas: '20' },
      premiums: { ussd: { languages: ['en'] }, maxSubsidised: '10000' },
    },
  })
  world.habits.set('payments-unconfirmed', letter => decidePayments(world, letter))
  world.typed.push('node run')
  await startNode(world)
}

export async function designCover(world: World): Promise<void> {
  const { network, schedule, mirror } = world
  copyFileSync('examples/maize/term-sheet.json', network.file('term-sheet.json'))
  network.write('districts.csv', formatDistricts(schedule.districts))
  await run(
    world,
    `cover new maize.json --template term-sheet.json --source open-meteo --places districts.csv --mirror ${mirror.url}`,
  )
}
