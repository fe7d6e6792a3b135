import { NODE_ID } from './config.ts'
import type { DataValue, Library, RawSession } from './library.ts'
import type { Sample, ServerUnit } from './value.ts'

/** What the gateway asks a server. Nodes are named as in the configuration. */
export interface Session {
  /** The server's time and that of its start, in unix seconds; undefined if it does not say. */
  times(): Promise<{ now: number | undefined; startedAt: number | undefined }>
  /** The URIs of its namespaces. */
  namespaces: readonly string[]
  read(nodes: readonly string[]): Promise<Sample[]>
  /** Undefined for a node that has no engineering unit, and a status for one whose unit cannot be read. */
  unitsOf(nodes: readonly string[]): Promise<(ServerUnit | string | undefined)[]>
  /** Whether the history has a value of this time or earlier. */
  reachesBack(node: string, at: number): Promise<boolean>
  /** Hands over the stored values from `from` to `to`, oldest first; some may come twice. @returns the status, if the server refuses */
  history(node: string, from: number, to: number, take: (sample: Sample) => void): Promise<string | undefined>
}

const VALUE = 13
/** As they were stored, with their source timestamps. */
const RAW_VALUES = { returnBounds: false, timestampsToReturn: 0 }
const [NAMESPACES, STARTED_AT, NOW] = ['i=2255', 'i=2257', 'i=2258']
/** Small controllers refuse longer requests. */
const NODES_A_REQUEST = 20
const VALUES_A_REQUEST = 1_000
const NO_HISTORY = /Bad(?:ServiceUnsupported|NotImplemented|NotSupported|HistoryOperation\w+|UserAccessDenied)/
const UNECE = 'http://www.opcfoundation.org/UA/units/un/cefact'

type Page = Awaited<ReturnType<RawSession['readHistoryValue']>>

const sampleOf = ({ statusCode, value, sourceTimestamp }: DataValue): Sample => ({
  status: statusCode.name,
  dataType: value.dataType,
  value: value.arrayType === 0 ? value.value : undefined,
  atMs: sourceTimestamp?.getTime(),
})

async function inParts<T, R>(items: readonly T[], ask: (some: T[]) => Promise<R[]>): Promise<R[]> {
  const answers: R[] = []
  for (let i = 0; i < items.length; i += NODES_A_REQUEST)
    answers.push(...(await ask(items.slice(i, i + NODES_A_REQUEST))))
  if (answers.length !== items.length) throw new Error(`${answers.length} answers for ${items.length} nodes`)
  return answers
}

function unitIn({ statusCode, value }: DataValue): ServerUnit | string | undefined {
  if (statusCode.name !== 'Good') return statusCode.name
  // an EUInformation, or null where nobody has filled it in
  const unit = value.value as { namespaceUri?: string; unitId?: number; displayName?: { text?: string } } | null
  const { namespaceUri, unitId = 0 } = unit ?? {}
  const isCoded = unitId > 0 && (!namespaceUri || namespaceUri.startsWith(UNECE))
  // the letters of the code are the bytes of the number
  const code = isCoded ? Buffer.from(unitId.toString(16), 'hex').toString('latin1') : ''
  const name = unit?.displayName?.text?.trim() ?? ''
  return code || name ? { code, name } : undefined
}

export async function openSession(library: Library, raw: RawSession): Promise<Session> {
  const read = (ids: readonly unknown[]) =>
    inParts(ids, some => raw.read(some.map(nodeId => ({ nodeId, attributeId: VALUE }))))
  const [list] = await read([NAMESPACES])
  const namespaces = Array.isArray(list?.value.value) ? list.value.value.map(String) : []
  const idOf = (node: string) => {
    const [, uri = '', identifier] = NODE_ID.exec(node) ?? []
    return `ns=${namespaces.indexOf(uri)};${identifier}`
  }
  // many controllers have no history service, and refuse the whole request instead of a node
  const readPage: RawSession['readHistoryValue'] = (...args) =>
    raw.readHistoryValue(...args).catch((error: Error) => {
      const [name] = NO_HISTORY.exec(error.message) ?? []
      if (!name) throw error
      return { statusCode: { name }, continuationPoint: null, historyData: null }
    })
  return {
    namespaces,
    async times() {
      const [now, startedAt] = (await read([NOW, STARTED_AT])).map(({ statusCode, value: { value } }) =>
        statusCode.name === 'Good' && value instanceof Date ? Math.floor(value.getTime() / 1_000) : undefined,
      )
      return { now, startedAt }
    },
    read: async nodes => (await read(nodes.map(idOf))).map(sampleOf),
    async unitsOf(nodes) {
      const paths = nodes.map(node => library.makeBrowsePath(idOf(node), '.EngineeringUnits'))
      const found = await inParts(paths, some => raw.translateBrowsePath(some))
      const units = await read(found.flatMap(({ targets }) => targets?.[0]?.targetId ?? []))
      return found.map(({ statusCode: { name }, targets }) => {
        const unit = targets?.[0] && units.shift()
        if (unit) return unitIn(unit)
        return ['Good', 'BadNoMatch', 'BadNodeIdUnknown', 'BadNodeIdInvalid'].includes(name) ? undefined : name
      })
    },
    async reachesBack(node, at) {
      // a start after the end asks for the newest value first
      const [start, end] = [new Date((at + 1) * 1_000), new Date(0)]
      const options = { ...RAW_VALUES, numValuesPerNode: 1 }
      const page = await readPage({ nodeId: idOf(node), continuationPoint: null }, start, end, options)
      return page.statusCode.name.startsWith('Good') && Boolean(page.historyData?.dataValues?.length)
    },
    async history(node, from, to, take) {
      const options = { ...RAW_VALUES, numValuesPerNode: VALUES_A_REQUEST }
      let start = from * 1_000
      let continuationPoint: Buffer | null = null
      let reached = -Infinity
      for (;;) {
        const page: Page = await readPage(
          { nodeId: idOf(node), continuationPoint },
          new Date(start),
          new Date(to * 1_000),
          options,
        )
        const { name } = page.statusCode
        if (!name.startsWith('Good') && name !== 'BadNoData') return name
        const samples = (page.historyData?.dataValues ?? []).map(sampleOf)
        samples.forEach(take)
        continuationPoint = page.continuationPoint?.length ? page.continuationPoint : null
        // some servers end a full page without saying that there is more
        if (!continuationPoint && samples.length < VALUES_A_REQUEST) return undefined
        const last = samples.at(-1)?.atMs ?? reached
        if (last <= reached) return 'its answers do not advance'
        reached = last
        if (continuationPoint) continue
        if (last >= to * 1_000) return undefined // start and end must differ
        start = last
      }
    },
  }
}
