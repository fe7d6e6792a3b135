import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { forecastOf } from './scenario.ts'

/** Gives the forecast of a day at `/ensembles/20270803` once it is published, like the service that the plan names. */
export async function serveForecasts() {
  let newest = ''
  const server = createServer((request, response) => {
    const [, year, month, day] = /^\/ensembles\/(\d{4})(\d{2})(\d{2})$/.exec(request.url ?? '') ?? []
    const issue = `${year}-${month}-${day}`
    const isPublished = day !== undefined && issue <= newest
    response.statusCode = isPublished ? 200 : 404
    response.setHeader('content-type', 'application/json')
    response.end(isPublished ? JSON.stringify(forecastOf(issue)) : '{}')
  })
  await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
  const { port } = server.address() as AddressInfo // it listens on a port
  return {
    url: `http://127.0.0.1:${port}/ensembles/`,
    /** Everything up to this day. */
    publish(issue: string): void {
      newest = issue
    },
    stop: () =>
      new Promise<void>(resolve => {
        server.closeAllConnections()
        server.close(() => resolve())
      }),
  }
}
