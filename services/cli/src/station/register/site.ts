import { LEFT_OUT } from '@nexus/evidence/aep/left-out'
import { readSite } from '@nexus/evidence/stations/register/site'
import { packSource } from '@nexus/payout/reconstruct/store'
import { optional } from '../../shared/fields.ts'
import { listed, type Row, rows } from '../../shared/output.ts'
import { query } from '../../shared/query.ts'
import { type LeftOut, leftOutOf } from './left-out.ts'
import { metricOption, siteArgument } from './options.ts'

export const site = query({
  description: 'Show what the register on chain says about a station: place, logger, sensor, calibration and tests',
  example: '$SITE --rpc $RPC_URL --manifest manifest.json',
  args: siteArgument,
  options: {
    ...metricOption,
    store: optional('dir|url', 'Evidence packs, or an operator: show on which days evidence left the station out'),
  },
  read: async ({ site: id, metric, store }, network) => ({
    ...(await readSite(network, id, metric)),
    leftOut: store === undefined ? undefined : await leftOutOf(network, packSource(store), [id]),
  }),
  text: found =>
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
      ...(found.leftOut ? leftOutRows(found.leftOut) : []),
    ]),
})

const leftOutRows = (days: readonly LeftOut[]): Row[] =>
  days.length === 0
    ? [['left out', 'never']]
    : listed(
        'left out',
        days.map(({ date, reason, aepId, policies }) => {
          const concerned = policies.length === 0 ? '' : `, for ${policies.map(id => `policy ${id}`).join(', ')}`
          return `${date}: ${LEFT_OUT[reason]}, in ${aepId}${concerned}`
        }),
      )
