/** What rails ask of a network's services. A request counts once the admin lists its file under `rails`. */
import path from 'node:path'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { namedSources } from '@nexus/evidence/packs/named-sources'
import { inputError } from '@nexus/kit/errors'
import { address, readConfig, url } from '@nexus/runtime/config'
import { z } from 'zod'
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

const readRequests = ({ rails = [] }: NetworkFile, fileName: string) =>
  rails.map(name => ({ name, ...readConfig(path.resolve(path.dirname(fileName), name), requestSchema) }))

const isPublicSource = (dataset: string): boolean =>
  namedSources(loadCatalogue()).some(({ id }) => id === dataset.replace(/-at-.*/, ''))

/**
 * Adds the rails' gauges, tables, pools and registers. The file's own entries stay as they are.
 * @throws NexusError `bad-config`
 */
export function withRails(written: NetworkFile, fileName: string): NetworkFile {
  const file = structuredClone(written)
  const sold = file.payments?.premiums?.offers
  const tableUrls = new Map<string, string>()
  for (const { name, chainId, gauges, tables, offers, registers } of readRequests(file, fileName)) {
    const refuse = (problem: string) => inputError('bad-config', `${name}: ${problem}`, { file: name })
    if (chainId !== file.chain.id) throw refuse(`it is for chain ${chainId}, and ${fileName} for ${file.chain.id}`)
    for (const [dataset, { receivers, licence }] of Object.entries(gauges)) {
      const known = file.sources[dataset]
      if (known ? known.kind !== 'stations' : isPublicSource(dataset))
        throw refuse(`your operators know "${dataset}" as another source: ask the rail to rename it`)
      if (Object.hasOwn(written.sources, dataset)) continue
      // Rails can share a name: feeds name their sites, and a receiver cannot forge a reading.
      const others = known?.kind === 'stations' ? known.receivers : []
      if (known && known.licence !== licence)
        throw refuse(`another rail gives "${dataset}" the licence ${known.licence}: state it under "sources" yourself`)
      file.sources[dataset] = { kind: 'stations', receivers: [...new Set([...others, ...receivers])], licence }
    }
    for (const [dataset, { url: baseUrl, licence }] of Object.entries(tables)) {
      // A feed knows a table only by its name, so one rail would be paid on the other's weather.
      const isTaken = (tableUrls.get(dataset) ?? baseUrl) !== baseUrl || file.sources[dataset]?.kind === 'stations'
      if (isTaken || isPublicSource(dataset))
        throw refuse(`your operators know "${dataset}" as another source: ask the rail to rename it`)
      tableUrls.set(dataset, baseUrl)
      file.sources[dataset] ??= { kind: 'http', baseUrl, licence }
    }
    sold?.push(...offers.filter(({ pool }) => !sold.some(one => one.pool === pool)))
    for (const one of sold ?? []) if (offers.some(({ pool }) => pool === one.pool)) one.ofRail = true
    if (file.gasPayer) file.gasPayer.registers = [...new Set([...file.gasPayer.registers, ...registers])]
  }
  return file
}

/** What the rails ask for, and the file has no service for. */
export const listUnserved = (file: NetworkFile, fileName: string): string[] =>
  readRequests(file, fileName).flatMap(({ name, tables, offers, registers }) => [
    ...Object.entries(tables).flatMap(([dataset, table]) => {
      const own = file.sources[dataset]
      if (own?.kind === 'http' && own.baseUrl === table.url) return []
      return `you read "${dataset}" elsewhere than at ${table.url}, which ${name} names: check that it is the same table`
    }),
    ...(offers.length > 0 && !file.payments?.premiums ? [`you sell no cover of ${name}: add "payments.premiums"`] : []),
    ...(registers.length > 0 && !file.gasPayer ? [`you pay for no ballot of ${name}: add "gasPayer"`] : []),
  ])
