import { z } from 'zod'
import type { Ask } from '../../formats/counterpart.ts'
import { MAX_MATCHES, readAnswer, type Service, unclearAnswer } from './service.ts'

/** Watchman gives an exact name without other details about 0.81, so a higher limit can miss it. Its README uses 0.75. */
export const watchmanSchema = z.strictObject({ minMatch: z.number().gt(0).max(1).default(0.75) })

const listInfo = z.object({
  lists: z.record(z.string(), z.number()).nullish(),
  listHashes: z.record(z.string(), z.string()).nullish(),
})
const entity = z.object({
  name: z.string(),
  sourceList: z.string(),
  sourceID: z.string(),
  match: z.number(),
  person: z.object({ birthDate: z.string().nullish() }).nullish(),
})
/** Go writes an empty list as null. The echo of the query tells that from other JSON; older releases answer with `entities` alone. */
const entities = z.array(entity).nullable()
const found = z.object({ query: z.object({ name: z.string() }), entities }).or(z.strictObject({ entities }))

/** Moov's Watchman, version 2 of its API. */
export const watchman = (ask: Ask, { minMatch }: z.infer<typeof watchmanSchema>): Service => ({
  async version() {
    const { lists, listHashes } = readAnswer(await ask('GET', '/v2/listinfo'), listInfo)
    const loaded = Object.entries(lists ?? {}).filter(([, entries]) => entries > 0)
    // Without lists, it would find nobody.
    if (loaded.length === 0) throw unclearAnswer('Watchman has not loaded any list')
    return loaded.map(([list]) => `${list} ${listHashes?.[list]?.slice(0, 12) ?? ''}`.trim()).join(', ')
  },
  // It has no field for a country. As an `address`, a country is read as a street, and lowers the score of an exact name.
  async search({ name, birthDate }) {
    const query = new URLSearchParams({ type: 'person', name, minMatch: `${minMatch}`, limit: `${MAX_MATCHES}` })
    if (birthDate) query.set('birthDate', birthDate)
    const { entities } = readAnswer(await ask('GET', `/v2/search?${query}`), found)
    if (!entities?.length) return null
    return entities.map(one => ({
      id: `${one.sourceList}/${one.sourceID}`,
      name: one.name,
      lists: [one.sourceList],
      score: one.match,
      birthDate: one.person?.birthDate?.slice(0, 10) ?? '',
    }))
  },
})
