/** Troubles that need a person. Each waits for the alarm, and does what it says. */
import { appendFileSync, existsSync } from 'node:fs'
import path from 'node:path'
import { portOffsets } from '@nexus/deploy/apply/addresses'
import { expect } from 'chai'
import { configure } from '../../more/support/installed-network.ts'
import { reserveNodePorts } from '../../support/node-ports.ts'
import { allowAlarms, hearAlarm } from '../engine/alarms.ts'
import { HOUR_MS } from '../engine/calendar.ts'
import { applyNetwork, startMachine } from '../engine/network.ts'
import { run } from '../engine/people.ts'
import type { Letter } from '../engine/post.ts'
import { passTime, skip } from '../engine/time.ts'
import { pick } from '../engine/troubles.ts'
import { readOperators } from './generations.ts'
import { changeCommittee } from './governance.ts'
import type { World } from './world.ts'

export const UNMEASURED = ['window-late', 'evidence-late']
const NO_SOURCE = ['source-failing', 'source-not-collected', ...UNMEASURED]

function startPartner(world: World): Promise<void> {
  const { port } = world.network.read('partner/node.json').listen
  return startMachine(world, 'partner', 'node run --dir partner', `http://127.0.0.1:${port}/health`)
}

/** A partner takes the place of the first operator. */
export async function replaceOperator(world: World): Promise<void> {
  const { network, mirror } = world
  const port = await reserveNodePorts()
  const member = `http://127.0.0.1:${port + portOffsets.members}`
  const urls = `--url https://127.0.0.1:${port + portOffsets.relayers} --public-url http://127.0.0.1:${port + portOffsets.site} --member-url ${member}`
  await run(
    world,
    `node join ${network.read('network.json').site.url} --organisation University ${urls} --source open-meteo=${mirror.url} --payments pawapay.json --port ${port} --dir partner`,
  )
  await startPartner(world)
  await changeCommittee(
    world,
    readOperators(world).with(0, { card: 'partner/relayer/card.json', sponsored: true, member }),
  )
}

/** Stops the third operator's services. @returns what starts them again */
export function stopOperator(world: World): () => void {
  const { network } = world
  const node = network.read('node/node.json')
  const { name } = pick(readOperators(world), 2)
  const roles = Object.entries(node.roles).filter(([role]) => !role.startsWith(`${name}`))
  network.write('node/node.json', { ...node, roles: Object.fromEntries(roles) })
  return () => configure(network, 'node/node.json', { roles: node.roles })
}

/** For an hour, from the time at which evidence is due. */
export async function interruptSource(world: World, dueMs: number): Promise<void> {
  world.source.isDown = true
  const endAlarms = allowAlarms(world, NO_SOURCE, 120)
  await passTime(world, dueMs)
  await passTime(world, dueMs + HOUR_MS)
  world.source.isDown = false
  // The node delivers an alarm of the outage's last minute at its next looks.
  await skip(world)
  await skip(world)
  endAlarms()
}

export async function followSource(world: World, dueMs: number): Promise<void> {
  const { network } = world
  world.mirror.isGone = true
  const endAlarms = allowAlarms(world, NO_SOURCE, 120)
  await passTime(world, dueMs)
  await hearAlarm(world, 'source-failing', 'name a mirror', 4)
  world.mirror = await world.startMirror()
  const sources = { 'open-meteo': { baseUrl: world.mirror.url } }
  await applyNetwork(world, { sources })
  if (network.findPid('partner')) {
    configure(network, 'partner/relayer/relayer.json', { sources })
    await startPartner(world)
  }
  endAlarms()
}

/** The provider has called payments both made and failed. Two officers find them on its statement. */
export async function decidePayments({ network, pawapay, ports }: World, { message, remedy }: Letter): Promise<void> {
  expect(remedy).to.include('decisions.csv')
  const rows = [...pawapay.payouts.values()]
    .filter(one => message.includes(one.clientReferenceId))
    .map(one => `${one.clientReferenceId},paid,on the statement,officer,manager\n`)
  for (const node of ['node', 'partner'].filter(name => network.findPid(name)))
    for (const [group, , , config = ''] of Object.values<string[]>(network.read(`${node}/node.json`).roles)) {
      if (group !== 'fiat' || (node === 'node' && config.startsWith('generation-') !== ports.length > 1)) continue
      const settings = network.read(`${node}/${config}`)
      const { folder } = settings.payments ?? settings.providers[0].payments
      const file = path.resolve(network.file(node), config, '..', folder, 'decisions.csv')
      appendFileSync(file, (existsSync(file) ? '' : 'payment,result,reason,by,approved by\n') + rows.join(''))
    }
}
