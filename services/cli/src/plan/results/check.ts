import type { Progress } from '@nexus/cover/plan/results/progress'
import type { ResultsPlan } from '@nexus/cover/plan/results/read'
import { checkSites, readLastWeek, type SiteState } from '@nexus/cover/plan/results/sites'
import { budgetOf, resultsPlanText } from '@nexus/cover/plan/results/words'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { ExitCode } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import { type LookOptions, look } from '../../shared/look.ts'
import { emit, type Row, rows } from '../../shared/output.ts'
import { lostText, resultText, siteText } from './text.ts'

type Options = LookOptions & { offline?: true; receiver: readonly string[] }

/** `lastWeek` is absent if no receiver was asked. */
type CheckedSite = SiteState & { lastWeek?: Progress | null }

export async function checkResultsPlan(plan: ResultsPlan, options: Options): Promise<void> {
  const { offline, receiver: receivers, json } = options
  const sites: CheckedSite[] = offline
    ? []
    : await look(options, async network => {
        const states = await checkSites(network, plan)
        if (receivers.length === 0 || states.some(({ refusal }) => refusal !== null)) return states
        const weeks = await readLastWeek({ network, catalogue: loadCatalogue(), receivers }, plan)
        return states.map((state, n) => ({ ...state, lastWeek: weeks[n] ?? null }))
      })
  const ok = sites.every(({ refusal, problem, lastWeek }) => !refusal && !problem && lastWeek !== null)
  emit(json === true, { plan: plan.name, ok, ...budgetOf(plan), sites }, () =>
    [
      ...resultsPlanText(plan).map(printable),
      ...(offline ? [] : ['', rows(ok ? 'All sites can earn' : 'Some sites cannot earn', sites.flatMap(siteRows))]),
    ].join('\n'),
  )
  if (!ok) process.exitCode = ExitCode.verification
}

function siteRows({ lastWeek, ...site }: CheckedSite): Row[] {
  const state: Row = [site.name, siteText(site)]
  if (lastWeek === undefined) return [state]
  if (lastWeek === null) return [state, ['', 'last 7 days: no readings at the receivers']]
  const facts = [resultText(lastWeek.result, site.unit), lostText(lastWeek.lostSeconds)]
  return [state, ['', `last 7 days: ${facts.filter(Boolean).join('; ')}`]]
}
