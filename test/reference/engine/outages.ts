/** The node stops. After a power cut it starts by itself; otherwise only the outside monitor can tell anybody. */
import { rmSync, writeFileSync } from 'node:fs'
import { expect } from 'chai'
import { configure } from '../../more/support/installed-network.ts'
import { allowAlarms } from './alarms.ts'
import { DAY_MS, HOUR_MS, MINUTE_MS } from './calendar.ts'
import { startNode } from './network.ts'
import { keyOf, readJson, run } from './people.ts'
import { ON_CALL } from './post.ts'
import { kill, listFamily } from './processes.ts'
import { passTime, skip } from './time.ts'
import type { Trouble } from './troubles.ts'
import type { World } from './world.ts'

/** All that is neither in version control, nor kept elsewhere as the manual asks. */
const ON_ITS_DISK = ['node', 'site', '.nexus', '.local', '.cache', 'cache']
const WITH_BACKUP = ['network.json', 'node/node.json']
const MONITOR_WAITS_MS = 10 * MINUTE_MS
/** Of work that an outage has held up. */
export const LATE_WORK = [
  'premiums-late',
  'payments-unconfirmed',
  'run-waiting',
  'payout-late',
  'covers-not-paid',
  'window-late',
  'evidence-not-checked',
]

export const listNodePids = ({ network }: World): number[] =>
  listFamily(network.findPid('node') ?? expect.fail('no node runs'))

export async function cutPower(world: World): Promise<void> {
  const { calendar, post, network } = world
  expect(calendar.nowMs() - post.lastHeartbeatMs, 'the age of the last heartbeat').to.be.below(
    MONITOR_WAITS_MS + HOUR_MS,
  )
  kill(listNodePids(world))
  await network.stopProcess('node')
}

/** The last of the hourly backups. The node makes none, because each skip of the calendar would cost one. */
export async function backUp(world: World): Promise<void> {
  const { network, bucket } = world
  const keyFile = network.file('backup.key')
  writeFileSync(keyFile, keyOf('backup').slice(2), { mode: 0o600 })
  for (const name of WITH_BACKUP) configure(network, name, { backup: { s3: bucket.at('backups'), keyFile } })
  await run(world, 'node backup --dir node')
}

async function replaceServer(world: World): Promise<void> {
  const { network, computers } = world
  await Promise.all([computers.real.close(), computers.running.close()])
  for (const name of ON_ITS_DISK) rmSync(network.file(name), { recursive: true, force: true })
  const { missing } = await readJson(world, 'node restore network.json --dir node --lost-disk')
  expect(JSON.stringify(missing), 'what the backup lacks').to.equal('[]')
  for (const name of WITH_BACKUP) network.write(name, { ...network.read(name), backup: undefined })
  allowAlarms(world, ['store-behind'], 2)
}

export async function endOutage(world: World, outages: readonly Trouble[]): Promise<void> {
  const { calendar, post } = world
  const [down, lost] = ['node-down', 'lost-disk'].map(kind => outages.find(one => one.kind === kind))
  if (down || lost) {
    await skip(world, MONITOR_WAITS_MS)
    expect(calendar.nowMs() - post.lastHeartbeatMs, 'the silence that the monitor sees').to.be.at.least(
      MONITOR_WAITS_MS,
    )
    post.deliver(ON_CALL, { kind: 'no-heartbeat', subject: 'node', message: 'The monitor hears nothing of the node.' })
    await passTime(world, calendar.nowMs() + (down ? (2 + (down.target % 3)) * DAY_MS : 5 * HOUR_MS))
    allowAlarms(world, LATE_WORK, 2)
  }
  if (lost) await replaceServer(world)
  await startNode(world)
}
