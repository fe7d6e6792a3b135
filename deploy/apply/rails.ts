/** What rails ask of a network's services. A request counts once the admin lists its file under `rails`. */
import path from 'node:path'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { namedSources } from '@nexus/evidence/packs/named-sources'
import { inputError } from '@nexus/kit/errors'
import { address, readConfig, url } from '@nexus/runtime/config'
import { z } from 'zod'
import { findAppliedSource, isAppliedPool } from './applied.ts'
import { paymentsSchema } from './payments/schema.ts'
import type { NetworkFile } from './schema.ts'

const offer = paymentsSchema.shape.premiums.unwrap().shape.offers.unwrap().element

/** It can name no file, login or rate of the network. */
const requestSchema = z.strictObject({
  version: z.literal(1),
  chainId: z.int(),
  /** By dataset. */
  gauges: z.record(z.string(), z.strictObject({ receivers: z.array(url).min(1).max(31), licence: z.string().min(1) })),
  tables: z
    .record(z.string(), z.strictObject({ url: z.url({ protocol: /^https?$/ }), licence: z.string().min(1) }))
    .default({}),
  offers: z.array(offer.omit({ rate: true, ofRail: true })),
  registers: z.array(address),
})
export type RailRequest = z.input<typeof requestSchema>
type Request = z.output<typeof requestSchema>
type Source = NetworkFile['sources'][string]

const readRequests = ({ rails = [] }: NetworkFile, fileName: string) =>
  rails.map(name => ({ name, ...readConfig(path.resolve(path.dirname(fileName), name), requestSchema) }))

const isPublicSource = (dataset: string): boolean =>
  namedSources(loadCatalogue()).some(({ id }) => id === dataset.replace(/-at-.*/, ''))

/** By dataset. */
function listAsked({ gauges, tables }: Request): [string, Source][] {
  return [
    ...Object.entries(gauges).map(([dataset, one]): [string, Source] => [dataset, { kind: 'stations', ...one }]),
    ...Object.entries(tables).map(([dataset, { url: baseUrl, licence }]): [string, Source] => [
      dataset,
      { kind: 'http', baseUrl, licence },
    ]),
  ]
}

/**
 * Rails can share a name for gauges: feeds name their sites, and a receiver cannot forge a reading. But a feed knows a table only by its
 * name, so one rail would be paid on the other's weather.
 */
function canShare(a: Source, b: Source): boolean {
  if (a.kind === 'stations' && b.kind === 'stations') return true
  return a.kind === 'http' && b.kind === 'http' && a.baseUrl === b.baseUrl
}

/** Of rails that mean different things by one name, none takes it from the source that operators read already. */
function chooseSource(asked: readonly Source[], applied: () => Source | undefined): Source | undefined {
  const chosen = asked.every(a => asked.every(b => canShare(a, b))) ? asked[0] : applied()
  if (chosen?.kind !== 'stations') return chosen
  const receivers = asked.flatMap(one => (one.kind === 'stations' ? one.receivers : []))
  return receivers.length > 0 ? { ...chosen, receivers: [...new Set(receivers)] } : chosen
}

/** The datasets of a request that the network knows as something else, or has given to nobody. */
function listClashes({ sources }: NetworkFile, all: readonly Request[], request: Request): string[] {
  const isContested = (dataset: string, own: Source) =>
    all.flatMap(listAsked).some(([name, other]) => name === dataset && !canShare(own, other))
  return listAsked(request).flatMap(([dataset, own]) => {
    const known = Object.hasOwn(sources, dataset) ? sources[dataset] : undefined
    if (own.kind === 'stations') return known?.kind === 'stations' ? [] : dataset
    if (!known || known.kind === 'stations' || isPublicSource(dataset)) return dataset
    // The admin's own entry may be a mirror, unless another rail asks for the name too.
    return !canShare(own, known) && isContested(dataset, own) ? dataset : []
  })
}

/**
 * Adds the rails' gauges, tables, pools and registers. The file's own entries stay as they are. A rail whose name for a source clashes
 * gets no new pool sold, and holds up no other.
 * @throws NexusError `bad-config`
 */
export function withRails(written: NetworkFile, fileName: string): NetworkFile {
  const file = structuredClone(written)
  const requests = readRequests(file, fileName)
  for (const { name, chainId } of requests)
    if (chainId !== file.chain.id)
      throw inputError('bad-config', `${name}: it is for chain ${chainId}, and ${fileName} for ${file.chain.id}`, {
        file: name,
      })
  for (const [dataset, asked] of Map.groupBy(requests.flatMap(listAsked), ([dataset]) => dataset)) {
    if (Object.hasOwn(written.sources, dataset) || isPublicSource(dataset)) continue
    const source = chooseSource(
      asked.map(([, one]) => one),
      () => findAppliedSource(fileName, dataset),
    )
    if (
      source?.kind === 'stations' &&
      asked.some(([, one]) => one.kind === 'stations' && one.licence !== source.licence)
    )
      throw inputError(
        'bad-config',
        `${fileName}: its rails give "${dataset}" different licences: state it under "sources" yourself`,
        { file: fileName },
      )
    if (source) file.sources[dataset] = source
  }
  const sold = file.payments?.premiums?.offers ?? []
  for (const request of requests) {
    const hasClash = listClashes(file, requests, request).length > 0
    for (const offer of request.offers) {
      const own = sold.find(({ pool }) => pool === offer.pool)
      if (own) own.ofRail = true
      else if (!hasClash || isAppliedPool(fileName, offer.pool)) sold.push({ ...offer, ofRail: true })
    }
    if (file.gasPayer) file.gasPayer.registers = [...new Set([...file.gasPayer.registers, ...request.registers])]
  }
  return file
}

/** What the rails ask for, and the file has no service for. */
export const listUnserved = (file: NetworkFile, fileName: string): string[] =>
  readRequests(file, fileName).flatMap((request, _, all) => {
    const { name, offers, registers } = request
    const clashes = listClashes(file, all, request)
    return [
      ...listAsked(request).flatMap(([dataset, asked]) => {
        const known = file.sources[dataset]
        if (!known || clashes.includes(dataset))
          return `you sell no new pool of ${name}: your operators or another rail know "${dataset}" as another source, on which its covers would pay. Ask the rail to rename it, or state the right one under "sources"`
        if (asked.kind !== 'http' || canShare(known, asked)) return []
        return `you read "${dataset}" elsewhere than at ${asked.baseUrl}, which ${name} names: check that it is the same table`
      }),
      ...(offers.length > 0 && !file.payments?.premiums
        ? [`you sell no cover of ${name}: add "payments.premiums"`]
        : []),
      ...(registers.length > 0 && !file.gasPayer ? [`you pay for no ballot of ${name}: add "gasPayer"`] : []),
    ]
  })
