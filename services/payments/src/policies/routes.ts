import type { FastifyInstance } from '@nexus/runtime/http/server'
import type { z } from 'zod'
import { keepReleasedRows, readRowChanges } from '../people/lists/row-changes.ts'
import { cancelPolicy, confirmApplication, correctPolicy, dismissApplication, identifyApplication } from './actions.ts'
import type { SellerDeps } from './premiums/deps.ts'
import type { Enqueue } from './premiums/enqueue.ts'
import { startSales } from './premiums/start.ts'
import { keepRefusal } from './refusals.ts'
import {
  applicationRequest,
  changesRequest,
  correctionRequest,
  parse,
  policyRequest,
  refusalsRequest,
  releasesRequest,
  START_TIMEOUT_MS,
  salesRequest,
} from './requests.ts'

/** The routes that change policies. @param routes must check the seller's token */
export function servePolicies(
  routes: FastifyInstance,
  deps: SellerDeps,
  enqueue: Enqueue,
  onChanged: () => void,
): void {
  const { store, log } = deps
  const options = { bodyLimit: 256 * 1_024 }
  const queued =
    <T>(schema: z.ZodType<T>, act: (request: T) => object) =>
    ({ body, socket }: { body: unknown; socket: { setTimeout?(ms: number): unknown } }) => {
      const request = parse(schema, body)
      socket.setTimeout?.(START_TIMEOUT_MS)
      return enqueue(async () => act(request)).finally(onChanged)
    }

  routes.post(
    '/sales',
    options,
    queued(salesRequest, request => startSales(deps, request)),
  )
  routes.post(
    '/sales/correct',
    options,
    queued(correctionRequest, request => correctPolicy(deps, request)),
  )
  routes.post(
    '/sales/cancel',
    options,
    queued(policyRequest, ({ policy, by }) => cancelPolicy(deps, policy, by)),
  )
  routes.post(
    '/sales/confirm',
    options,
    queued(applicationRequest, ({ application, by }) => confirmApplication(deps, application, by)),
  )
  routes.post(
    '/sales/identify',
    options,
    queued(applicationRequest, ({ application, by }) => identifyApplication(deps, application, by)),
  )
  routes.post('/sales/dismiss', options, async ({ body }) => {
    const { application, by } = parse(applicationRequest, body)
    dismissApplication(deps, application)
    log.info({ application, by }, 'row dismissed')
    return { application }
  })
  routes.post('/sales/changes', options, async ({ body }) => readRowChanges(store, parse(changesRequest, body)))
  routes.post('/sales/releases', options, async ({ body }) => {
    const { cooperative, rows } = parse(releasesRequest, body)
    keepReleasedRows(store, { cooperative, at: new Date(deps.clock.nowMs()).toISOString() }, rows)
    return { rows: rows.length }
  })
  routes.post('/sales/refusals', options, async ({ body }) => {
    const { rows, ...request } = parse(refusalsRequest, body)
    store.atomically(() => {
      for (const row of rows) keepRefusal(deps, request, row)
    })
    return { rows: rows.length }
  })
}
