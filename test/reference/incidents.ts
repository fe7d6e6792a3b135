/** Troubles that need a person. Each waits for the alarm, and does what it says. */
import { appendFileSync, existsSync } from 'node:fs'
import path from 'node:path'
import { portOffsets } from '@nexus/deploy/apply/addresses'
import { expect } from 'chai'
import { configure } from '../more/support/installed-network.ts'
import { reserveNodePorts } from '../support/node-ports.ts'
import { CHALLENGE_HOURS, readAnchors, readSlashed, waitUntil } from './chain.ts'
import { backUp } from './faults.ts'
import { type Alarm, hearAlarm, run } from './people.ts'
import { applyNetwork } from './set-up.ts'
import { HOUR_MS } from './time.ts'
import type { World } from './world.ts'

async function changeCommittee(world: World, operators: readonly object[]): Promise<void> {
  await applyNetwork(world, { operators })
  await world.calendar.skip((CHALLENGE_HOURS + 2) * HOUR_MS)
  await applyNetwork(world)
  await backUp(world)
}

function startPartner({ network }: World): Promise<void> {
  const { port } = network.read('partner/node.json').listen
  return network.start('partner', 'node run --dir partner', `http://127.0.0.1:${port}/health`)
}

/** A partner takes the place of the first operator. */
export async function replaceOperator(world: World): Promise<void> {
  const { network, mirror } = world
  const port = await reserveNodePorts()
  const member = `http://127.0.0.1:${port + portOffsets.members}`
  const urls = `--url https://127.0.0.1:${port + portOffsets.relayers} --public-url http://127.0.0.1:${port + portOffsets.site} --member-url ${member}`
  await run(
    world,
    `node join ${network.site} --organisation University ${urls} --source open-meteo=${mirror.url} --payments pawapay.json --port ${port} --dir partner`,
  )
  const { settings, operators } = network.read('network.json')
  configure(network, 'partner/relayer/relayer.json', settings.relayer)
  configure(network, 'partner/observatory/observatory.json', settings.observatory)
  configure(network, 'partner/member/member.json', settings['payment-member'])
  await startPartner(world)
  await changeCommittee(world, operators.with(0, { card: 'partner/relayer/card.json', sponsored: true, member }))
}

/** Stops the third operator's services. @returns what starts them again */
export function stopOperator({ network }: World): () => void {
  const node = network.read('node/node.json')
  const { name } = network.read('network.json').operators[2]
  const roles = Object.entries(node.roles).filter(([role]) => !role.startsWith(name))
  network.write('node/node.json', { ...node, roles: Object.fromEntries(roles) })
  return () => configure(network, 'node/node.json', { roles: node.roles })
}

export async function followSource(world: World): Promise<void> {
  const { network, calendar } = world
  await calendar.skip(2 * 24 * HOUR_MS)
  await hearAlarm(world, 'window-late', 'new address')
  world.mirror = await world.startMirror()
  const sources = { 'open-meteo': { baseUrl: world.mirror.url } }
  await applyNetwork(world, { sources })
  if (network.findPid('partner')) {
    configure(network, 'partner/relayer/relayer.json', { sources })
    await startPartner(world)
  }
  await backUp(world)
}

/** The source has changed a value while its evidence can still be disputed. */
export async function voidRevised(world: World): Promise<void> {
  const { message } = await hearAlarm(world, 'source-corrected', 'nexus dispute open')
  const [, aepId] = /dispute open (0x\w+)/.exec(message) ?? []
  // A relayer that did not sign may have disputed it already.
  await world.network.attempt(`dispute open ${aepId} --reason revised --yes`, 'admin')
  await run(world, `dispute rule ${aepId} --void --reason revised --yes`, 'admin')
}

/** Three operators have signed rain that did not fall. The fourth disputes it by itself. */
export async function punishLiars(world: World): Promise<void> {
  const { network, calendar } = world
  await hearAlarm(world, 'false-evidence', 'rul')
  const { aepId } = await waitUntil(
    world,
    'the honest operator to dispute',
    async () => (await readAnchors(world)).find(one => one.state === 'disputed') ?? expect.fail('no dispute'),
  )
  await run(world, `dispute rule ${aepId} --void --fault --reason invented --yes`, 'admin')
  world.mirror.liesAbout = ''
  await waitUntil(world, 'the keeper to take three bonds', async () => {
    if (world.miner.quietMs() > 3_000) await calendar.skip(HOUR_MS / 6)
    expect(await readSlashed(world)).to.have.length(3)
  })
  await network.stopProcess('partner')
  const successors = [5, 6, 7].map(n => ({
    name: `operator-${n}`,
    url: `https://127.0.0.1:${network.port + portOffsets.relayers + n}`,
  }))
  await changeCommittee(world, [...successors, network.read('network.json').operators[3]])
}

/** The provider has called payments both made and failed. Two officers find them on its statement. */
export function decidePayments({ network, pawapay }: World, { message, remedy }: Alarm): void {
  expect(remedy).to.include('decisions.csv')
  const rows = [...pawapay.payouts.values()]
    .filter(one => message.includes(one.clientReferenceId))
    .map(one => `${one.clientReferenceId},paid,on the statement,officer,manager\n`)
  for (const node of ['node', 'partner'].filter(name => network.findPid(name)))
    for (const [group, , , config = ''] of Object.values<string[]>(network.read(`${node}/node.json`).roles)) {
      if (group !== 'fiat') continue
      const settings = network.read(`${node}/${config}`)
      const { folder } = settings.payments ?? settings.providers[0].payments
      const file = path.resolve(network.file(node), config, '..', folder, 'decisions.csv')
      appendFileSync(file, (existsSync(file) ? '' : 'payment,result,reason,by,approved by\n') + rows.join(''))
    }
}
