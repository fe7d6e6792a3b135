/** The decisions of the NVM that are rulings, and nothing else: a seat must not be led to vote for other calls that ride along. */
import { nexusValidationModuleAbi } from '@nexus/chain/abi/NexusValidationModule'
import type { Manifest } from '@nexus/chain/manifest'
import { textIn } from '@nexus/kit/published-text'
import type { SmallChainReader } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, decodeFunctionData, type Hex, isAddressEqual, parseAbi } from 'viem'
import type { Call } from '../call.ts'
import { governanceOf } from '../contracts.ts'
import { stateNames } from '../decision.ts'
import type { Finding } from './ruling-calls.ts'

export const rulingAbi = parseAbi([
  'function voidDisputed(bytes32, bytes32)',
  'function rule(bytes32, bool, bytes32)',
  'function extendDispute(bytes32, bytes32)',
  'function overrule(bytes32, bytes32)',
  'function overruleAll(uint32, bytes32)',
  'function declareCulpable(bytes32, bytes32)',
  'function dismissHold(uint32, address, bool, bytes32)',
])

export interface Ruling {
  kind: Finding | 'extend' | 'overrule' | 'overruleAll' | 'liftHold' | 'punishHold'
  /** A pack's ID; a committee's number for `overruleAll`; `holdSubject` for a hold. */
  subject: string
}

export interface RulingDecision extends Ruling {
  id: Hex
  /** Of the seat that opened it. */
  seatId: number
  /** The proposer's text, if it is on chain. */
  reason: string | undefined
  blockNumber: bigint
  tx: Hex
}

export interface OpenRuling extends RulingDecision {
  /** It has enough votes, and waits for its delay or its execution. */
  hasPassed: boolean
  /** Unix seconds. Null until it has passed. */
  readyAt: number | null
  /** One bit for each seat. */
  yes: number
}

export const holdSubject = (configVersion: number, operator: Address): string =>
  `${configVersion} ${operator.toLowerCase()}`

function decode(data: Hex) {
  try {
    return decodeFunctionData({ abi: rulingAbi, data })
  } catch {
    return undefined // a proposer can write any bytes
  }
}

function toStep({ registry, operatorBonds, contracts }: Manifest, { to, value, data }: Call): Ruling | undefined {
  const call = value === 0n ? decode(data) : undefined
  if (!call) return undefined
  const isOfBonds = call.functionName === 'declareCulpable' || call.functionName === 'dismissHold'
  const targets = isOfBonds ? [operatorBonds] : [registry, contracts?.['EvidenceHearings']]
  if (!targets.some(target => target && isAddressEqual(target, to))) return undefined
  if (call.functionName === 'dismissHold')
    return { kind: call.args[2] ? 'punishHold' : 'liftHold', subject: holdSubject(call.args[0], call.args[1]) }
  const subject = `${call.args[0]}`
  if (call.functionName === 'rule') return { kind: call.args[1] ? 'uphold' : 'void', subject }
  const kinds = {
    voidDisputed: 'void',
    extendDispute: 'extend',
    overrule: 'overrule',
    overruleAll: 'overruleAll',
    declareCulpable: 'slash',
  } as const
  return { kind: kinds[call.functionName], subject }
}

export function toRuling(manifest: Manifest, calls: readonly Call[]): Ruling | undefined {
  if (calls.length > 2) return undefined
  const [first, second] = calls.map(call => toStep(manifest, call))
  if (calls.length === 1) return first
  const isBoth = first?.kind === 'void' && second?.kind === 'slash' && first.subject === second.subject
  return isBoth ? { kind: 'voidAndSlash', subject: first.subject } : undefined
}

const moduleOf = (manifest: Manifest) =>
  ({ address: governanceOf(manifest).nvm, abi: nexusValidationModuleAbi }) as const

/** Oldest first. It reads no state. */
export async function listRulingDecisions({ client, manifest }: SmallChainReader): Promise<RulingDecision[]> {
  if (!manifest.governance) return []
  const fromBlock = BigInt(manifest.deployedAtBlock)
  const opened = await readEvents(client, {
    ...moduleOf(manifest),
    eventName: 'DecisionOpened',
    fromBlock,
    strict: true,
  })
  return opened.flatMap(({ args: { id, proposal }, blockNumber, transactionHash: tx }) => {
    const ruling = toRuling(manifest, proposal.calls)
    if (!ruling) return []
    const reason = textIn(proposal.rationaleURI, proposal.rationaleHash) ?? undefined
    return { ...ruling, id, seatId: proposal.seatId, reason, blockNumber, tx }
  })
}

/** Those of the decisions that can still be executed. */
export async function readOpenRulings(
  { client, manifest }: SmallChainReader,
  decisions: readonly RulingDecision[],
): Promise<OpenRuling[]> {
  const read = decisions.map(async decision => {
    const { state, yes, readyAt } = await client.readContract({
      ...moduleOf(manifest),
      functionName: 'decisionOf',
      args: [decision.id],
    })
    const hasPassed = stateNames[state] === 'passed' || stateNames[state] === 'ready'
    return hasPassed || stateNames[state] === 'open' ? [{ ...decision, hasPassed, yes, readyAt: readyAt || null }] : []
  })
  return (await Promise.all(read)).flat()
}
