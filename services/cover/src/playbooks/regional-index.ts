/** Gives a cover on other rails' evidence the pin that names them. */
import type { IndexPin } from '@nexus/evidence/indices/pin'
import { inputError } from '@nexus/kit/errors'
import type { WrittenDesign } from '../design/schema.ts'
import { isExpression } from '../sheet/schema.ts'
import { DEFAULT_NOTICE_DAYS, publishedPeriodSchema } from './index-fields.ts'
import { listSignalNames, type PlaybookOf, type Playbooks } from './schema.ts'
import { findSignal, variableName } from './signal.ts'

/** A member may be so much later than it says before it counts as missing. */
const SPARE_DAYS = 14
const MAX_GAP_DAYS = 150

const refuse = (problem: string) => inputError('bad-playbook', problem)

/** The fields of the design that follow from its members. There are none for any other cover. @throws NexusError `bad-playbook` */
export function bindMembers(book: Playbooks, cover: PlaybookOf<'cover'>): Partial<WrittenDesign> {
  const signals = listSignalNames(cover).map(name => ({ name, ...findSignal(book, name) }))
  const members = signals.flatMap(({ name, evidence, calendar, ...signal }) => {
    if (!evidence) return []
    const period = publishedPeriodSchema.safeParse(calendar).data
    if (!evidence.pinned || !period) throw refuse(`the member "${name}" is not pinned: run nexus rail plan`)
    return { name, variable: variableName(name, signal), period, ...evidence, ...evidence.pinned }
  })
  const [first] = members
  if (!first) {
    if (cover.noticeDays === undefined) return {}
    throw refuse('"noticeDays" is for a cover on other rails\' evidence: remove it')
  }
  const other = signals.find(({ evidence }) => !evidence)
  if (other)
    throw refuse(
      `an index over rails reads only their evidence, and the signal "${other.name}" has none: let a rail publish it, or remove it from the cover`,
    )
  requireTerms(cover)
  for (const field of ['rail', 'feed'] as const) {
    const twins = [...Map.groupBy(members, one => one[field]).values()].find(all => all.length > 1)
    if (twins)
      throw refuse(
        `${twins.map(({ name }) => name).join(' and ')} name the same ${field}, which would count as several members: keep one`,
      )
  }
  const slowest = members.reduce((a, b) => (b.delayDays > a.delayDays ? b : a))
  const gapDays = cover.gaps?.waitDays ?? Math.min(MAX_GAP_DAYS, slowest.delayDays + SPARE_DAYS)
  if (gapDays <= slowest.delayDays)
    throw refuse(
      `the values of "${slowest.name}" come ${slowest.delayDays} days late, and would be missing after ${gapDays}: raise "waitDays" in "gaps", or remove it`,
    )
  const { chainId, registry, termsStore, attestations } = first
  const pinned: IndexPin['members'] = members.map(({ variable, timelock, feed, period, minLevel = 1 }) => ({
    variable,
    rail: timelock,
    feedId: feed,
    period,
    minEql: minLevel,
  }))
  const noticeDays = cover.noticeDays ?? DEFAULT_NOTICE_DAYS
  return {
    // The wording adds the publishers of the other variables.
    source: `the final evidence of rail ${first.rail} (${first.variable})`,
    gaps: { maxFilled: 0, waitDays: gapDays },
    early: false,
    indexPin: { chainId, registry, termsStore, attestations, noticeDays, gapDays, members: [...pinned] },
  }
}

function requireTerms({ index, phases, gaps = {}, early, utcOffset, pack }: PlaybookOf<'cover'>): void {
  if (!(phases ?? [{ index }]).every(phase => isExpression(phase.index ?? index)))
    throw refuse(
      'an index over rails is an expression: write "index" as steps, one for each member and one for their sum',
    )
  const filling = Object.keys(gaps).find(field => field !== 'waitDays')
  if (filling)
    throw refuse(`a missing member is unknown, and nothing stands in for it: remove "${filling}" from "gaps"`)
  if (early || phases?.some(phase => phase.early))
    throw refuse('an index over rails waits for its members, so it never pays early: remove "early"')
  if (utcOffset) throw refuse('members publish by periods of UTC: remove "utcOffset"')
  if (pack) throw refuse('an index over rails has terms of its own: remove "pack"')
}
