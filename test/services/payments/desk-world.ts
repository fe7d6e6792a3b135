import { addDesk } from '@nexus/payments/desk/desk'
import { formProof } from '@nexus/payments/desk/routes'
import type { Settings } from '@nexus/payments/desk/settings'
import { invite, type Role } from '@nexus/payments/store/approvers'
import type { Store } from '@nexus/runtime/database/sqlite'
import { createServer } from '@nexus/runtime/http/server'
import { silentLog } from '@nexus/runtime/service/log'
import { createMetrics } from '@nexus/runtime/service/metrics'
import { expect } from 'chai'

export const PASSWORD = 'a long enough password'
type Fields = Record<string, string>

/** The desk on a ledger, with a clock that the test moves, and browsers that keep cookies and follow redirects. */
export function openDesk(ledger: Store, settings?: Settings) {
  const clock = { ms: Date.now() }
  const now = () => new Date(clock.ms).toISOString()
  const server = createServer(silentLog, createMetrics('test'), {
    mostBodyBytes: 10_000,
    requestTimeoutMs: 60_000,
    mostConnections: 9,
    readiness: () => ({ ready: true }),
  })
  const routes: { method: string; url: string }[] = []
  server.addHook('onRoute', ({ method, url }) => void routes.push({ method: `${method}`, url }))
  const errors: unknown[] = []
  const background = addDesk(server, {
    withLedger: work => work(ledger),
    now,
    settings,
    onError: error => errors.push(error),
  })

  function newBrowser() {
    const cookies = new Map<string, string>()
    const proof = () => formProof(cookies.get('nexus-pay') ?? '')
    async function request(url: string, payload?: string | Buffer, headers: Fields = {}) {
      const cookie = [...cookies].map(pair => pair.join('=')).join('; ')
      const answer = await server.inject({
        url,
        headers: { cookie, ...headers },
        ...(payload === undefined ? {} : { method: 'POST', payload }),
      })
      for (const { name, value } of answer.cookies) cookies.set(name, value)
      return answer
    }
    async function send(url: string, payload?: string | Buffer, headers?: Fields) {
      let answer = await request(url, payload, headers)
      while (answer.statusCode === 303) answer = await request(`${answer.headers.location}`)
      return answer
    }
    return {
      get: (url: string) => send(url),
      post: (url: string, fields: Fields = {}, headers: Fields = {}) =>
        send(url, `${new URLSearchParams({ proof: proof(), ...fields })}`, {
          'content-type': 'application/x-www-form-urlencoded',
          ...headers,
        }),
      async upload(url: string, name: string, content: string | Uint8Array, fields: Fields = {}) {
        const form = new FormData()
        for (const [key, value] of Object.entries({ proof: proof(), ...fields })) form.set(key, value)
        form.set('file', new File([Buffer.from(content)], name))
        const encoded = new Response(form)
        const type = `${encoded.headers.get('content-type')}`
        return send(url, Buffer.from(await encoded.arrayBuffer()), { 'content-type': type })
      },
    }
  }

  /** A login from the terminal. */
  async function logIn(name: string, role: Role, fields: Fields = {}) {
    const browser = newBrowser()
    const joined = await browser.post(`/join/${invite(ledger, name, now(), { role })}`, fields)
    expect(joined.statusCode, joined.body).to.equal(200)
    return browser
  }
  return { server, routes, background, errors, clock, now, newBrowser, logIn }
}
export type TestDesk = ReturnType<typeof openDesk>
export type TestBrowser = ReturnType<TestDesk['newBrowser']>
