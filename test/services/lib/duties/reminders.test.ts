import { expect } from 'chai'
import { nextNotice, type Told } from '../../../../services/lib/src/duties/watch/reminders.ts'

const [MINUTE, HOUR, DAY] = [60, 3_600, 86_400]

/** The notices of a watcher that looks at these times, as `minute occasion`. */
function follow(times: readonly number[], deadlineAt: (now: number) => number | null): string[] {
  let told: Told | undefined
  return times.flatMap(now => {
    const next = nextNotice(told, deadlineAt(now), now)
    told = next.told
    return next.occasion ? `${now / MINUTE} ${next.occasion}` : []
  })
}
const everyMinute = (seconds: number) => Array.from({ length: seconds / MINUTE }, (_, n) => n * MINUTE)

describe('the reminders of a duty', () => {
  it('come once in an hour, twice in 8 days, and not too early in 160', () => {
    expect(follow(everyMinute(2 * HOUR), () => HOUR)).to.deep.equal(['0 began', '45 soon'])
    expect(follow(everyMinute(9 * DAY), () => 8 * DAY)).to.deep.equal(['0 began', '8640 soon', '10800 last'])
    const days = Array.from({ length: 160 }, (_, n) => n * DAY)
    expect(follow(days, () => 160 * DAY)).to.deep.equal(['0 began', `${153 * 1_440} soon`, `${159 * 1_440} last`])
  })

  it('do not come without a deadline, or after it', () => {
    expect(follow(everyMinute(DAY), () => null)).to.deep.equal(['0 began'])
    expect(follow(everyMinute(DAY), () => -HOUR)).to.deep.equal(['0 began'])
    expect(follow([0, 8 * DAY, 9 * DAY], () => 8 * DAY)).to.deep.equal(['0 began'])
    expect(follow(everyMinute(DAY), now => now)).to.deep.equal(['0 began'])
  })

  it('start again when the deadline moves', () => {
    const later = (now: number) => (now < 50 * MINUTE ? HOUR : 130 * MINUTE)
    expect(follow(everyMinute(3 * HOUR), later)).to.deep.equal(['0 began', '45 soon', '50 moved', '110 soon'])
    const earlier = (now: number) => (now < 10 * MINUTE ? DAY : 50 * MINUTE)
    expect(follow(everyMinute(HOUR), earlier)).to.deep.equal(['0 began', '10 moved', '40 soon'])
  })

  it('are not made up for one by one after a pause', () => {
    expect(follow([0, 8 * DAY - HOUR, 8 * DAY - MINUTE], () => 8 * DAY)).to.deep.equal(['0 began', '11460 last'])
  })
})
