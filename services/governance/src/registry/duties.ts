/** The deadlines of components: for their authors, and for the seats. */

import { type Duty, type DutyContext, type DutyKind, toDuty } from '@nexus/actions/duty'
import { componentRegistryAbi } from '@nexus/chain/abi/ComponentRegistry'
import { componentStatuses } from '@nexus/chain/states'
import { hasCappingRegistry } from '@nexus/evidence/recall/stops'
import { amountValue } from '@nexus/kit/message'
import type { ChainReader } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import { type Hex, isAddressEqual } from 'viem'
import { ratifyNips } from '../nips/actions.ts'
import { MAX_RATIFIED } from '../nips/plan.ts'
import { componentRegistry, listSubmissions } from '../nips/read.ts'
import { say } from '../nvm/messages.ts'
import { pickEvents } from '../nvm/pick-events.ts'
import { isProposed, type Queue } from '../nvm/standing.ts'
import { answerCase, decideCase, enforceStanding, protectCovers, renewCertificate } from './actions.ts'
import { DECISION_SECONDS, describeCase, RENEWAL_SECONDS } from './case.ts'
import { caseStates, findComponent, listComponents, listLinkedFeeds, withStanding } from './component.ts'
import { versionText } from './version.ts'

const answer: DutyKind = { name: 'nvm.answerCase', role: 'party', action: answerCase }
const decide: DutyKind = { name: 'nvm.decideCase', role: 'seat', action: decideCase, hasOwnForm: true }
const renew: DutyKind = { name: 'nvm.renewCertificate', role: 'seat', action: renewCertificate }
const ratify: DutyKind = { name: 'nvm.ratifyNips', role: 'seat', action: ratifyNips }
const enforce: DutyKind = { name: 'nvm.enforceStanding', role: 'seat', action: enforceStanding }
const restore: DutyKind = { name: 'nvm.restoreStanding', role: 'party', action: enforceStanding }
const protect: DutyKind = { name: 'nvm.protectCovers', role: 'seat', action: protectCovers }
export const componentKindsOfDuty = [answer, decide, renew, ratify, enforce, restore, protect]

/** What the events tell of a component. Times are unix seconds, or 0. */
interface Known {
  componentId: Hex
  lineageId: Hex
  version: number
  /** A stranger's text. */
  name: string
  isOwn: boolean
  expiresAt: number
  /** No case of it lasts longer. */
  caseEndsAt: number
  hasFeeds: boolean
  isRenewed: boolean
}

const abi = pickEvents(componentRegistryAbi, [
  'ComponentProposed',
  'MaintainerNamed',
  'ComponentCertified',
  'CaseOpened',
  'ComponentSuspended',
  'FeedLinked',
])

async function listKnown({ chain, account }: DutyContext): Promise<Known[]> {
  const { address } = componentRegistry(chain)
  const fromBlock = BigInt(chain.manifest.deployedAtBlock)
  const events = await readEvents(chain.client, { address, abi, fromBlock, strict: true })
  return [...Map.groupBy(events, ({ args }) => args.componentId)].flatMap(([componentId, [first, ...later]]) => {
    if (first?.eventName !== 'ComponentProposed') return []
    const { lineageId, publisher, release } = first.args
    const isPublisher = isAddressEqual(publisher, account)
    const name = `${release.name}@${versionText(release.version)}`
    const start = { isOwn: isPublisher, expiresAt: 0, caseEndsAt: 0, hasFeeds: false, isRenewed: false }
    const known: Known = { componentId, lineageId, version: release.version, name, ...start }
    for (const { eventName, args } of later) {
      if (eventName === 'MaintainerNamed') known.isOwn = isPublisher || isAddressEqual(args.maintainer, account)
      if (eventName === 'ComponentCertified') known.isRenewed = known.expiresAt > 0
      if (eventName === 'ComponentCertified') known.expiresAt = args.expiresAt
      if (eventName === 'CaseOpened') known.caseEndsAt = args.answerBy + DECISION_SECONDS
      if (eventName === 'ComponentSuspended') known.caseEndsAt = Math.max(known.caseEndsAt, args.suspendedUntil)
      if (eventName === 'FeedLinked') known.hasFeeds = true
    }
    return [known]
  })
}

const factsOf = ({ componentId, name }: Known) => ({
  page: `#/decisions/components/${componentId}`,
  input: { component: componentId },
  untrusted: name,
})

const isUnderVote = (queue: Queue, { componentId }: Known): boolean =>
  isProposed(queue, (act, first) => act.startsWith('ComponentRegistry.') && first === componentId)

async function findCaseDuties({ chain, now }: DutyContext, known: Known, queue: Queue | null): Promise<Duty[]> {
  const { componentId: component, isOwn } = known
  const found = await chain.client.readContract({
    ...componentRegistry(chain),
    functionName: 'caseOf',
    args: [component],
  })
  const live = describeCase({ ...found, state: caseStates[found.state] ?? 'closed' }, now)
  if (!live) return []
  const subject = `${component}-${found.openedAt}`
  const duties: Duty[] = []
  if (isOwn && live.answerBy !== null) {
    const texts = { task: say('answerTask', { component }), ifSilent: say('answerSilent') }
    duties.push(toDuty(answer, subject, { ...factsOf(known), ...texts, deadline: live.answerBy }))
  }
  if (queue && !isUnderVote(queue, known)) {
    const texts = {
      task: say('caseTask', { component }),
      ifSilent: say(live.isSuspended ? 'suspensionSilent' : 'caseSilent'),
    }
    duties.push(toDuty(decide, subject, { ...factsOf(known), ...texts, deadline: live.decideBy }))
  }
  return duties
}

/** A suspension ends by time, and a registry before 0.6.0 then keeps the caps of its feeds. */
async function findFeedDuties({ chain }: DutyContext, known: Known): Promise<Duty[]> {
  const component = known.componentId
  const model = await withStanding(chain, await findComponent(chain, component))
  if ((await listLinkedFeeds(chain, model)).every(({ inLine }) => inLine)) return []
  const texts = { task: say('enforceCall', { component }), ifSilent: say('enforceAbout') }
  const facts = { ...factsOf(known), ...texts, deadline: null }
  return [toDuty(known.isOwn ? restore : enforce, `${component}-${model.eql}`, facts)]
}

/** Each model whose certificate leaves sold covers exposed is one duty, because one certificate protects all of them. */
async function findProtectionDuties({ chain, now }: DutyContext, all: readonly Known[], queue: Queue): Promise<Duty[]> {
  const free = all.filter(one => one.expiresAt > 0 && !isUnderVote(queue, one))
  if (free.length === 0 || !(await hasCappingRegistry(chain))) return []
  const { findProtection, listOpenCovers, sumCovers } = await import('./exposure.ts')
  const [covers, components] = await Promise.all([listOpenCovers(chain), listComponents(chain)])
  return free.flatMap(known => {
    const model = components.find(({ componentId }) => componentId === known.componentId)
    // A suspension is a duty of its own, whose page says what it refunds.
    const protection = model && model.status !== 'suspended' && findProtection(covers, model, now)
    if (!protection) return []
    const amounts = sumCovers(protection.covers).map(({ openAssets, asset }) => amountValue(openAssets, asset))
    const amount = amounts.reduce((first, next) => say('andAmount', { first, next }))
    return toDuty(protect, `${known.componentId}-${known.expiresAt}`, {
      ...factsOf(known),
      task: say('protectTask', { component: known.componentId }),
      ifSilent: say('protectSilent', { count: protection.covers.length, amount }),
      deadline: now < protection.exposedFrom ? protection.exposedFrom : null,
    })
  })
}

async function isCertified(chain: ChainReader, { componentId }: Known): Promise<boolean> {
  const call = { ...componentRegistry(chain), functionName: 'statusOf', args: [componentId] } as const
  return componentStatuses[await chain.client.readContract(call)] === 'certified'
}

/** A version that a later one has replaced may expire. All NIPs are one duty, since one decision ratifies them. */
async function findRenewalDuties({ chain, now, readItem }: DutyContext, all: readonly Known[], queue: Queue) {
  const valid = all.filter(({ expiresAt }) => now < expiresAt)
  const ending = valid.filter(one => one.expiresAt - now <= RENEWAL_SECONDS && !isUnderVote(queue, one))
  if (ending.length === 0) return []
  const nips = new Map((await listSubmissions(chain)).map(one => [one.componentId, one]))
  const lineOf = ({ componentId, lineageId }: Known) => nips.get(componentId)?.specName ?? lineageId
  const newest = ending.filter(
    one => !valid.some(other => lineOf(other) === lineOf(one) && other.version > one.version),
  )
  const states = await Promise.all(
    newest.map(one => readItem(`component ${one.componentId}`, () => isCertified(chain, one))),
  )
  const due = newest.filter((_, n) => states[n])
  const duties = due
    .filter(({ componentId }) => !nips.has(componentId))
    .map(one =>
      toDuty(renew, `${one.componentId}-${one.expiresAt}`, {
        ...factsOf(one),
        task: say('certificateTask', { component: one.componentId }),
        ifSilent: say('certificateSilent'),
        deadline: one.expiresAt,
      }),
    )
  const specs = due
    .filter(({ componentId }) => nips.has(componentId))
    .toSorted((a, b) => a.expiresAt - b.expiresAt)
    .slice(0, MAX_RATIFIED)
  const [first] = specs
  if (!first) return duties
  const input = { nips: specs.map(({ componentId }) => nips.get(componentId)?.nipId).join(', ') }
  const texts = { task: say('ratifyTask', input), ifSilent: say('ratifySilent') }
  const facts = { ...texts, deadline: first.expiresAt, page: '#/decisions/nips', input }
  return [...duties, toDuty(ratify, `${first.expiresAt}`, facts)]
}

/** @param queue null unless the account holds a seat in its term */
export async function findComponentDuties(context: DutyContext, queue: Queue | null): Promise<Duty[]> {
  const { chain, now, readItem } = context
  if (!chain.manifest.registries?.component) return []
  const all = await listKnown(context)
  const found = all
    .filter(({ isOwn }) => queue || isOwn)
    .flatMap(one => {
      const item = `component ${one.componentId}`
      const mayBeCapped = one.hasFeeds && (one.caseEndsAt > 0 || one.isRenewed)
      return [
        now < one.caseEndsAt ? readItem(item, () => findCaseDuties(context, one, queue)) : undefined,
        mayBeCapped ? readItem(item, () => findFeedDuties(context, one)) : undefined,
      ]
    })
  const ofSeats = queue
    ? [
        findRenewalDuties(context, all, queue),
        readItem('the sold covers', () => findProtectionDuties(context, all, queue)),
      ]
    : []
  const lists = await Promise.all([...found, ...ofSeats])
  return lists.flatMap(duties => duties ?? [])
}
