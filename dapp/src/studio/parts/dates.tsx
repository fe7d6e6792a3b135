import { DAY } from '@nexus/kit/time'
import { Field } from '../../ui/form.tsx'
import { useLive } from '../../ui/live.tsx'
import { useStudioWords } from '../words.ts'
import { NumberField } from './fields.tsx'

/** What the user has typed. Null follows the season and the chain's time. */
export interface TypedDates {
  year: string | null
  startsOn: string | null
}

const FUNDING_DAYS = 7

const utcSeconds = (day: string) => Date.parse(`${day}T00:00:00Z`) / 1_000

export const useChainTime = () =>
  useLive('chain time', async ({ client }) => Number((await client.getBlock()).timestamp))

/** By default, the next season that leaves a week for deposits and a day for sales. @param from its first month and day */
export function saleDates(
  typed: TypedDates,
  { now, from, waitingDays }: { now: number; from: string; waitingDays: number },
) {
  const soon = new Date((now + FUNDING_DAYS * DAY) * 1_000).toISOString().slice(0, 10)
  let next = Number(soon.slice(0, 4))
  while (utcSeconds(`${next}-${from}`) - waitingDays * DAY <= utcSeconds(soon)) next++
  const startsOn = typed.startsOn ?? soon
  return { year: Number(typed.year ?? next), startsOn, startsAt: utcSeconds(startsOn) }
}

export function DateFields({
  dates,
  changed,
}: {
  dates: ReturnType<typeof saleDates>
  changed(typed: Partial<TypedDates>): void
}) {
  const { say } = useStudioWords()
  return (
    <>
      <NumberField
        label={say('sale.year')}
        decimals={0}
        min={1970}
        max={2199}
        value={`${dates.year}`}
        changed={year => changed({ year })}
      />
      <Field
        label={say('sale.starts')}
        type="date"
        required
        isCode
        value={dates.startsOn}
        changed={startsOn => changed({ startsOn })}
      />
    </>
  )
}
