import type { Hex } from '@nexus/kit/canonical'
import type { FeedSpec } from '@nexus/kit/feed'
import { type CoverWindow, coverObjections, type Objection } from './rules.ts'
import type { Schedule, Scope } from './scope.ts'
import { scheduleFor } from './windows.ts'

export interface Member {
  operator: Hex
  scope: Scope
}

export interface Poll {
  /** The largest group of operators that sign the same windows of the cover. */
  agreeing: Member[]
  /** Their windows, if the cover pays on any reading. */
  schedule: Schedule | undefined
  /** Each objection of the others once, with the operators who have it. */
  objections: (Objection & { operators: Hex[] })[]
}

const OTHER_WINDOWS: Objection = {
  reason: 'other windows are listed for this cover than the rest of the committee has',
  remedy: 'Operators compare scope.schedules in their relayer.json',
}

const gridOf = (schedule: Schedule | undefined) =>
  schedule ? `${schedule.windowSeconds} ${schedule.stepSeconds} ${schedule.from % schedule.stepSeconds}` : 'whole'

/** Says which operators measure a cover, and why the others do not. @param sold the open covers on its feed */
export function pollOperators(
  members: readonly Member[],
  feed: FeedSpec,
  cover: CoverWindow,
  sold: readonly CoverWindow[],
): Poll {
  const answers = members.map(member => ({
    member,
    objections: coverObjections(member.scope, feed, cover, sold),
    schedule: cover.paysAnyReading ? scheduleFor(member.scope, feed, cover) : undefined,
  }))
  const willing = answers.filter(({ objections }) => objections.length === 0)
  const groups = [...Map.groupBy(willing, ({ schedule }) => gridOf(schedule)).values()]
  const [largest = []] = groups.sort((a, b) => b.length - a.length)
  const byText = new Map<string, Poll['objections'][number]>()
  for (const answer of answers.filter(one => !largest.includes(one)))
    for (const objection of answer.objections.length > 0 ? answer.objections : [OTHER_WINDOWS]) {
      const key = `${objection.reason} ${objection.remedy}`
      const known = byText.get(key) ?? { ...objection, operators: [] }
      known.operators.push(answer.member.operator)
      byText.set(key, known)
    }
  return {
    agreeing: largest.map(({ member }) => member),
    schedule: largest[0]?.schedule,
    objections: [...byText.values()],
  }
}
