import { inputError } from '@nexus/kit/errors'
import { endAccess, invite } from '@nexus/payments/approvers'
import { terminationSignal } from '@nexus/runtime/lifecycle'
import { addressOf } from '../shared/address.ts'
import type { Input } from '../shared/fields.ts'
import { emit } from '../shared/output.ts'
import type { inviteOptions, serveOptions } from './fields.ts'
import { now, openLedgerOf, using, withLedgerOf } from './shared.ts'

type ServeOptions = Input<typeof serveOptions>

/** Serves the page on which people approve imports with a login of their own. */
export async function servePage(options: ServeOptions): Promise<void> {
  const { host, port } = addressOf('--listen', options.listen)
  using(openLedgerOf(options), () => {}) // says at once if there is none
  const [{ addApprovalPage }, { createServer }, { createMetrics }, { createLog }] = await Promise.all([
    import('@nexus/payments/approval-page'),
    import('@nexus/runtime/server'),
    import('@nexus/runtime/metrics'),
    import('@nexus/runtime/log'),
  ])
  const stopped = terminationSignal()
  const server = createServer(createLog('pay', 'warn'), createMetrics('nexus_pay'), {
    mostBodyBytes: 10_000,
    requestTimeoutMs: 30_000,
    mostConnections: 64,
    readiness: () => ({ ready: true }),
  })
  addApprovalPage(server, { withLedger: work => withLedgerOf(options, work), now })
  const url = await server.listen({ host, port }).catch(cause => {
    throw inputError(
      'not-started',
      `the page cannot start at ${options.listen}: ${cause.message}`,
      { host, port },
      cause,
    )
  })
  emit(options.json === true, { url }, () => `People approve payments at ${url}`)
  await stopped
  await server.close()
}

type InviteOptions = Input<typeof inviteOptions>

/** Makes a link that gives one person an access of their own, or ends their access. */
export function inviteApprover(name: string, options: InviteOptions): void {
  const isEnd = options.end === true
  const secret = withLedgerOf(options, store =>
    store.atomically(() => {
      if (!isEnd) return invite(store, name.trim(), now())
      if (endAccess(store, name, now()) === 0) throw inputError('no-access', `${name} has no access`, { name })
      return undefined
    }),
  )
  const link = secret === undefined ? null : `${options.url.replace(/\/+$/, '')}/join/${secret}`
  emit(options.json === true, { name, link }, () =>
    link === null
      ? `${name} has no access any more`
      : `Give this link to ${name}. It works once, within a week:\n${link}`,
  )
}
