/** Decides whether a feed reads only the signals of a rail's file. The chain compares models, and one model runs every term sheet. */

import { EVIDENCE_DATASET } from '@nexus/evidence/indices/pin'
import { toNamedSource } from '@nexus/evidence/marketplace/source'
import { type FeedDataset, fallbackOf, listDatasets, PLAN } from '@nexus/evidence/packs/feed-sources'
import type { Datasets } from '@nexus/evidence/packs/named-sources'
import { findPublisher } from '@nexus/evidence/packs/publishers'
import { NexusError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import { FALLBACK } from '../../../../oracles/sources/variables/names.ts'
import { bindFeed } from '../design/named-feed.ts'
import { slug } from '../design/slug.ts'
import { EXPRESSION, indexText } from '../sheet/schema.ts'
import { expressionOfModel } from '../sheet/simple-models.ts'
import { USUAL_VARIABLES } from '../sheet/variables.ts'
import { type DesignContext, paysOnGauges } from './compile.ts'
import { readsMeter } from './meters.ts'
import { listPlaybooks, listSignalNames, type PlaybookOf, type Playbooks, type Signal } from './schema.ts'
import { datasetOf, variableName } from './signal.ts'

export interface SignalDeps extends Pick<DesignContext, 'register'> {
  catalogue: Datasets
}

interface UsedSignal extends Signal {
  covers: readonly PlaybookOf<'cover'>[]
}

/** The options that choose among the series of a dataset. */
const SELECTORS = ['address', 'value', 'where', 'station']

const isSame = (a: unknown, b: unknown): boolean => `${a ?? ''}` === `${b ?? ''}`
const wordsIn = (index: string): string[] => (expressionOfModel(index) ?? index).match(/[\p{L}\p{N}_]+/gu) ?? []

/** The datasets of a feed that are no signal of the file. */
export function listOtherDatasets(deps: SignalDeps, book: Playbooks, feed: FeedSpec): FeedDataset[] {
  const covers = listPlaybooks(book, 'cover').map(([, cover]) => cover)
  const signals = Object.entries(book.signals).map(([name, signal]) => ({
    ...signal,
    ...(book.features.describesSignals && { variable: variableName(name, signal) }),
    covers: covers.filter(cover => listSignalNames(cover).includes(name)),
  }))
  return listDatasets(feed).filter(read => !signals.some(signal => isOfSignal(deps, signal, feed, read)))
}

function isOfSignal(deps: SignalDeps, signal: UsedSignal, feed: FeedSpec, read: FeedDataset): boolean {
  const { adapter, dataset, options, part } = read
  const { forecast, fallback, gauges } = signal
  if (signal.evidence) return readsMember(signal, feed, read)
  if (signal.meters) return readsMeter(signal, deps.register, read)
  if (adapter === PLAN) return !!forecast && SELECTORS.every(key => isSame(options[key], forecast.options[key]))
  if (adapter === 'stations')
    return (
      isSame(`${options['register']}`.toLowerCase(), deps.register?.toLowerCase()) &&
      isSame(options['metric'], signal.metric) &&
      isSame(`${options['sites']}`.toLowerCase().split(',').sort(), Object.values(gauges ?? {}).sort())
    )
  if (part?.endsWith(FALLBACK) || dataset === fallbackOf(feed))
    return (
      !!fallback &&
      (isOfSource(deps, signal, fallback.feed ?? { source: fallback.source }, read) ||
        (dataset === slug(fallback.source) && isSame(options['address'], fallback.settings['address'])))
    )
  if (signal.feed) return isOfSource(deps, signal, signal.feed, read)
  const url = findPublisher(feed, dataset)?.url
  if (url && signal.url && url !== signal.url) return false
  const variable = part ?? wordsIn(feed.model).find(word => Object.hasOwn(USUAL_VARIABLES, word))
  return isOfTable(signal, variable, read)
}

/** The pin of an index states each member in these words. */
const readsMember = ({ evidence }: Signal, { datasetVersion }: FeedSpec, { dataset, part }: FeedDataset): boolean =>
  dataset === EVIDENCE_DATASET &&
  datasetVersion.includes(`; member=${part} rail=${evidence?.pinned?.timelock} feed=${evidence?.feed} `)

/** Its own variable, and every name in the indexes of its covers. */
function listNames({ variable, covers }: UsedSignal): string[] {
  const indexes = covers.flatMap(({ index, phases }) => phases?.map(phase => phase.index ?? index) ?? [index])
  return [variable ?? [], ...indexes.map(index => wordsIn(indexText(index)))].flat()
}

function isOfSource(
  { catalogue }: SignalDeps,
  signal: UsedSignal,
  feed: NonNullable<Signal['feed']>,
  read: FeedDataset,
) {
  const ofPacks = signal.covers.flatMap(({ pack }) =>
    pack?.source ? toNamedSource(pack.source, pack.componentId) : [],
  )
  const known = { datasets: () => [...catalogue.datasets(), ...ofPacks] }
  const binds = (choices: typeof feed) => {
    try {
      return [bindFeed(known, choices, signal.coordinates, { model: EXPRESSION, unit: null })]
    } catch (error) {
      // Most names of an index are no variable of the source.
      if (error instanceof NexusError) return []
      throw error
    }
  }
  const named = listNames(signal).flatMap(variable => binds({ variable, ...feed }))
  return (named.length > 0 ? named : binds(feed)).some(
    ({ dataset, options }) =>
      dataset === read.dataset && SELECTORS.every(key => isSame(options[key], read.options[key])),
  )
}

function isOfTable(signal: UsedSignal, variable: string | undefined, { dataset, options }: FeedDataset): boolean {
  const names = listNames(signal)
  if (variable !== undefined && names.length > 0 && !names.includes(variable)) return false
  if (paysOnGauges(signal) && (variable === undefined || variable === signal.metric)) return false
  return (signal.covers.length > 0 ? signal.covers : [undefined]).some(cover => {
    const own = { ...cover?.variables?.[`${variable}`], ...signal.variables?.[`${variable}`] }
    const stated: Record<string, unknown> = { ...cover?.settings, ...signal.settings, ...own.settings }
    if (signal.column && (variable ?? signal.variable) === signal.variable) stated['value'] = signal.column
    if (own.column) stated['value'] = own.column
    const name = cover?.pack?.dataset ?? datasetOf(signal)
    // A reader finds what the file does not state, but never an address. It may write a station as a condition.
    const isChosen = (key: string) =>
      (key !== 'address' && stated[key] === undefined) ||
      isSame(stated[key], options[key]) ||
      (key === 'station' && `${options['where']}`.endsWith(`=${stated[key]}`))
    return dataset === (paysOnGauges(signal) ? `${name}-table` : name) && SELECTORS.every(isChosen)
  })
}
