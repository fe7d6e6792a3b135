import { LEFT_OUT } from '@nexus/evidence/aep/left-out'
import { Part } from '@nexus/evidence/stations/records/register'
import { metricNamed, parseSite, registerOf } from '@nexus/evidence/stations/register/contract'
import { SIGNERS } from '@nexus/evidence/stations/signed/batch'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { packSource } from '@nexus/payout/reconstruct/store'
import { readEvents } from '@nexus/runtime/events'
import { Command } from 'commander'
import { type Hex, zeroAddress, zeroHash } from 'viem'
import { withExample } from '../../shared/example.ts'
import { type LookOptions, look, withLook } from '../../shared/look.ts'
import type { Network } from '../../shared/network.ts'
import { emit, listed, rows } from '../../shared/output.ts'
import { type LeftOut, leftOutOf } from './left-out.ts'

interface SiteOptions extends LookOptions {
  metric: string
  store?: string
}

export const site = (): Command =>
  withExample(
    withLook(new Command('site'))
      .description('Show what the register on chain says about a station: place, logger, sensor, calibration and tests')
      .argument('<site>', 'ID of the site')
      .option('--metric <name>', 'What the sensor measures', 'rain')
      .option('--store <dir|url>', 'Evidence packs, or an operator: show on which days evidence left the station out')
      .action(async (text: string, { metric, store, ...options }: SiteOptions) => {
        const found = await look(options, async network => {
          const shown = await siteAt(network, parseSite(text), metricNamed(metric).code)
          return store === undefined
            ? shown
            : { ...shown, leftOut: await leftOutOf(network, packSource(store), [shown.site]) }
        })
        emit(options.json === true, found, () =>
          rows(`site ${found.site}`, [
            ['owner', found.owner],
            ['place', `${found.latitude}, ${found.longitude}`],
            ['logger', found.logger ? `${found.logger.device}, signed by ${found.logger.signedBy}` : 'none in service'],
            ['sensor', found.sensor ?? 'none in service'],
            ['calibration', found.calibration ?? 'none registered'],
            ['readings', found.inDoubt ? 'in doubt until a test passes' : 'not in doubt'],
            ...listed(
              'tests',
              found.tests.map(({ testedAt, passed }) => `${testedAt}: ${passed ? 'passed' : 'failed'}`),
            ),
            ...('leftOut' in found ? leftOutRows(found.leftOut) : []),
          ]),
        )
      }),
    'station site $SITE --rpc $RPC_URL --manifest manifest.json',
  )

const leftOutRows = (days: readonly LeftOut[]) =>
  days.length === 0
    ? [['left out', 'never'] as const]
    : listed(
        'left out',
        days.map(({ date, reason, aepId, policies }) => {
          const concerned = policies.length === 0 ? '' : `, for ${policies.map(id => `policy ${id}`).join(', ')}`
          return `${date}: ${LEFT_OUT[reason]}, in ${aepId}${concerned}`
        }),
      )

async function siteAt(network: Network, id: Hex, metric: number) {
  const { client, manifest } = network
  const register = registerOf(network)
  const { timestamp } = await client.getBlock()
  const known = await client.readContract({ ...register, functionName: 'siteOf', args: [id] })
  if (known.owner === zeroAddress) throw inputError('unknown-site', `the register has no site ${id}`, { site: id })
  const partAt = (part: number, of: number) =>
    client.readContract({ ...register, functionName: 'partAt', args: [id, part, of, timestamp] })
  const [device, sensor, calibration, inDoubt, tests] = await Promise.all([
    partAt(Part.logger, 0),
    partAt(Part.sensor, metric),
    partAt(Part.calibration, metric),
    client.readContract({ ...register, functionName: 'isDoubtfulAt', args: [id, metric, timestamp] }),
    readEvents(client, {
      ...{ ...register, eventName: 'SensorChecked', strict: true, args: { site: id, metric } },
      fromBlock: BigInt(manifest.deployedAtBlock),
    }),
  ])
  const logger = await client.readContract({ ...register, functionName: 'loggerOf', args: [id, device] })
  return {
    ...{ site: id, owner: known.owner, latitude: known.latitude / 1e7, longitude: known.longitude / 1e7 },
    logger: device === zeroHash ? null : { device, key: logger.key, signedBy: SIGNERS[logger.signedBy] },
    ...{ sensor: sensor === zeroHash ? null : sensor, calibration: calibration === zeroHash ? null : calibration },
    inDoubt,
    tests: tests.map(({ args }) => ({ testedAt: formatUtcSeconds(args.testedAt), passed: args.passed })),
  }
}
