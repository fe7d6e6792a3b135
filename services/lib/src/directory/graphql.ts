/** Reads whole collections from a subgraph, and refuses one that is broken, behind, or of another network. */
import type { Hash, Hex } from 'viem'
import { z } from 'zod'
import { type DirectoryChain, type Head, memoized } from './chain.ts'
import { SubgraphError } from './source.ts'

/** The most that graph-node gives of one collection in one answer. */
export const PAGE_SIZE = 1_000
const MAX_LAG_SECONDS = 60
const FIRST_BYTE_MS = 10_000
/** A long answer takes a phone its time. */
const LAST_BYTE_MS = 120_000
/** After a time-out, lists do not wait for the subgraph again for this long. */
const REST_MS = 60_000

export const hex = z.custom<Hex>(value => typeof value === 'string' && /^0x[0-9a-f]*$/.test(value))
export const whole = z.string().regex(/^\d+$/).transform(BigInt)

/** The schema of a row also gives the fields to ask for. */
export interface Collection<Row = { id: string }> {
  row: z.ZodType<Row>
  /** A row must match one of these filters. They hold only IDs, addresses and numbers, never a user's text. */
  where?: readonly string[]
}
type Collections = Record<string, Collection>
type Rows<C extends Collections> = { [Name in keyof C]: z.output<C[Name]['row']>[] }

export interface IndexedBlock {
  number: bigint
  hash: Hash
}

/** All rows are of one block. @throws SubgraphError */
export type ReadCollections = <C extends Collections>(
  head: Head,
  collections: C,
) => Promise<Rows<C> & { block: IndexedBlock }>

const statusSchema = z.object({
  _meta: z.object({
    hasIndexingErrors: z.boolean(),
    block: z.object({ number: z.int(), hash: hex, timestamp: z.int() }),
  }),
  protocols: z.array(z.object({ registry: hex.nullable() })),
})

function fieldsOf(schema: z.core.$ZodType): string {
  if (schema instanceof z.ZodNullable || schema instanceof z.ZodArray) return fieldsOf(schema.unwrap())
  if (!(schema instanceof z.ZodObject)) return ''
  const fields = Object.entries(schema.shape).map(([name, field]) => `${name}${fieldsOf(field)}`)
  return `{${fields.join(' ')}}`
}

function parse<T>(schema: z.ZodType<T>, value: unknown): T {
  const { success, data } = schema.safeParse(value)
  if (success) return data
  throw new SubgraphError("it cannot answer the directory's query: deploy the subgraph of this release")
}

export function connectSubgraph(chain: DirectoryChain, url: string): ReadCollections {
  const onChain = memoized<boolean>()
  let restsUntilMs = 0

  async function post(query: string): Promise<Record<string, unknown>> {
    if (Date.now() < restsUntilMs) throw new SubgraphError('it does not answer')
    const deadline = new AbortController()
    let timer = setTimeout(() => deadline.abort(), FIRST_BYTE_MS)
    let answer: unknown
    try {
      const headers = { 'content-type': 'application/json' }
      const body = JSON.stringify({ query })
      const response = await fetch(url, { method: 'POST', headers, body, signal: deadline.signal })
      clearTimeout(timer)
      timer = setTimeout(() => deadline.abort(), LAST_BYTE_MS)
      if (!response.ok) throw new SubgraphError(`it answers with HTTP ${response.status}`)
      answer = await response.json()
    } catch (error) {
      if (deadline.signal.aborted) restsUntilMs = Date.now() + REST_MS
      throw error instanceof SubgraphError ? error : new SubgraphError('it does not answer')
    } finally {
      clearTimeout(timer)
    }
    return parse(z.object({ data: z.record(z.string(), z.unknown()), errors: z.never().optional() }), answer).data
  }

  async function checkStatus(head: Head, data: unknown): Promise<IndexedBlock> {
    const { _meta: meta, protocols } = parse(statusSchema, data)
    const block = { number: BigInt(meta.block.number), hash: meta.block.hash }
    const lagSeconds = Number(head.timestamp) - meta.block.timestamp
    if (meta.hasIndexingErrors) throw new SubgraphError('it has indexing errors')
    if (lagSeconds > MAX_LAG_SECONDS) throw new SubgraphError(`it is ${lagSeconds} seconds behind the chain`)
    if (protocols[0]?.registry !== chain.manifest.registry.toLowerCase())
      throw new SubgraphError('it indexes another deployment')
    if (block.hash === head.hash || (await onChain(head.hash + block.hash, () => chain.hasBlock(block)))) return block
    // Its node may have a block that ours gets in a moment. No chain makes more than ten a second.
    const ahead = block.number - head.number
    if (ahead > 0n && ahead <= MAX_LAG_SECONDS * 10 && -lagSeconds <= MAX_LAG_SECONDS) return block
    throw new SubgraphError('it indexes another chain')
  }

  return async <C extends Collections>(head: Head, collections: C) => {
    const lists = Object.entries(collections).map(([name, one]) => ({ ...one, name, rows: [] as { id: string }[] }))
    let open = lists.filter(({ where }) => where?.length !== 0)
    let block: IndexedBlock | undefined
    do {
      const at = block ? `, block: {hash: "${block.hash}"}` : ''
      const queries = open.map(({ name, row, where = [''], rows }) => {
        const after = `id_gt: "${rows.at(-1)?.id ?? '0x'}"`
        const filters = where.map(one => `{${after} ${one}}`)
        const filter = filters.length > 1 ? `{or: [${filters}]}` : filters[0]
        return `${name}(first: ${PAGE_SIZE}, orderBy: id, where: ${filter}${at})${fieldsOf(row)}`
      })
      const data = await post(`{${block ? '' : fieldsOf(statusSchema).slice(1, -1)} ${queries.join(' ')}}`)
      block ??= await checkStatus(head, data)
      open = open.filter(({ name, row, rows }) => {
        const page = parse(z.array(row), data[name])
        if (page[0] && page[0].id <= (rows.at(-1)?.id ?? '')) throw new SubgraphError('it repeats a page')
        rows.push(...page)
        return page.length === PAGE_SIZE
      })
    } while (open.length > 0)
    return { ...(Object.fromEntries(lists.map(({ name, rows }) => [name, rows])) as Rows<C>), block } // as parsed
  }
}
