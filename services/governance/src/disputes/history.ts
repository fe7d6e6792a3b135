/** Who objected to a pack and who ruled on it, when, and why. */

import { assetAt } from '@nexus/actions/asset'
import type { Readable } from '@nexus/actions/reading'
import { type HistoryEntry, hashReason, readReasons, withReasons } from '@nexus/actions/reasons'
import { disputeBondAbi } from '@nexus/chain/abi/DisputeBond'
import { nexusValidationModuleAbi } from '@nexus/chain/abi/NexusValidationModule'
import { hearingStateOf } from '@nexus/chain/states'
import { amountValue, type Message } from '@nexus/kit/message'
import { blockTimes, type ChainReader } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import { readBondTerms } from '@nexus/staking/operator-bonds/terms'
import { type Address, type Hex, isAddressEqual, zeroAddress } from 'viem'
import { governanceOf } from '../contracts.ts'
import { hearingVotes } from '../grievance/hearing.ts'
import type { Ruling, RulingDecision } from './decisions.ts'
import { type DisputeEvent, type DisputeLog, eventsNamed, readDisputeLog, type SignedPack } from './log.ts'
import { say } from './messages.ts'
import type { Standing } from './standing.ts'

type Step = Pick<HistoryEntry, 'what' | 'reason' | 'reasonHash'> & { account?: Address | undefined }

export const rulingTitle = (kind: Ruling['kind']): Message =>
  say(kind === 'overruleAll' ? 'overrule' : kind === 'punishHold' ? 'liftHold' : kind)

/** @param beside the events of its transaction */
async function toStep(network: Readable, event: DisputeEvent, beside: DisputeLog): Promise<Step | undefined> {
  const { client, manifest } = network
  const has = (...names: DisputeEvent['eventName'][]) => eventsNamed(beside, ...names).length > 0
  // Panels and proofs give a number in place of a reason's hash.
  const isAutomatic = has('HearingClosed', 'FindingExecuted', 'EvidenceProvedFalse')
  switch (event.eventName) {
    case 'AepDisputed': {
      const { disputer, reasonHash } = eventsNamed(beside, 'DisputeBonded')[0]?.args ?? event.args
      return { what: say('step.disputed'), account: disputer, reasonHash }
    }
    case 'DisputeExtended': {
      const account = eventsNamed(beside, 'DisputeHeld')[0]?.args.by
      return { what: say('step.extended'), reasonHash: event.args.reasonHash, ...(account && { account }) }
    }
    case 'AepUpheld':
    case 'AepVoided': {
      const isProof = isAddressEqual(event.args.adjudicator, manifest.operatorBonds ?? zeroAddress)
      const what = say(event.eventName === 'AepUpheld' ? 'step.upheld' : 'step.voided')
      return { what, reasonHash: isAutomatic || isProof ? undefined : event.args.reasonHash }
    }
    case 'DeclaredCulpable':
      return { what: say('step.atFault'), reasonHash: isAutomatic ? undefined : event.args.reasonHash }
    case 'HearingOpened':
      return { what: say('step.heard'), account: event.args.opener }
    case 'ReasonsPublished': {
      const { arbiter, ruling } = event.args
      return {
        what: say(ruling === hearingVotes.void ? 'step.saysFalse' : 'step.saysTrue'),
        account: arbiter,
      }
    }
    case 'HearingClosed': {
      const state = hearingStateOf(event.args.state)
      return {
        what: say(
          state === 'found-false' ? 'step.foundFalse' : state === 'found-true' ? 'step.foundTrue' : 'step.undecided',
        ),
      }
    }
    case 'FindingExecuted':
      return { what: say('step.executed') }
    case 'FindingOverruled':
    case 'FindingsOverruled':
      return { what: say('step.overruled'), reasonHash: event.args.reasonHash }
    case 'BondSlashed':
      return { what: say('step.slashed'), account: event.args.operator }
    case 'BondReturned':
    case 'BondForfeited': {
      const token = await client.readContract({ address: event.address, abi: disputeBondAbi, functionName: 'asset' })
      const amount = amountValue(event.args.bondAssets, await assetAt(network, token))
      return {
        what: say(event.eventName === 'BondReturned' ? 'step.returned' : 'step.forfeited', { amount }),
        account: event.args.disputer,
      }
    }
    case 'DisputerRewarded': {
      const amount = amountValue(event.args.assets, (await readBondTerms(network)).asset)
      return { what: say('step.rewarded', { amount }), account: event.args.disputer }
    }
    case 'HoldPlaced':
      return { what: say('step.held'), account: event.args.operator, reasonHash: event.args.reasonHash }
    case 'HoldDismissed':
      return { what: say('step.lifted'), reasonHash: event.args.reasonHash }
    case 'CommitteeDiscredited':
      return { what: say('step.discredited') }
    default:
      return undefined
  }
}

const packOf = ({ args }: DisputeEvent) => ('aepId' in args ? args.aepId : 'offence' in args ? args.offence : undefined)

/** The disputer's words, if they are published. */
export async function readObjection(chain: ChainReader, aepId: Hex): Promise<string | undefined> {
  const disputed = eventsNamed(await readDisputeLog(chain), 'AepDisputed').find(({ args }) => args.aepId === aepId)
  return disputed && (await readReasons(chain, [disputed.args.reasonHash])).get(disputed.args.reasonHash)
}

/** Seats change hands, so a step names who held one at its time. */
const readSeatGrants = ({ client, manifest }: Readable) =>
  readEvents(client, {
    address: governanceOf(manifest).nvm,
    abi: nexusValidationModuleAbi,
    eventName: 'SeatGranted',
    fromBlock: BigInt(manifest.deployedAtBlock),
    strict: true,
  })

export interface HistorySources {
  log: DisputeLog
  pack: SignedPack
  standing: Standing
  /** Those about this pack. */
  decisions: readonly RulingDecision[]
}

/** Oldest first. */
export async function readPackHistory(
  network: Readable,
  { log, pack, standing, decisions }: HistorySources,
): Promise<HistoryEntry[]> {
  const timeOf = blockTimes(network)
  const own = log.filter(event => packOf(event) === pack.aepId)
  const heardAt = eventsNamed(own, 'HearingClosed')[0]?.blockNumber
  async function isRelevant(event: DisputeEvent): Promise<boolean> {
    if (own.includes(event)) return true
    const { args, blockNumber, eventName } = event
    if (packOf(event) || !('configVersion' in args) || args.configVersion !== pack.configVersion) return false
    if (eventName === 'FindingsOverruled') return heardAt !== undefined && heardAt <= blockNumber
    if (eventName === 'CommitteeDiscredited') return standing.state === 'void'
    return pack.blockNumber <= blockNumber && (await timeOf(blockNumber)) < standing.finalAt
  }
  const happened = await Promise.all(
    log.map(async event => {
      const { blockNumber, transactionHash: tx } = event
      const beside = () => own.filter(({ transactionHash }) => transactionHash === tx)
      const step = (await isRelevant(event)) && (await toStep(network, event, beside()))
      return step ? [{ ...step, blockNumber, tx }] : []
    }),
  )
  const grants = decisions.length > 0 ? await readSeatGrants(network) : []
  const proposed = decisions.map(({ seatId, kind, reason, blockNumber, tx }) => ({
    what: say('step.proposed', { ruling: rulingTitle(kind) }),
    account: grants.findLast(grant => grant.args.seatId === seatId && grant.blockNumber <= blockNumber)?.args.owner,
    reason,
    blockNumber,
    tx,
  }))
  const signed = { what: say('step.signed'), blockNumber: pack.blockNumber, tx: pack.tx }
  const steps: (Step & { blockNumber: bigint; tx: Hex })[] = [signed, ...proposed, ...happened.flat()]
  const texts = new Map(decisions.flatMap(({ reason }) => (reason === undefined ? [] : [[hashReason(reason), reason]])))
  const entries = steps
    .sort((a, b) => Number(a.blockNumber - b.blockNumber))
    .map(async ({ blockNumber, account = null, reasonHash, reason, ...step }, n) => {
      // A ruling that voids and slashes gives one reason for both.
      const isRepeated = steps.slice(0, n).some(other => other.tx === step.tx && other.reasonHash === reasonHash)
      const hash = isRepeated ? undefined : reasonHash
      return {
        ...step,
        account,
        at: await timeOf(blockNumber),
        reasonHash: hash,
        reason: reason ?? (hash && texts.get(hash)),
      }
    })
  return withReasons(network, await Promise.all(entries))
}
