/** Makes a repeating feed of a signal with `publish`. It has no payout, so its values are never clamped. Node only. */
import { join } from 'node:path'
import { type Catalogue, loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import { editionWithPublishers } from '@nexus/evidence/packs/publishers'
import { settlingSeconds, sourceDelaySeconds } from '@nexus/evidence/packs/source-delay'
import { withVersions } from '@nexus/evidence/packs/versions'
import { listPeriods, type Period } from '@nexus/evidence/scope/repeats'
import { inputError, NexusError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { decide } from '../../../../oracles/models/expression/v3/decide.ts'
import { readDataOf } from '../../../../oracles/models/expression/versions.ts'
import { format } from '../../../../oracles/shared/decimal.ts'
import { fileName } from '../backtest/history/file-name.ts'
import { loadStudy } from '../backtest/node/load-study.ts'
import { editionOfReport, withGrid } from '../design/grid.ts'
import { listPublishers } from '../design/publishers.ts'
import { readWritten } from '../sheet/fit-history.ts'
import { type Past, readPast } from '../sheet/past.ts'
import { compile, sealed } from '../sheet/rule.ts'
import { EXPRESSION } from '../sheet/schema.ts'
import { findSpan } from '../sheet/seasons.ts'
import { phaseSource } from '../sheet/sources.ts'
import { compileDesign } from './compile.ts'
import { listOtherDatasets, type SignalDeps } from './feed-signals.ts'
import { DEFAULT_LATE_DAYS, findPeriod } from './index-fields.ts'
import { compilePublishers } from './publishers.ts'
import type { ReplayContext } from './replay.ts'
import { type Playbooks, playbookSchema } from './schema.ts'
import { findSignal } from './signal.ts'

export interface PublishedSignal {
  feed: FeedSpec
  period: Period
  /** A period's value is expected so many days after its end. The feed states that as its `gapDays`. */
  dueAfterDays: number
  /** The table `time,value` of what the feed would have said in the signal's history. */
  history: string
}

/** As in the expression language. */
const MAX_GAP_DAYS = 150

const refuse = (name: string, problem: string) => inputError('bad-playbook', `signals.${name}.publish: ${problem}`)

/** Any cover will do to read the signal as operators do. */
const ANY_COVER = { kind: 'cover', season: '01-01..12-31', pays: '0: 0 %, 1: 100 %', limit: '1 USD', gaps: {} }

/** @throws NexusError `bad-playbook`, and what a history is refused for */
export async function compilePublished(
  book: Playbooks,
  name: string,
  context: ReplayContext,
): Promise<PublishedSignal> {
  const { publish } = findSignal(book, name)
  if (!publish) throw refuse(name, 'it is missing')
  const { period, index, lateDays = DEFAULT_LATE_DAYS, decimals = 2 } = publish
  const cover = playbookSchema.parse({ ...ANY_COVER, signal: name, index })
  const written = compileDesign({ ...book, playbooks: { [name]: cover } }, name, context)
  const all: Catalogue = context.catalogue ?? loadCatalogue()
  const study = withGrid(await loadStudy(JSON.stringify(written), join(context.folder, name), all))
  const { design } = study
  const [phase] = design.phases
  if (!design.sheet || !phase) throw new Error(`the signal ${name} has made no term sheet`)
  const catalogue = withVersions(all, design.versions)
  const past = await readPast(study, catalogue, design.sheet)
  const source = fileName(study.file)
  const options = past.parts[0]?.reader.options ?? {}
  const { payout: _, decimals: __, ...params } = phase.params
  const specify = (gapDays: number) =>
    feedSpecFor({
      catalogue,
      model: EXPRESSION,
      params: { ...params, gapDays },
      ...phaseSource(catalogue, { design, source, readers: past.readers }, phase),
      datasetVersion: editionOfReport(
        { design, source, station: null, fallback: null, code: { options } },
        { edition: `each ${period}`, year: context.year },
      ),
      decimals,
      uncertainty: design.uncertainty,
    })
  const draft = specify(0)
  const delaySeconds = Math.max(sourceDelaySeconds(catalogue, draft), settlingSeconds(catalogue, draft))
  const dueAfterDays = lateDays + Math.ceil(delaySeconds / DAY)
  if (dueAfterDays >= MAX_GAP_DAYS)
    throw refuse(name, `its values come ${dueAfterDays} days late, and no index waits so long: use a quicker source`)
  const recipe = specify(dueAfterDays)
  const publishers = listPublishers({ ...written, publishers: compilePublishers(book, cover) }, recipe)
  const feed = { ...recipe, datasetVersion: editionWithPublishers(recipe.datasetVersion, publishers) }
  const rows = replay(feed, period, past)
  if (rows.length === 0)
    throw refuse(name, `no ${period} of ${source} has a value: check the signal's "calendar", "min" and "max"`)
  return { feed, period, dueAfterDays, history: ['time,value', ...rows, ''].join('\n') }
}

/**
 * Whether a rail's file publishes a feed: one of its signals has the feed's source, period and expression. The feed's ID cannot be
 * derived again, because it depends on the history, which is not on chain.
 */
export function publishesFeed(deps: SignalDeps & { catalogue: Catalogue }, book: Playbooks, feed: FeedSpec): boolean {
  return Object.entries(book.signals).some(([name, signal]) => {
    const { publish } = signal
    if (!publish || findPeriod(feed) !== publish.period) return false
    const cover = playbookSchema.parse({ ...ANY_COVER, signal: name, index: publish.index })
    const own = { ...book, signals: { [name]: signal }, playbooks: { [name]: cover } }
    try {
      const written = compileDesign(own, name, { railName: 'rail', register: deps.register, feePercent: 0 })
      const [phase] = readWritten(deps.catalogue, { ...written, pricing: {} }).phases
      return (
        phase?.params['expression'] === feed.params['expression'] && listOtherDatasets(deps, own, feed).length === 0
      )
    } catch (error) {
      // Members can adopt a file that no plan has checked.
      if (error instanceof NexusError) return false
      throw error
    }
  })
}

/** One row for each period of the history that has a value. */
function replay({ params, modelVersion }: FeedSpec, period: Period, { dataset, series, standIns }: Past): string[] {
  const rule = compile(params)
  const whole = { coverage: dataset.coverage, series, observations: dataset.observations.concat(standIns) }
  const data = sealed(() => readDataOf(modelVersion, rule, whole))
  const { from, to } = findSpan(data)
  if (!(from < to)) return []
  const dayOf = (time: number) => formatUtcSeconds(time).slice(0, 10)
  return listPeriods({ period, firstDay: dayOf(from) }, from, to - 1).flatMap(window => {
    const { scaled } = sealed(() => decide(rule, data, window))
    const time = dayOf(window.from).slice(0, period === 'month' ? 7 : 10)
    return scaled === null ? [] : `${time},${format(scaled, rule.decimals)}`
  })
}
