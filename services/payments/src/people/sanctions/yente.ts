import { jsonOf } from '@nexus/runtime/http/transport'
import { z } from 'zod'
import type { Ask } from '../../formats/counterpart.ts'
import { MAX_MATCHES, readAnswer, type Service } from './service.ts'

export const yenteSchema = z.strictObject({
  dataset: z.string().regex(/^\w+$/).default('default'),
  /** Without it, the server's own applies. */
  threshold: z.number().gt(0).max(1).optional(),
})

const catalog = z.object({
  datasets: z.array(z.object({ name: z.string(), index_version: z.string().nullish() })),
})
const result = z.object({
  id: z.string(),
  caption: z.string(),
  score: z.number(),
  match: z.boolean(),
  datasets: z.array(z.string()).default([]),
  properties: z.object({ birthDate: z.array(z.string()).default([]) }),
})
const matched = z.object({
  responses: z.object({ payee: z.object({ status: z.literal(200).optional(), results: z.array(result) }) }),
})

/** OpenSanctions' yente, hosted or your own. */
export const yente = (ask: Ask, { dataset, threshold }: z.infer<typeof yenteSchema>): Service => ({
  // Only indexed datasets have a version: one that is a part of another has none of its own.
  async version() {
    const read = catalog.safeParse(jsonOf(await ask('GET', '/catalog')))
    const indexed = read.data?.datasets.filter(({ index_version }) => index_version) ?? []
    const own = indexed.filter(({ name }) => name === dataset)
    return (own.length > 0 ? own : indexed).map(one => `${one.name} ${one.index_version}`).join(', ')
  },
  async search({ name, birthDate, nationality, country }) {
    const given = Object.entries({
      name,
      birthDate,
      nationality: nationality?.toLowerCase(),
      country: country?.toLowerCase(),
    })
    const properties = Object.fromEntries(given.flatMap(([property, value]) => (value ? [[property, [value]]] : [])))
    const body = new TextEncoder().encode(JSON.stringify({ queries: { payee: { schema: 'Person', properties } } }))
    const route = `/match/${dataset}?limit=${MAX_MATCHES}${threshold === undefined ? '' : `&threshold=${threshold}`}`
    const { results } = readAnswer(await ask('POST', route, { body }), matched).responses.payee
    const matches = results
      .filter(({ match }) => match)
      .map(one => ({
        id: one.id,
        name: one.caption,
        lists: one.datasets,
        score: one.score,
        birthDate: one.properties.birthDate.join(', '),
      }))
    return matches.length > 0 ? matches : null
  },
})
