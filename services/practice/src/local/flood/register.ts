import path from 'node:path'
import { bridgeFiles } from '@nexus/edge-bridge/setup'
import type { Hex } from '@nexus/kit/canonical'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { accounts } from '../accounts.ts'
import { issueCredentials } from '../credentials.ts'
import type { NetworkDeps } from '../network.ts'
import { openShell } from '../shell.ts'
import type { Gauge } from './gauge.ts'

const [, checker] = accounts.depositors
const { sponsor: witness } = accounts

/** The owner of a gauge announces its place, its logger and its sensor. */
export async function registerGauge(deps: NetworkDeps, { station, receiverFolder }: Gauge): Promise<void> {
  const shell = openShell(deps)
  await shell.send(station.owner, `station announce ${station.name}`, {
    place: `${station.latitude / 1e7},${station.longitude / 1e7}`,
    sensor: `sensor of ${station.name}`,
    metric: 'level',
    devices: shell.relative(path.join(receiverFolder, bridgeFiles.devices)),
  })
}

/** Two people get the credential that tests of gauges need. */
export const qualifyTesters = (deps: NetworkDeps, now: number): Promise<void> =>
  issueCredentials(deps, [checker, witness], { field: 'instruments', level: 1, until: now + 90 * DAY })

/** They hold a gauge into 1 m of water, and record what it measured, in metres. */
export async function checkGauge(
  deps: NetworkDeps,
  { site, measured, testedAt }: { site: Hex; measured: string; testedAt: number },
): Promise<void> {
  const shell = openShell(deps)
  const file = shell.relative(deps.layout.files('check.json'))
  await shell.sign(witness, `station sign-check ${site}`, {
    metric: 'level',
    expected: '1.00',
    measured,
    tolerance: '0.02',
    at: formatUtcSeconds(testedAt),
    checker: checker.address,
    report: 'mud in the pipe',
    file,
  })
  await shell.send(checker, `station record-check ${file}`)
}
