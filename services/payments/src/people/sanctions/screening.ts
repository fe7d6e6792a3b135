import { NexusError, tryAgainError } from '@nexus/kit/errors'
import { readLimited } from '@nexus/kit/read-file'
import { httpTransport } from '@nexus/runtime/http/transport'
import { z } from 'zod'
import { type Ask, asker } from '../../formats/counterpart.ts'
import { type Connection, readConnection } from '../../transfers/connections/connection.ts'
import type { Check, Screened } from './check-result.ts'
import { readAnswer, type Service, type Subject, unclearAnswer } from './service.ts'
import { watchman } from './watchman.ts'
import { yente } from './yente.ts'

export interface Screening {
  service: string
  /** Whether a hit comes with the entries that were found, so that a person can judge it. */
  showsMatches: boolean
  ask(payee: Subject): Promise<Check>
  /** Only the result. */
  check(payee: Subject): Promise<Screened>
  close(): void
}

/** How long the version of the lists is kept, and how long a service that is down is left alone. */
const PAUSE_MS = 60_000
const MAX_FAILURES = 16
const answer = z.object({ result: z.enum(['clear', 'hit']) })

/** A service, or an adapter in front of one, that answers `POST /screenings`. */
const adapter = (ask: Ask): Service => ({
  version: async () => '',
  async search({ name, to, bank }) {
    const body = new TextEncoder().encode(JSON.stringify({ name, account: to, bank }))
    return readAnswer(await ask('POST', '/screenings', { body }), answer).result === 'hit' ? [] : null
  },
})

function chooseService(ask: Ask, connection: Connection): [kind: string, service: Service] {
  if (connection.watchman) return ['watchman', watchman(ask, connection.watchman)]
  if (!connection.yente) return ['adapter', adapter(ask)]
  const { tokenFile } = connection
  const headers = tokenFile ? { authorization: `ApiKey ${readLimited(tokenFile).toString().trim()}` } : {}
  return ['yente', yente((method, route, more) => ask(method, route, { ...more, headers }), connection.yente)]
}

/** Asks a service whether somebody is on a list of sanctions. @param file its address and credentials, as for a bank */
export function openScreening(file: string): Screening {
  const connection = readConnection(file)
  const transport = httpTransport(connection.tls)
  const request = asker(transport, connection, connection.timeoutMs)
  const search: Ask = (method, route, more) => request(method, route, { ...more, isReadOnly: true })
  const [kind, lists] = chooseService(search, connection)
  const service = `${kind} at ${new URL(connection.url).host}`
  const showsMatches = kind !== 'adapter'
  let known: { version: Promise<string>; until: number } | undefined
  /** Requests in a row without any answer. Each can take the whole time-out. */
  let failures = 0
  let failedAt = 0
  async function ask(payee: Subject): Promise<Check> {
    const unknown = (problem: string): Check => ({ service, version: '', result: 'unknown', matches: [], problem })
    if (failures >= MAX_FAILURES && Date.now() < failedAt + PAUSE_MS) return unknown('the service cannot be reached')
    try {
      if (showsMatches && payee.name.trim() === '') throw unclearAnswer('the list has no name for this person')
      if (!known || known.until < Date.now()) known = { version: lists.version(), until: Date.now() + PAUSE_MS }
      const version = await known.version
      const matches = await lists.search(payee)
      failures = 0
      return { service, version, result: matches ? 'hit' : 'clear', matches: matches ?? [], problem: '' }
    } catch (error) {
      if (!(error instanceof NexusError)) throw error
      if (error.code === 'not-screened') return unknown(error.message)
      failures++
      failedAt = Date.now()
      return unknown('the service cannot be reached') // the error has the URL, and with it the name
    }
  }
  return {
    service,
    showsMatches,
    ask,
    check: async payee => (await ask(payee)).result,
    close: () => transport.close(),
  }
}

export const notScreened = (unknown: number, people: number): NexusError =>
  tryAgainError(
    'not-screened',
    `the sanctions check gave no clear answer for ${unknown} of ${people} people, so nobody is paid: try again`,
    { unknown },
  )
