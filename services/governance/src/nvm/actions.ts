/** The ready-made decisions of the NVM, as calls. */

import type { ChainReader } from '@nexus/runtime/chain/reader'
import type { Address, Hex } from 'viem'
import type { Call } from '../call.ts'
import { type CallInput, encodeCalls, readCallsFile } from '../calls-file.ts'
import { type NextCommittee, planNextCommittee } from '../committee/next.ts'
import { type SettingName, settings } from '../commons/fund.ts'
import { contractsOf } from '../contracts.ts'
import { prepareOverruling } from '../disputes/overruling.ts'
import {
  type HoldDismissal,
  prepareExtension,
  prepareFinding,
  prepareHoldDismissal,
  toFinding,
} from '../disputes/ruling-calls.ts'
import { refusePrivateCharter } from '../rail/file/private-charter.ts'
import { assembleCharter, planRailOpening, type RailFileDeps, toOpeningFile } from '../rail/rail-file.ts'
import { checkCertifiable } from '../registry/certifier.ts'
import type { Payment } from '../treasury/payments.ts'
import { planSafePayments } from '../treasury/safe.ts'
import { hashRationale } from './rationale.ts'

/** The steps of a case against a component: contracts/registry/README.md. */
export const caseSteps = ['suspendUrgently', 'openCase', 'confirm', 'suspend', 'dismiss', 'delist'] as const

/** Times are unix seconds. */
export type DecisionAction =
  /** From the Safe. */
  | ({ kind: 'pay' } & Payment)
  | { kind: 'payTable'; payments: readonly Payment[] }
  | { kind: 'grant'; asset: Address; to: Address; assets: bigint }
  /** It vests evenly from `startAt` to `endAt`. */
  | { kind: 'stream'; asset: Address; to: Address; assets: bigint; startAt: number; endAt: number }
  | { kind: 'setLimit'; asset: Address; setting: SettingName; assets: bigint }
  | { kind: 'listPool'; poolId: Hex }
  | { kind: 'pause'; seconds: number }
  | { kind: 'extendDispute'; aepId: Hex }
  /** With `isFault`, its signers lose their bonds; without `isVoid`, that is for a pack that is no longer in dispute. */
  | { kind: 'rule'; aepId: Hex; isVoid: boolean; isFault?: boolean | undefined }
  | ({ kind: 'liftHold' } & HoldDismissal)
  /** A panel's finding on this pack; with `isAll`, all that wait against its committee. */
  | { kind: 'overrule'; aepId: Hex; isAll: boolean }
  | { kind: 'certify'; componentId: Hex; conformanceLevel: number; eql: number; expiresAt: number }
  | { kind: 'supervise'; componentId: Hex; step: (typeof caseSteps)[number] }
  | ({ kind: 'committee' } & NextCommittee)
  | { kind: 'renewSeat'; seatId: number; termEndsAt: number }
  | { kind: 'replaceSeat'; seatId: number; owner: Address; termEndsAt: number }
  /** `terms` has the fields of a rail file (docs/reference/rail-file.md), with the charter's text in place of its file name, and no packs. */
  | { kind: 'openRail'; terms: object }
  /** The content of a calls file, or of a file of Safe's Transaction Builder. */
  | { kind: 'calls'; json: unknown }

const INLINE_CHARTER: RailFileDeps = { readText: async text => text, findModels: async () => [], findClauses: () => [] }

/** The document that an action names by its hash. The proposer publishes it first. */
export const actionDocument = async (action: DecisionAction): Promise<Uint8Array | null> =>
  action.kind === 'openRail' ? (await assembleCharter(action.terms, INLINE_CHARTER)).bytes : null

/**
 * Where a contract records a reason, it gets the hash of the decision's rationale.
 * @throws NexusError `no-rationale`, `bad-calls`, `no-such-contract`, and those of `planSafePayments`, `prepareRuling`, `prepareOverruling` and `planRailOpening`
 */
export async function planDecisionAction(chain: ChainReader, action: DecisionAction, reason: string): Promise<Call[]> {
  const contracts = contractsOf(chain.manifest)
  const reasonHash = hashRationale(reason)
  const encode = (input: CallInput) => encodeCalls([input], contracts)
  const call = (contract: string, name: string, ...args: unknown[]) => encode({ contract, function: name, args })
  switch (action.kind) {
    case 'pay':
      return planSafePayments([action])
    case 'payTable':
      return planSafePayments(action.payments)
    case 'grant': {
      const { asset, to, assets } = action
      return call('CommonsFund', 'grant', { decision: reasonHash, part: 0, asset, to, assets })
    }
    case 'stream': {
      const { asset, to, assets, startAt, endAt } = action
      return call(
        'CommonsFund',
        'stream',
        { decision: reasonHash, part: 0, asset, to, assets },
        startAt,
        startAt,
        endAt,
      )
    }
    case 'setLimit':
      return call('CommonsFund', 'announce', action.asset, settings.indexOf(action.setting), action.assets, reasonHash)
    case 'listPool':
      return call('PoolCompensation', 'listPool', BigInt(action.poolId))
    case 'pause':
      return call('EvidenceRegistry', 'pause', action.seconds)
    case 'extendDispute':
      return encode(await prepareExtension(chain, action.aepId, reasonHash))
    case 'rule': {
      const { calls } = await prepareFinding(chain, { aepId: action.aepId, finding: toFinding(action), reasonHash })
      return calls.flatMap(encode)
    }
    case 'liftHold':
      return encode(prepareHoldDismissal(chain, action, reasonHash))
    case 'overrule':
      return encode((await prepareOverruling(chain, { aepId: action.aepId, isAll: action.isAll, reasonHash })).call)
    case 'certify': {
      const { componentId, conformanceLevel, eql, expiresAt } = action
      const calls = call('ComponentRegistry', 'certify', componentId, conformanceLevel, eql, expiresAt, reasonHash)
      if (!(await checkCertifiable(chain, componentId)).isBlocked) return calls
      return calls.flatMap(({ to, data }) => call('AccessManager', 'execute', to, data))
    }
    case 'supervise':
      return call('ComponentRegistry', action.step, action.componentId, reasonHash)
    case 'committee':
      return [await planNextCommittee(chain, action)]
    case 'renewSeat':
      return call('NexusValidationModule', 'renewSeat', action.seatId, action.termEndsAt)
    case 'replaceSeat':
      return call('NexusValidationModule', 'replaceSeat', action.seatId, action.owner, action.owner, action.termEndsAt)
    case 'openRail': {
      const terms = toOpeningFile({ ...action.terms, version: 2, reason, packs: [] })
      await refusePrivateCharter(chain, await assembleCharter(terms, INLINE_CHARTER), action.terms)
      return [await planRailOpening(chain, terms, INLINE_CHARTER)]
    }
    case 'calls':
      return readCallsFile(action.json, chain.manifest)
  }
}
