/** What rails ask of the NVM, or without seats of the admin: its consent to a proposal, or to the recovery of a quorum. */

import { type Duty, type DutyContext, type DutyKind, toDuty } from '@nexus/actions/duty'
import { idField } from '@nexus/actions/fields'
import { railBookAbi } from '@nexus/chain/abi/RailBook'
import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import { railTimelockAbi } from '@nexus/chain/abi/RailTimelock'
import type { ChainReader } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import { type Hex, isAddressEqual } from 'viem'
import { encodeCall } from '../call.ts'
import { type Rail, railsOf } from '../contracts.ts'
import { asRailReads, decodeCalls } from '../decode.ts'
import { planConsent } from '../rail/consent.ts'
import { nameOf } from '../rail/declared/common.ts'
import * as byAdmin from '../rail/declared/consent.ts'
import { readProposalDescription } from '../rail/describe.ts'
import { type Created, listRails, toCreated } from '../rail/list.ts'
import { say as sayRail } from '../rail/messages.ts'
import { operationIdOf } from '../rail/proposal.ts'
import { consentFor, findProposal, readProposal, resolveRail } from '../rail/read.ts'
import { planRecoveryConsent, readRecovery } from '../rail/recovery.ts'
import { changeLines } from '../watch/lines.ts'
import { describeAct } from './acts.ts'
import { readDelay } from './delay.ts'
import { lastVoteAt } from './last-vote.ts'
import { say } from './messages.ts'
import { pickEvents } from './pick-events.ts'
import { defineProposal } from './propose.ts'
import { hashRationale } from './rationale.ts'
import type { Queue } from './standing.ts'

async function describeProposal(chain: ChainReader, railId: bigint, proposalId: bigint) {
  const rail = await resolveRail(chain, railId)
  return readProposalDescription(chain, rail, await findProposal(chain, rail, proposalId))
}

const texts = { title: say('consent'), about: say('consentAbout') }

const consentAction = defineProposal({
  name: 'nvm.consent',
  ...texts,
  fields: { rail: idField(say('rail')), proposal: idField(say('proposal')) },
  async calls(chain, { rail, proposal }, reason) {
    const described = await describeProposal(chain, rail, proposal)
    return [planConsent(chain, described, { reasonHash: hashRationale(reason), withdraw: false })]
  },
})

const recoveryAction = defineProposal({
  name: 'nvm.consentToRecovery',
  ...texts,
  fields: { rail: idField(say('rail')) },
  async calls(chain, { rail }, reason) {
    const options = { reasonHash: hashRationale(reason), withdraw: false }
    return [encodeCall(await planRecoveryConsent(chain, await resolveRail(chain, rail), options))]
  },
})

const consent: DutyKind = {
  name: 'nvm.consent',
  role: 'seat',
  action: consentAction,
  hasOwnForm: true,
  explain: async (chain, { action: { input } }) =>
    changeLines(await describeProposal(chain, BigInt(`${input['rail']}`), BigInt(`${input['proposal']}`))),
}
const recovery: DutyKind = { name: 'nvm.consentToRecovery', role: 'seat', action: recoveryAction }
export const consentKinds = [consent, recovery]

const adminConsent: DutyKind = { ...consent, name: 'rail.consent', role: 'admin', action: byAdmin.consent }
const adminRecovery: DutyKind = { name: 'rail.consentToRecovery', role: 'admin', action: byAdmin.consentToRecovery }
export const adminConsentKinds = [adminConsent, adminRecovery]

/** The seats are voting on it, or have vetoed it. */
const isBeforeSeats = ({ live, killed }: Queue, operationId: Hex): boolean =>
  [...live.map(({ proposal }) => proposal), ...killed].some(({ calls }) =>
    calls.some(({ data }) => data.includes(operationId.slice(2))),
  )

async function findConsentDuty({ chain, now }: DutyContext, queue: Queue, rail: Rail, created: Created) {
  const { client, manifest } = chain
  const { proposalId, calls, description } = created
  const operationId = operationIdOf(created, rail.governor)
  if (isBeforeSeats(queue, operationId)) return undefined
  const book = { address: railsOf(manifest).book, abi: railBookAbi } as const
  const timelock = { address: rail.timelock, abi: railTimelockAbi } as const
  const [hasConsent, ...highImpact] = await Promise.all([
    client.readContract({ ...book, functionName: 'hasConsent', args: [rail.timelock, operationId] }),
    ...calls.map(({ to, value, data }) =>
      client.readContract({ ...timelock, functionName: 'isHighImpact', args: [to, value, data] }),
    ),
  ])
  if (hasConsent || !highImpact.includes(true)) return undefined
  // Only a call to the governor can replace its guardian, which time alone can allow.
  const view = calls[0]?.to === rail.governor ? await readProposal(chain, rail, created) : null
  if (view && consentFor(view, now).length === 0) return undefined
  const aloneFrom = view?.replacement?.aloneFrom ?? null
  const act = describeAct(await decodeCalls(asRailReads(manifest, rail), calls))
  return toDuty(manifest.governance ? consent : adminConsent, `${rail.id}-${proposalId}`, {
    task: manifest.governance
      ? say('consentTask', { ...nameOf(rail), act })
      : sayRail('taskAbout', { task: sayRail('adminConsentTask', nameOf(rail)), act }),
    ifSilent: aloneFrom === null ? say('consentSilent') : say('consentAlone', { at: { at: aloneFrom } }),
    deadline: aloneFrom,
    page: `#/proposal/${rail.id}/${proposalId}`,
    input: { rail: `${rail.id}`, proposal: `${proposalId}` },
    untrusted: description,
  })
}

async function findRecoveryDuty({ chain }: DutyContext, queue: Queue, rail: Rail, untrusted: string) {
  const found = await readRecovery(chain, rail)
  if (found?.state !== 'requested' || isBeforeSeats(queue, found.recoveryId)) return undefined
  const call = await planRecoveryConsent(chain, rail, { reasonHash: found.recoveryId, withdraw: false }) // only its class counts
  const { governance } = chain.manifest
  return toDuty(governance ? recovery : adminRecovery, found.recoveryId, {
    task: governance ? say('recoveryTask', nameOf(rail)) : sayRail('adminRecoveryTask', nameOf(rail)),
    ifSilent: say('recoverySilent'),
    deadline: governance ? lastVoteAt(found.deadline, await readDelay(chain, [encodeCall(call)])) : found.deadline,
    page: `#/rail/${rail.id}`,
    input: { rail: `${rail.id}` },
    untrusted,
  })
}

export async function findConsentDuties(context: DutyContext, queue: Queue): Promise<Duty[]> {
  const { chain, readItem } = context
  const { client, manifest } = chain
  const rails = await listRails(chain)
  if (rails.length === 0) return []
  const range = { fromBlock: BigInt(manifest.deployedAtBlock), strict: true } as const
  const abi = pickEvents(railGovernorAbi, ['ProposalCreated', 'ProposalQueued', 'ProposalExecuted', 'ProposalCanceled'])
  const [events, requests] = await Promise.all([
    readEvents(client, { address: rails.map(({ governor }) => governor), abi, ...range }),
    readEvents(client, { address: railsOf(manifest).book, abi: railBookAbi, eventName: 'RecoveryRequested', ...range }),
  ])
  const keyOf = ({ address, args }: (typeof events)[number]) => `${address} ${args.proposalId}`
  const lastSteps = new Map(events.map(event => [keyOf(event), event.eventName]))
  const consents = events.map(event => {
    if (event.eventName !== 'ProposalCreated' || lastSteps.get(keyOf(event)) !== 'ProposalQueued') return undefined
    const rail = rails.find(({ governor }) => isAddressEqual(governor, event.address))
    const item = `proposal ${event.args.proposalId} of rail ${rail?.id}`
    return rail && readItem(item, () => findConsentDuty(context, queue, rail, toCreated(event.args)))
  })
  const recoveries = rails.map(rail => {
    const reason = requests.findLast(({ args }) => args.governor === rail.governor)?.args.reason
    if (reason === undefined) return undefined
    return readItem(`the recovery of rail ${rail.id}`, () => findRecoveryDuty(context, queue, rail, reason))
  })
  return (await Promise.all([...consents, ...recoveries])).filter(duty => duty !== undefined)
}

export async function findAdminConsentDuties(context: DutyContext): Promise<Duty[]> {
  const { chain, account } = context
  if (chain.manifest.governance || !chain.manifest.rails || !(await byAdmin.canConsent(chain, account))) return []
  return findConsentDuties(context, { live: [], killed: [] })
}
