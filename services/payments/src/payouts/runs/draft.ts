import { buildRun, MAX_ORIGINS } from '@nexus/cover/runs/build'
import type { NewLine } from '@nexus/cover/runs/formats'
import type { Origin, Payer } from '@nexus/cover/runs/groups'
import { listOrigins } from '@nexus/cover/runs/history'
import type { RunsView } from '@nexus/cover/runs/view'
import { NexusError } from '@nexus/kit/errors'
import { zeroHash } from 'viem'
import { currencyHex, orderIdOf, railHex } from '../../formats/orders/order.ts'
import { eachPayee, type RegisteredPayee } from '../../people/register/payees.ts'
import { answerSecondsWith } from '../../policies/local-currency/reference.ts'
import { railOf } from '../../transfers/rail/files.ts'
import type { PayoutDeps } from '../deps.ts'
import type { Pricer } from '../price.ts'
import type { DraftRequest } from '../request.ts'
import type { ListedRun } from './lines.ts'
import { chooseRail } from './mark.ts'
import { groupIdOf, listFundedGroups, readShares } from './shares.ts'
import { listMemberLists } from './view.ts'
import { readRunWarnings } from './warnings.ts'

export interface RunRequest extends DraftRequest {
  /** Whether a person may get a payment now. */
  admits(person: RegisteredPayee): boolean
  /** Says why a person is not admitted, if the register does not. */
  explain?(person: RegisteredPayee): string | undefined
  /** The cash vouchers that were not paid. */
  unpaidVouchers?: string | undefined
}

const MORE_GROUPS = `A run pays at most ${MAX_ORIGINS} offers or lists, and others may be owed: order again once this one is on chain`
const OTHER_LIST =
  "The keeper's file has a list that this vault does not know: name its vault, or import the same spreadsheet again and write its accounts"

/** A run of all that the officers' groups owe; undefined if it would have no line. `notes` are about money that stays. */
export async function draftRun(
  deps: PayoutDeps,
  view: RunsView,
  payer: Payer,
  request: RunRequest,
  pricer: Pricer,
): Promise<{ listed?: ListedRun; notes: string[] }> {
  const { store, vault } = deps
  const { chainId, payoutRuns: contract } = view
  const { provider, template, due } = request
  const isDue = (origin: Origin) => due?.owed.some(one => one.recipientId === groupIdOf(payer, origin)) ?? true
  const origins = (await listFundedGroups(deps, view, payer)).filter(isDue)
  const notes = new Set<string>()
  if (due && [...listOrigins(view, payer), ...listMemberLists(vault, payer)].filter(isDue).length < due.owed.length)
    notes.add(OTHER_LIST)

  /** Sorted by salted ID: in the register's order, a cooperative's roster would tell whose line is whose. */
  async function linesOf(origin: Origin): Promise<NewLine[]> {
    const own: NewLine[] = []
    const shares = await readShares(deps, view, payer, origin)
    for (const note of shares.notes) notes.add(note)
    if (shares.isBlocked) return own
    for await (const person of eachPayee(store, vault, shares.members, request.unpaidVouchers)) {
      const { id: member, payee } = person
      if (!request.admits(person)) continue
      for (const { assets, amount, reference, replaced } of await pricer.price(person, shares.fundsOf(member))) {
        const replaces = replaced ? orderIdOf(chainId, contract, replaced) : zeroHash
        own.push({ member, origin: origin.id, payee, assets, amount, reference, replaces })
      }
    }
    return own.sort((a, b) => Number(a.member > b.member) - Number(a.member < b.member))
  }

  async function* lines(): AsyncGenerator<NewLine> {
    const paid = new Set<Origin>()
    for (const origin of origins) {
      if (paid.size === MAX_ORIGINS) return void notes.add(MORE_GROUPS)
      for (const line of await linesOf(origin)) {
        paid.add(origin)
        yield line
      }
    }
  }

  const terms = {
    ...payer,
    provider,
    currency: currencyHex(template.currency),
    rail: await chooseRail(deps.network, view, payer, railHex(railOf(template))),
    sendBy: pricer.sendBy,
    answerBy: pricer.sendBy + answerSecondsWith(0, request.answerSeconds),
  }
  try {
    const { runId, run, sources, list } = await buildRun(view, terms, origins, lines())
    const listed = { draft: { chainId, contract, runId, run, sources }, list }
    return { listed, notes: [...notes, ...(await readRunWarnings(view, listed))] }
  } catch (error) {
    if (error instanceof NexusError && error.code === 'nobody-to-pay') return { notes: [...notes] }
    throw error
  }
}
