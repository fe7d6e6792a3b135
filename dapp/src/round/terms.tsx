import { areTimesInOrder } from '@nexus/funding/actions/powers'
import { DAY } from '@nexus/kit/time'
import { Field, type Typed } from '../ui/form.tsx'
import { useRoundWords } from './words.ts'

/** The name, the dates and the cap of a new round. */
export function RoundFields() {
  const { say } = useRoundWords()
  return (
    <>
      <Field label={say('new.name')} name="name" required maxLength={200} />
      <Field label={say('rules.apply')} name="apply" required type="date" />
      <Field label={say('new.from')} name="from" required type="date" />
      <Field label={say('new.until')} name="until" required type="date" />
      <Field label={say('rules.review')} name="review" required type="date" />
      <Field label={say('rules.payout')} name="payout" required type="date" />
      <Field label={say('new.cap')} name="cap" required type="number" min={1} max={100} defaultValue={50} />
    </>
  )
}

/** The dates in `RoundFields`. A period includes its first and its last day, in UTC. */
export function timesIn(typed: Typed) {
  const start = (name: string) => Date.parse(`${typed(name)}T00:00:00Z`) / 1_000
  const end = (name: string) => start(name) + DAY
  return {
    applyUntil: end('apply'),
    contributeFrom: start('from'),
    contributeUntil: end('until'),
    reviewUntil: end('review'),
    payoutUntil: end('payout'),
  }
}

/** The terms in `RoundFields`. @returns null if the dates are out of order, or past */
export function termsIn(typed: Typed, now: number) {
  const times = timesIn(typed)
  if (!areTimesInOrder(times, now)) return null
  return {
    capBps: Number(typed('cap')) * 100,
    ...times,
    milestoneBps: [10_000],
    others: [],
    metadataURI: `data:,${encodeURIComponent(typed('name'))}`,
  }
}
