import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { computeIndex } from '@nexus/evidence/packs/compute'
import { obtainSource, type SourceAccess } from '@nexus/evidence/packs/fetch'
import { ExitCode, NexusError } from '@nexus/kit/errors'
import { formatDay, SECONDS_PER_DAY } from '../../../../oracles/shared/calendar.ts'
import { parseSeason, seasonsWithin } from '../backtest/season.ts'
import { feedOf } from './feed.ts'
import { checkService } from './forecast-services.ts'
import type { Plan } from './schema.ts'

export interface Finding {
  source: string
  /** `refused`: the plan must not be used as it is. */
  kind: 'refused' | 'warning' | 'fine'
  text: string
}

export interface PlanCheck {
  /** The last day of the current or next season. */
  seasonEnds: string
  /** False if a finding refuses the plan. */
  ok: boolean
  findings: readonly Finding[]
}

/**
 * Checks that the thresholds of a plan still hold in its next season and, unless `offline`, that its sources answer.
 * @param options.today days since 1970
 */
export async function checkPlan(
  plan: Plan,
  catalogue: Catalogue,
  options: { today: number; offline: boolean },
): Promise<PlanCheck> {
  const { today, offline } = options
  const season = seasonsWithin(parseSeason(plan.season), today, today + 366)[0]
  const seasonEnds = formatDay((season?.end ?? today) - 1)
  const findings = [
    ...Object.entries(plan.sources).flatMap(([source, one]): Finding[] => {
      if (one.kind !== 'forecast') return []
      const { refusals, warnings } = checkService(one.service, one.thresholdsFrom, seasonEnds)
      return [
        ...refusals.map((text): Finding => ({ source, kind: 'refused', text })),
        ...warnings.map((text): Finding => ({ source, kind: 'warning', text })),
      ]
    }),
    ...(offline ? [] : await askSources(plan, catalogue, today)),
  ]
  return { seasonEnds, ok: findings.every(({ kind }) => kind !== 'refused'), findings }
}

/** Reads each source as operators do, for the day before: the forecast of today may come later. */
async function askSources(plan: Plan, catalogue: Catalogue, today: number): Promise<readonly Finding[]> {
  const findings = new Map<string, Finding>()
  const window = { from: (today - 2) * SECONDS_PER_DAY, to: (today - 1) * SECONDS_PER_DAY }
  const clock = { nowSeconds: () => Math.floor(Date.now() / 1000) }
  for (const name of new Set(Object.values(plan.conditions).map(({ source }) => source))) {
    const condition = Object.keys(plan.conditions).find(one => plan.conditions[one]?.source === name) ?? ''
    const feed = feedOf({ ...plan, stop: undefined }, { when: condition }, catalogue)
    try {
      const { inputs } = await obtainSource({
        catalogue,
        feed,
        window,
        clock,
        sources: { [name]: accessTo(plan, name) },
      })
      const { read, result } = await computeIndex({ catalogue, feed, window, inputs })
      const isRead = result.index.value !== null
      const text = isRead ? (read[0]?.understood ?? '') : result.quality.flags.join('; ')
      findings.set(name, { source: name, kind: isRead ? 'fine' : 'refused', text })
    } catch (error) {
      if (!(error instanceof NexusError) || error.exitCode === ExitCode.bug) throw error
      const kind = error.exitCode === ExitCode.tryAgain ? 'warning' : 'refused'
      findings.set(name, { source: name, kind, text: error.message })
    }
  }
  return [...findings.values()]
}

/** Operators list these addresses themselves. */
function accessTo(plan: Plan, name: string): SourceAccess {
  const source = plan.sources[name]
  const address = source?.kind === 'decision' ? source.address : (source?.options['address'] ?? '')
  return { kind: 'http', baseUrl: address.replace(/[^/]*$/, ''), licence: 'unknown' }
}
