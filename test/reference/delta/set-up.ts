/** The network, and the two rails of examples/delta with amounts that fit the households. */
import { cpSync, readFileSync } from 'node:fs'
import { configure } from '../../more/support/installed-network.ts'
import { addContacts, applyNetwork, draftNetwork, startMachine, usdc } from '../engine/network.ts'
import { addPerson, doDuty, run } from '../engine/people.ts'
import { appointSeats, decide } from '../engine/seats.ts'
import { has, YEARS } from '../engine/troubles.ts'
import { BONDS, computeFunds, RESERVE, SAVINGS } from './checker.ts'
import { ARBITERS } from './complaint.ts'
import { addCouncilHabits, applyRail, CHAIR, FILES } from './council.ts'
import { announceGauge, TECHNICIAN } from './gauges.ts'
import { formatHistory } from './river.ts'
import { GAUGES, PROJECTS, RATE } from './schedule.ts'
import { ASKED } from './warning.ts'
import { type City, RAILS } from './world.ts'

const OFFICIALS = ['clerk', 'mayor', 'deputy', 'governor']
/** Each contact costs the watcher a list at each look, so these have one only if the story needs them. */
const NEEDED_FOR = {
  successor: ['lost-member', 'hostile-member', 'lost-clerk'],
  guardian: ['hostile-guardian'],
  reviewer: ['lost-reviewer', 'hostile-reviewer'],
  dyke: ['hostile-reviewer'],
}
/** Until the node runs, people take these steps, and afterwards its keeper. */
export const KEEPER_DUTIES = ['rail.queue', 'rail.execute', 'nvm.execute']

export async function deployNetwork(world: City): Promise<void> {
  const { network, schedule } = world
  const { insured, treasury } = computeFunds(schedule)
  await draftNetwork(world, 3 * treasury + 5 * BONDS.operator + RESERVE)
  await appointSeats(world)
  for (const who of ['clerk', 'governor', 'successor', 'complainant', ...ARBITERS]) await addPerson(world, who, SAVINGS)
  for (const who of ['mayor', 'deputy', 'guardian', 'reviewer', 'engineer', ...GAUGES, ...PROJECTS])
    await addPerson(world, who)
  addContacts(world, [
    ...OFFICIALS,
    ...Object.entries(NEEDED_FOR).flatMap(([who, kinds]) => (has(schedule, ...kinds) ? who : [])),
  ])
  await applyNetwork(world, {
    arbiters: { accounts: ARBITERS.map(network.addressIn), until: '2030-12-31' },
    payments: {
      purpose: 'Flood cover',
      rate: `${RATE}`,
      funding: { premiums: usdc(insured), bonds: usdc(3 * insured), gas: '20' },
    },
  })
  for (const who of ARBITERS) await run(world, 'complaint arbiters join --yes', who)
  await run(world, `complaint give "${usdc(RESERVE)}" --yes`, 'admin')
  for (const gauge of GAUGES) await announceGauge(world, gauge)
}

function copyExample({ network, river, siren, station, sites }: City): void {
  const values: Record<string, string> = {
    river: river.url,
    siren: `127.0.0.1:${siren.port}`,
    region: network.addressIn('governor'),
  }
  const fill = (_: string, name: string) => values[name.toLowerCase()] ?? network.addressIn(name.toLowerCase())
  cpSync('examples/delta', network.file(''), { recursive: true })
  for (const name of [...Object.values(FILES), 'rail.local.json'])
    network.write(
      name,
      readFileSync(network.file(name), 'utf8')
        .replace(/\$([A-Z_]+)/g, fill)
        .replace('"bridge"', `"${network.addressIn('node/payments')}"`)
        .replace(/"gauges": {.*?}/, () => `"gauges": ${JSON.stringify(sites)}`)
        .replaceAll('nxUSD', 'USDC'),
    )
  configure(network, 'rail.local.json', { url: station })
}

export function writeFiles(world: City): void {
  const { network, schedule, post } = world
  const { treasury, capital, subsidy, retention, match } = computeFunds(schedule)
  copyExample(world)
  network.write('river.csv', formatHistory())
  const rows = schedule.households.map(one => [one.id, `Household ${one.id}`, one.phone, RATE * one.dollars, one.place])
  network.write('households.csv', ['id,name,phone,amount,area', ...rows].join('\n').concat('\n'))
  for (const file of Object.values(FILES))
    configure(network, file, {
      year: YEARS[0],
      budget: { amount: usdc(treasury) },
      pools: { flood: { capital: usdc(capital) } },
    })
  configure(network, FILES.city, {
    voting: { guardian: network.addressIn('guardian') },
    pools: { flood: { subsidy: usdc(subsidy), cede: { above: usdc(retention) } } },
    projects: { dyke: { from: YEARS[1] } },
    round: {
      match: usdc(match),
      applyUntil: '10-01',
      contributeFrom: '10-08',
      contributeUntil: '10-15',
      reviewUntil: '10-22',
      ...(has(schedule, ...NEEDED_FOR.reviewer) && { reviewer: network.addressIn('reviewer') }),
    },
  })
  const [relay] = network.read('rail.local.json').warnings['flood-warning'].relays
  configure(network, 'rail.local.json', {
    smsGateway: 'gateway.json',
    alerts: { webhook: { url: post.urlOf(TECHNICIAN) }, pauseSeconds: 0 },
    // A siren sounds in real seconds.
    warnings: { 'flood-warning': { ask: ASKED, relays: [{ ...relay, danger: 1, approved: 1 }] } },
  })
}

/** Only the watcher runs before the first sale. */
export async function openRails(world: City): Promise<void> {
  const { schedule, habits, clerks, post } = world
  // It has no page to wait for.
  await startMachine(world, 'watcher', 'nvm watch --config node/watcher/watch.json', post.urlOf('watcher'))
  addCouncilHabits(world)
  for (const topic of KEEPER_DUTIES)
    habits.set(topic, async letter => [CHAIR, ...Object.values(clerks)].includes(letter.to) && doDuty(world, letter))
  for (const [n, rail] of RAILS.entries()) {
    await applyRail(world, rail)
    await decide(world, FILES[rail].replace('rail', 'decisions/opening'))
    await run(world, `rail fund --rail ${n + 1} --amount "${usdc(computeFunds(schedule).treasury)}" --yes`, 'admin')
  }
}
