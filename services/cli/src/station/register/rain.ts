import { readDailyRain } from '@nexus/evidence/stations/register/daily-rain'
import { inputError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import { DAY, parseUtcSeconds } from '@nexus/kit/time'
import { required } from '../../shared/fields.ts'
import { query } from '../../shared/query.ts'
import { siteArgument } from './options.ts'

const NOT_DATES = '--from and --to must be dates such as 2026-03-01, in this order'

const warn = (message: string) => process.stderr.write(`${printable(message)}\n`)

export const rain = query({
  description:
    'Write a table of the daily rain of a station, from its signed readings and the register on chain. Checks each signature. Days that are silent, in doubt or out of service are missing, never 0.',
  example:
    '$SITE --receiver https://readings.example.org --from 2026-03-01 --to 2026-05-31 --rpc $RPC_URL --manifest manifest.json',
  args: siteArgument,
  options: {
    receiver: required('url', 'Where its readings are; the receiver need not be trusted'),
    from: required('date', 'First day, from midnight UTC', parseMidnight),
    to: required('date', 'Last day', parseMidnight),
  },
  async read({ site, receiver, from, to }, network) {
    if (to < from) throw inputError('usage', NOT_DATES)
    return { days: await readDailyRain(network, { site, receiver, window: { from, to: to + DAY }, warn }) }
  },
  /** The source `csv` reads this table. */
  text({ days }) {
    for (const { date, mm, reason } of days) if (mm === null) warn(`${date} is missing: ${reason}`)
    return ['date,rain_mm', ...days.map(({ date, mm }) => `${date},${mm ?? ''}`)].join('\n')
  },
})

function parseMidnight(text: string): number {
  const seconds = parseUtcSeconds(text)
  if (seconds % DAY === 0) return seconds
  throw inputError('usage', NOT_DATES)
}
