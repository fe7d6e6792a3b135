import { canonicalJson } from '@nexus/kit/canonical'
import type { FeedSpec } from '@nexus/kit/feed'
import { choicesIn, hasOwnServer } from '../packs/named-sources.ts'
import type { Service } from '../packs/service.ts'
import type { BuildInput } from './build.ts'
import type { CodeBundle } from './code.ts'

interface CataloguedCode {
  entry: string
  codeFiles: CodeBundle['files']
}

/** The part of the catalogue of packs that sealing needs. */
export interface CodeCatalogue {
  packs(): readonly {
    id: string
    version: string
    models: readonly { id: string; version: string; listed?: boolean }[]
    datasets: readonly (Pick<FeedSpec['source'], 'adapter' | 'options'> &
      Pick<FeedSpec, 'uncertainty'> & { id: string; service?: Service })[]
  }[]
  model(id: string, version?: string): CataloguedCode
  source(adapter: string, codeHash?: string): CataloguedCode
}

/** Whoever describes a source may own it: only a pack can vouch for what it says of itself. */
const DESCRIBED = 'series'

/** Whether a pack lists the feed's data set just as the feed describes it. Other adapters read sources of a known form. */
const isVouchedFor = (catalogue: CodeCatalogue, { source: { adapter, dataset, options }, uncertainty }: FeedSpec) =>
  adapter !== DESCRIBED ||
  catalogue
    .packs()
    .flatMap(({ datasets }) => datasets)
    .some(({ service, ...one }) => {
      if (one.id !== dataset || one.adapter !== adapter) return false
      if (canonicalJson(one.uncertainty) !== canonicalJson(uncertainty)) return false
      if (service === undefined) return canonicalJson(one.options) === canonicalJson(options)
      return !hasOwnServer({ ...one, service }) && choicesIn({ ...one, service }, options) !== null
    })

const bundle = ({ entry, codeFiles }: CataloguedCode): CodeBundle => ({ entry, files: codeFiles })

/** The pack that vouches for a feed's model and source; null if none does. */
export function findVouchingPack(catalogue: CodeCatalogue, feed: FeedSpec): BuildInput['catalogue'] {
  const pack = catalogue
    .packs()
    .find(({ models }) =>
      models.some(({ id, version, listed = true }) => listed && id === feed.model && version === feed.modelVersion),
    )
  return pack === undefined || !isVouchedFor(catalogue, feed) ? null : { pack: pack.id, version: pack.version }
}

/** The code of a feed, and the pack that vouches for it, for buildPack. @throws NexusError of the catalogue */
export function codeOfFeed(
  catalogue: CodeCatalogue,
  feed: FeedSpec,
): Pick<BuildInput, 'model' | 'source' | 'catalogue'> {
  return {
    model: bundle(catalogue.model(feed.model, feed.modelVersion)),
    source: bundle(catalogue.source(feed.source.adapter, feed.source.codeHash)),
    catalogue: findVouchingPack(catalogue, feed),
  }
}
