import { withChainErrors } from '@nexus/actions/reading'
import type { Address } from 'viem'
import { findPayees } from '../people/register/payees.ts'
import type { DraftOrder } from '../store/batches.ts'
import type { LeftOutRow } from '../store/left-out.ts'
import type { PayoutDeps } from './deps.ts'
import { listLeftOut } from './left-out.ts'
import { createPricer } from './price.ts'
import { isDueByRun, type LeftOut, requireOwn } from './request.ts'
import { draftRun, type RunRequest } from './runs/draft.ts'
import type { ListedRun } from './runs/lines.ts'
import { openOtherPayments } from './runs/other-payments.ts'
import { readRuns } from './runs/view.ts'
import { priceAccounts } from './single-orders/draft.ts'
import { listAccountOwners } from './single-orders/owners.ts'

export interface Draft extends LeftOut {
  /** For the money in people's own accounts. */
  orders: DraftOrder[]
  /** For the money in groups. */
  listed: ListedRun | undefined
  /** Everybody who stays owed something. */
  leftOut: LeftOutRow[]
}

export interface PayoutRequest extends Omit<RunRequest, 'book'> {
  initiator: Address
  /** Why the money in groups must wait. */
  runWaits?: string | undefined
}

/** The one draft of the desk, the commands and the SDK. It changes nothing. @throws NexusError `same-person`, `other-orders` */
export async function draftPayouts(deps: PayoutDeps, given: PayoutRequest): Promise<Draft> {
  const { store, vault, network } = deps
  const request = { ...given, book: store }
  const { initiator, approver, asset, due, runWaits } = request
  requireOwn(network, initiator, request)
  const payer = { initiator, approver, asset: asset.address }
  const { timestamp } = await withChainErrors(() => network.client.getBlock())
  const view = await readRuns(network)
  const pricer = createPricer(
    request,
    Number(timestamp) + request.sendSeconds,
    view && openOtherPayments(network, view, payer),
  )

  async function draftSingly() {
    if (due && isDueByRun(network, due)) return { orders: [], notInVault: 0 }
    // A keeper knows of accounts that a restored book does not.
    const owners = await listAccountOwners(deps, due ? undefined : view, payer)
    const people = (await findPayees(store, vault, owners, request.unpaidVouchers)).filter(request.admits)
    return priceAccounts(network, initiator, { ...request, people }, pricer)
  }
  const { orders, notInVault } = await draftSingly()
  const hasRun = view && !runWaits && (!due || isDueByRun(network, due))
  const { listed, notes } = hasRun
    ? await draftRun(deps, view, payer, request, pricer)
    : { listed: undefined, notes: runWaits ? [runWaits] : [] }
  const left = await listLeftOut(
    deps,
    request,
    { orders, listed },
    {
      explain: person => request.explain?.(person) ?? pricer.explain(person),
      otherwise: due ? "the keeper's file does not name it" : 'it waits for the next batch',
    },
  )
  return { orders, listed, leftOut: left.rows, ...pricer.leftOut(notInVault, [...new Set([...left.notes, ...notes])]) }
}
