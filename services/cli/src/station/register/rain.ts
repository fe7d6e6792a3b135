import { obtainRecords } from '@nexus/evidence/stations/records/obtain'
import { parseSite, registerOf } from '@nexus/evidence/stations/register/contract'
import { trimDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import { inputError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import { parseUtcSeconds } from '@nexus/kit/time'
import { Command } from 'commander'
import { SECONDS_PER_DAY as DAY, formatDay } from '../../../../../oracles/shared/calendar.ts'
import { PLACES } from '../../../../../oracles/sources/stations/days.ts'
import { daysOf } from '../../../../../oracles/sources/stations/v3/days.ts'
import { withExample } from '../../shared/example.ts'
import { type LookOptions, look, withLook } from '../../shared/look.ts'
import { emit } from '../../shared/output.ts'

interface Options extends LookOptions {
  receiver: string
  from: string
  to: string
}

export const rain = (): Command =>
  withExample(
    withLook(new Command('rain'))
      .description(
        'Write a table of the daily rain of a station, from its signed readings and the register on chain. Checks each signature. Days that are silent, in doubt or out of service are missing, never 0.',
      )
      .argument('<site>', 'ID of the site')
      .requiredOption('--receiver <url>', 'Where its readings are; the receiver need not be trusted')
      .requiredOption('--from <date>', 'First day, from midnight UTC')
      .requiredOption('--to <date>', 'Last day')
      .action(print),
    'station rain $SITE --receiver https://readings.example.org --from 2026-03-01 --to 2026-05-31 --rpc $RPC_URL --manifest manifest.json',
  )

interface Day {
  /** Such as 2025-11-05. */
  date: string
  mm: string | null
  /** Why it is missing. */
  reason?: string
}

async function print(text: string, { receiver, from, to, ...options }: Options): Promise<void> {
  const [first, last] = [parseUtcSeconds(from), parseUtcSeconds(to)]
  if (first % DAY !== 0 || last % DAY !== 0 || last < first)
    throw inputError('usage', '--from and --to must be dates such as 2026-03-01, in this order')
  const window = { from: first, to: last + DAY }
  const { stations } = await look(options, network =>
    obtainRecords(
      {
        client: network.client,
        fromBlock: network.manifest.deployedAtBlock,
        receivers: [receiver],
        warn: message => process.stderr.write(`${printable(message)}\n`),
      },
      { register: registerOf(network).address, sites: [parseSite(text)], metric: 'rain', window },
    ),
  )
  const days = stations.flatMap(station =>
    daysOf(station, 'rain', window.from / DAY, window.to / DAY).map((day, n): Day => {
      const date = formatDay(window.from / DAY + n)
      return day.units === null
        ? { date, mm: null, reason: day.reason }
        : { date, mm: trimDecimal(unscaleDecimal(day.units, PLACES)) }
    }),
  )
  emit(options.json === true, { days }, () => tableOf(days))
}

/** As the source `csv` reads it. */
function tableOf(days: readonly Day[]): string {
  const missing = days.filter(({ mm }) => mm === null)
  for (const { date, reason } of missing) process.stderr.write(`${date} is missing: ${reason}\n`)
  return ['date,rain_mm', ...days.map(({ date, mm }) => `${date},${mm ?? ''}`)].join('\n')
}
