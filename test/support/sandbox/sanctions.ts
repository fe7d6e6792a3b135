import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'

export interface Listed {
  id: string
  name: string
  birthDate?: string
}

type Properties = Record<string, string[] | undefined>
type Reply = [status: number, body: object]

const WATCHMAN_FIELDS = ['type', 'name', 'birthDate', 'minMatch', 'limit', 'address']

/**
 * A made-up list of sanctions on this machine, behind the interfaces of two services. It finds only equal names, and answers 500 for "Server Error".
 * - Watchman, as in moov-io/watchman at d299005f (`docs/api.yaml`, `internal/search/api_search.go`): it rejects unknown parameters, and writes null for
 *   an empty result.
 * - yente, as in opensanctions/yente at 916a474 (`yente/routers/match.py`, `yente/data/common.py`): results below the threshold have `match: false`.
 * @param key if given, yente needs `Authorization: ApiKey`, as the hosted service does
 */
export async function serveSanctions(listed: Listed[], key?: string) {
  /** What was asked about each person. */
  const queries: Properties[] = []
  const find = (query: Properties) => {
    queries.push(query)
    if (query['name']?.[0] === 'Server Error') throw new Error('internal error')
    return listed.filter(({ name }) => name === query['name']?.[0])
  }
  function watchman(parameters: URLSearchParams): Reply {
    const names = [...parameters.keys()]
    const extra = names.filter(name => !WATCHMAN_FIELDS.includes(name))
    if (extra.length > 0) return [400, { error: `extra/unused query parameters in request: ${extra}` }]
    const entities = find(Object.fromEntries(names.map(name => [name, parameters.getAll(name)])))
      .map(({ id, name, birthDate }) => ({
        name,
        entityType: 'person',
        sourceList: 'un_csl',
        sourceID: id,
        person: { name, birthDate: birthDate ? `${birthDate}T00:00:00Z` : null },
        match: 0.81,
      }))
      .filter(({ match }) => match >= Number(parameters.get('minMatch')))
    return [200, { query: { name: parameters.get('name') }, entities: entities.length > 0 ? entities : null }]
  }
  function yente(body: string, threshold: number): Reply {
    const asked = (JSON.parse(body) as { queries: Record<string, { properties: Properties }> }).queries
    const responses = Object.entries(asked).map(([label, query]) => {
      const results = find(query.properties).map(({ id, name, birthDate }) => {
        const score = birthDate && query.properties['birthDate']?.every(day => day !== birthDate) ? 0.6 : 1
        const properties = { name: [name], ...(birthDate && { birthDate: [birthDate] }) }
        return {
          id,
          caption: name,
          schema: 'Person',
          properties,
          datasets: ['un_sc_sanctions'],
          score,
          match: score >= threshold,
        }
      })
      return [label, { status: 200, results, total: { value: results.length, relation: 'eq' }, query }]
    })
    return [200, { responses: Object.fromEntries(responses), limit: 5 }]
  }
  function answer(route: string, parameters: URLSearchParams, authorization: string | undefined, body: string): Reply {
    const version = `v${listed.length}`
    if (route === 'GET /v2/listinfo')
      return [200, { lists: { un_csl: listed.length }, listHashes: { un_csl: version } }]
    if (route === 'GET /v2/search') return watchman(parameters)
    if (route === 'GET /catalog') return [200, { datasets: [{ name: 'default', version, index_version: version }] }]
    if (route !== 'POST /match/default') return [404, { detail: 'Not Found' }]
    if (key !== undefined && authorization !== `ApiKey ${key}`) return [401, { detail: 'No API key provided.' }]
    return yente(body, Number(parameters.get('threshold') ?? 0.7))
  }
  const server = createServer(async (request, response) => {
    const { pathname, searchParams } = new URL(request.url ?? '/', 'http://localhost')
    const [status, body] = await text(request)
      .then(sent => answer(`${request.method} ${pathname}`, searchParams, request.headers.authorization, sent))
      .catch((): Reply => [500, { detail: 'Internal Server Error' }])
    response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body))
  })
  await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, // it listens on a port
    queries,
    async close() {
      server.closeAllConnections()
      await new Promise(resolve => server.close(resolve))
    },
  }
}
