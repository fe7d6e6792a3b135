import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import { withVersions } from '@nexus/evidence/packs/versions'
import type { FeedSpec } from '@nexus/kit/feed'
import { namesIn, readRule } from '../../../../oracles/models/plan/rule.ts'
import { findLastingMinutes, planVersions } from './lasting.ts'
import type { Plan, PlanCondition, PlanPhase, PlanSource } from './schema.ts'

type Settings = Readonly<Record<string, string>>

/** With the ten minutes at which observatories poll, a change of a source is evaluated within the hour. */
export const EVERY_MINUTES = 30

/** The rule of a phase, and when nothing is paid. */
export const ruleOf = ({ stop }: Pick<Plan, 'stop'>, { when }: Pick<PlanPhase, 'when'>): string =>
  stop === undefined ? when : `(${when}) and not (${stop})`

/** The highest value counts, unless the plan says otherwise. */
const OF_VALUES: Settings = { operation: 'most', by: 'value' }

const conditionSettings = (condition: PlanCondition, plan: Plan): Settings => {
  const source = plan.sources[condition.source]
  const lastsMinutes = findLastingMinutes(plan, condition) ?? undefined
  const given = Object.fromEntries(
    Object.entries({ ...condition, lastsMinutes }).flatMap(([name, value]) =>
      value === undefined ? [] : [[name, `${value}`]],
    ),
  )
  return source?.kind === 'forecast' || source?.kind === 'gauge' ? { ...OF_VALUES, ...given } : given
}

function sourceOptions(plan: Plan, name: string, source: PlanSource): Settings {
  if (source.kind !== 'decision') return { kind: source.kind, ...source.options }
  const people = source.people.map(({ account }) => account.toLowerCase()).join()
  return { kind: source.kind, address: source.address, plan: plan.name, decision: name, people }
}

const prefixed = (name: string, settings: Settings) =>
  Object.entries(settings).map(([setting, value]) => [`${name}.${setting}`, value] as const)

/** The feed that operators compute each day for a phase: 1 if its rule holds, 0 if not. @throws NexusError */
export function feedOf(plan: Plan, phase: Pick<PlanPhase, 'when'>, catalogue: Catalogue): FeedSpec {
  const rule = ruleOf(plan, phase)
  const conditions = [...new Set(namesIn(readRule(rule)))].flatMap(name => {
    const condition = plan.conditions[name]
    return condition === undefined ? [] : [[name, condition] as const]
  })
  const names = [...new Set(conditions.map(([, { source }]) => source))]
  const sources = names.flatMap(name => {
    const source = plan.sources[name]
    return source === undefined ? [] : [[name, source] as const]
  })
  const models = sources.flatMap(([, source]) =>
    source.kind === 'forecast' ? [`${source.model}, thresholds of ${source.thresholdsFrom}`] : [],
  )
  const versions = planVersions(plan)
  const isDaily = versions?.models?.['plan'] === '1.0.0'
  return feedSpecFor({
    catalogue: withVersions(catalogue, versions),
    model: 'plan',
    adapter: 'plan',
    uncertainty: plan.uncertainty ?? null,
    params: Object.fromEntries([
      ['rule', rule],
      // A forecast is issued once a day. Other sources change at any time.
      ...(isDaily || sources.every(([, { kind }]) => kind === 'forecast') ? [] : [['everyMinutes', EVERY_MINUTES]]),
      ...conditions.flatMap(([name, one]) => prefixed(name, conditionSettings(one, plan))),
    ]),
    options: Object.fromEntries(sources.flatMap(([name, source]) => prefixed(name, sourceOptions(plan, name, source)))),
    dataset: names.join(),
    datasetVersion: [...new Set(models)].join('; ') || 'as published',
  })
}
