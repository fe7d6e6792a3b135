import { parseSeason, seasonsWithin } from '@nexus/cover/backtest/season'
import { feedOf } from '@nexus/cover/plan/feed'
import { checkService } from '@nexus/cover/plan/forecast-services'
import type { Plan } from '@nexus/cover/plan/schema'
import { planText } from '@nexus/cover/plan/words'
import { type Catalogue, loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { computeIndex } from '@nexus/evidence/packs/compute'
import { obtainSource, type SourceAccess } from '@nexus/evidence/packs/fetch'
import { ExitCode, NexusError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import { formatDay, SECONDS_PER_DAY } from '../../../../oracles/shared/calendar.ts'
import { emit } from '../shared/output.ts'
import { dayOf, planIn } from './file.ts'

interface CheckOptions {
  on?: string
  offline?: true
  json?: true
}

interface Finding {
  source: string
  /** `refused`: the plan must not be used as it is. */
  kind: 'refused' | 'warning' | 'fine'
  text: string
}

export async function checkPlan(file: string, { on, offline, json }: CheckOptions): Promise<void> {
  const plan = await planIn(file)
  const today = on === undefined ? Math.floor(Date.now() / 1000 / SECONDS_PER_DAY) : dayOf('--on', on)
  const season = seasonsWithin(parseSeason(plan.season), today, today + 366)[0]
  const seasonEnds = formatDay((season?.end ?? today) - 1)
  const catalogue = loadCatalogue()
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
  const isRefused = findings.some(({ kind }) => kind === 'refused')
  emit(json === true, { plan: plan.name, seasonEnds, ok: !isRefused, findings }, () =>
    [
      ...planText(plan),
      '',
      ...findings.map(({ source, kind, text }) => `${kind}: ${source}: ${text}`),
      isRefused
        ? `Do not use this plan in the season that ends on ${seasonEnds}: it would pay by mistake, or not at all`
        : `Nothing is known against this plan in the season that ends on ${seasonEnds}`,
    ]
      .map(printable)
      .join('\n'),
  )
  if (isRefused) process.exitCode = ExitCode.verification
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
