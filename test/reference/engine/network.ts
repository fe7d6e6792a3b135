/** What an admin does: she writes the network file, applies it, and runs the node. */
import { writeFileSync } from 'node:fs'
import { portOffsets } from '@nexus/deploy/apply/addresses'
import type { Settings } from '@nexus/deploy/apply/overlay'
import { configure } from '../../more/support/installed-network.ts'
import { addPerson, readJson, run } from './people.ts'
import { ON_CALL } from './post.ts'
import { awaitRest, inRealTime } from './time.ts'
import { has } from './troubles.ts'
import type { World } from './world.ts'

export const CHALLENGE_HOURS = 24

export const usdc = (units: number): string => `${(units / 1e6).toFixed(6).replace(/\.0+$/, '')} USDC`

export function applyNetwork(world: World, changes: Settings = {}) {
  configure(world.network, 'network.json', changes)
  return readJson(world, 'deploy apply --yes', 'admin')
}

/** Runs a command in the background, on the calendar's time. Its output goes to NAME.log. */
export async function startMachine(world: World, name: string, line: string, readyUrl: string): Promise<void> {
  world.machines.add(name)
  await inRealTime(world, world.network.start(name, line, readyUrl))
  await awaitRest(world)
  world.note(`started: nexus ${line}`)
}

export const startNode = (world: World): Promise<void> =>
  startMachine(world, 'node', 'node run', `http://127.0.0.1:${world.port}/health`)

/** For faults and audits. No person looks at this page. */
export async function readStatus({ port }: World) {
  const answer = await fetch(`http://127.0.0.1:${port}/ready`)
  const { services, alarms = [] } = (await answer.json()) as {
    services: { name: string; pid?: number; isReady?: boolean }[]
    alarms?: { code: string; message: string }[]
  }
  return { services, alarms }
}

/** From the next apply on, the node tells them of their duties. */
export function addContacts({ network, post }: World, people: readonly string[]): void {
  const rows = people.map(who => `${who},${network.addressIn(who)},${post.urlOf(who)}\n`)
  writeFileSync(network.file('contacts.csv'), rows.join(''), { flag: 'a' })
}

/** The fourth keeps its packs in a bucket if the disk will be lost, as the manual advises. */
export function describeOperator({ schedule, bucket }: World, port: number, n: number, suffix = '') {
  const name = `operator-${n}${suffix}`
  const store = n === 4 && has(schedule, 'lost-disk') ? bucket.describeStore(name) : undefined
  return { name, url: `https://127.0.0.1:${port + portOffsets.relayers + n - 1}`, store }
}

/**
 * Makes admin, officer and manager, and writes a network file with alerts, contacts and a provider. The programme adds `purpose`,
 * `rate` and `funding` to its `payments`, and applies it.
 */
export async function draftNetwork(world: World, adminUnits: number, initOptions = ''): Promise<void> {
  const { network, token, port, post, pawapay, gateway, schedule } = world
  const admin = await addPerson(world, 'admin', adminUnits)
  const [initiator, approver] = [await addPerson(world, 'officer'), await addPerson(world, 'manager')]
  const urls = `--site http://127.0.0.1:${port + portOffsets.site} --public-rpc ${network.endpoint.url}`
  await run(
    world,
    `deploy init --organisation Mutual --admin ${admin} --token ${token} ${urls} --port ${port} ${initOptions}`,
  )
  writeFileSync(network.file('pawapay.token'), 'secret', { mode: 0o600 })
  network.write('pawapay.json', { url: pawapay.url, tokenFile: 'pawapay.token', pawapay: { companyName: 'Demo' } })
  network.write('gateway.json', {
    title: 'Sandbox',
    url: gateway,
    json: { to: '{phone}', text: '{text}', id: '{id}' },
    accepted: '"status":"accepted"',
    knowsCopies: true,
  })
  network.write('contacts.csv', 'name,account,webhook\n')
  addContacts(world, ['admin', 'officer'])
  configure(network, 'network.json', {
    // No random beacon runs ahead of the real date.
    rules: { challengeWindow: `${CHALLENGE_HOURS} hours`, draws: 'blocks', blockTime: '1 day' },
    operators: [1, 2, 3, 4].map(n => describeOperator(world, port, n)),
    funding: { gas: '10' },
    alerts: { webhook: { url: post.urlOf(ON_CALL) }, pauseSeconds: 0 },
    // The trouble `lost-disk` takes the only disk.
    declines: ['backup'],
    heartbeat: { url: post.urlOf('heartbeat') },
    contacts: 'contacts.csv',
    payments: {
      connection: 'pawapay.json',
      desk: false,
      premiums: { initiator, approver, sms: { gateway: 'gateway.json', ask: '0800 720 600' } },
    },
  })
  if (has(schedule, 'lost-disk'))
    configure(network, 'network.json', { settings: { payments: { journal: network.file('second-disk/journal') } } })
}
