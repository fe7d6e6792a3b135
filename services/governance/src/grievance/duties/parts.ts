/** Finds an account's parts in complaints and hearings, with one request. */

import type { DutyContext } from '@nexus/actions/duty'
import { competenceCredentialsAbi } from '@nexus/chain/abi/CompetenceCredentials'
import { evidenceHearingsAbi } from '@nexus/chain/abi/EvidenceHearings'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, getAbiItem, type Hex, isAddressEqual } from 'viem'
import { ARBITRATION } from '../../credentials.ts'
import { orderKinds } from '../case.ts'
import { grievanceContracts } from '../contracts.ts'

export interface OpenOrder {
  kind: (typeof orderKinds)[number]
  /** Unix seconds, exclusive. */
  until: number
}

export interface OwnCase {
  caseId: bigint
  complainant: Address
  /** The account is its complainant or its filer. */
  isComplaining: boolean
  isRespondent: boolean
  /** One of those, or its appellant. Else the account is an arbiter. */
  isParty: boolean
  closed: { blockNumber: bigint; outcome: number; dueAssets: bigint; paidAssets: bigint } | null
  /** Those whose time still runs. */
  orders: OpenOrder[]
}

export interface Parts {
  cases: OwnCase[]
  /** The packs of the hearings that may wait for the account. */
  hearings: Hex[]
  hasRequestedHearing: boolean
  hasJoined: boolean
  /** It was given a credential of arbitration, which may have ended. */
  wasAccredited: boolean
  hasBond: boolean
}

function readCaseEvents({ chain }: DutyContext) {
  const { rail, panels, orders, register, respondents } = grievanceContracts(chain)
  const hearings = chain.manifest.contracts?.['EvidenceHearings']
  return readEvents(chain.client, {
    address: [
      ...[rail, panels, orders, register, respondents].map(({ address }) => address),
      ...(hearings ? [hearings] : []),
      ...(chain.manifest.rails ? [chain.manifest.rails.competence] : []),
    ],
    abi: [
      getAbiItem({ abi: rail.abi, name: 'CaseOpened' }),
      getAbiItem({ abi: rail.abi, name: 'CaseAppealed' }),
      getAbiItem({ abi: rail.abi, name: 'CaseClosed' }),
      getAbiItem({ abi: panels.abi, name: 'PanelDrawn' }),
      getAbiItem({ abi: orders.abi, name: 'OrderIssued' }),
      getAbiItem({ abi: orders.abi, name: 'OrderDone' }),
      getAbiItem({ abi: register.abi, name: 'ArbiterJoined' }),
      getAbiItem({ abi: competenceCredentialsAbi, name: 'CredentialIssued' }),
      getAbiItem({ abi: respondents.abi, name: 'RespondentBonded' }),
      getAbiItem({ abi: evidenceHearingsAbi, name: 'HearingOpened' }),
      getAbiItem({ abi: evidenceHearingsAbi, name: 'HearingClosed' }),
      getAbiItem({ abi: evidenceHearingsAbi, name: 'FindingMade' }),
      getAbiItem({ abi: evidenceHearingsAbi, name: 'FindingExecuted' }),
      getAbiItem({ abi: evidenceHearingsAbi, name: 'FindingOverruled' }),
    ],
    fromBlock: BigInt(chain.manifest.deployedAtBlock),
    strict: true,
  })
}

/** Filers and arbiters are not indexed, so the endpoint cannot filter by them. */
export async function readParts(context: DutyContext): Promise<Parts> {
  const is = (other: Address) => isAddressEqual(context.account, other)
  const cases = new Map<bigint, OwnCase>()
  const seated = new Set<bigint>()
  const [requested, open, waiting] = [new Set<Hex>(), new Set<Hex>(), new Set<Hex>()]
  let [hasJoined, hasBond, hasRequestedHearing, wasAccredited] = [false, false, false, false]
  for (const event of await readCaseEvents(context)) {
    const one = 'caseId' in event.args ? cases.get(event.args.caseId) : undefined
    switch (event.eventName) {
      case 'CaseOpened': {
        const { caseId, complainant, filer, respondent } = event.args
        const [isComplaining, isRespondent] = [is(complainant) || is(filer), is(respondent)]
        const isParty = isComplaining || isRespondent
        cases.set(caseId, { caseId, complainant, isComplaining, isRespondent, isParty, closed: null, orders: [] })
        break
      }
      case 'CaseAppealed':
        if (one && is(event.args.appellant)) one.isParty = true
        break
      case 'CaseClosed':
        if (one) one.closed = { ...event.args, blockNumber: event.blockNumber }
        break
      case 'PanelDrawn':
        if (event.args.arbiters.some(is)) seated.add(event.args.caseId)
        break
      case 'OrderIssued': {
        const [kind, until] = [orderKinds[event.args.kind], event.args.until]
        if (kind && context.now < until) one?.orders.push({ kind, until })
        break
      }
      case 'OrderDone':
        if (one) one.orders = one.orders.filter(({ kind }) => kind !== orderKinds[event.args.kind])
        break
      case 'ArbiterJoined':
        hasJoined ||= is(event.args.arbiter)
        break
      case 'CredentialIssued':
        wasAccredited ||= is(event.args.holder) && event.args.field === ARBITRATION
        break
      case 'RespondentBonded':
        hasBond ||= is(event.args.respondent)
        break
      case 'HearingOpened':
        open.add(event.args.aepId)
        requested[is(event.args.opener) ? 'add' : 'delete'](event.args.aepId)
        hasRequestedHearing ||= is(event.args.opener)
        break
      case 'HearingClosed':
        open.delete(event.args.aepId)
        break
      case 'FindingMade':
        waiting.add(event.args.aepId)
        break
      default:
        waiting.delete(event.args.aepId)
    }
  }
  // A hearing's number is a hash, which its events do not name.
  const hasSatInHearing = [...seated].some(caseId => !cases.has(caseId))
  const hearings = [...new Set([...open, ...waiting])].filter(
    aepId => requested.has(aepId) || (hasSatInHearing && open.has(aepId)),
  )
  const own = [...cases.values()].filter(({ caseId, isParty }) => isParty || seated.has(caseId))
  return { cases: own, hearings, hasRequestedHearing, hasJoined, wasAccredited, hasBond }
}
