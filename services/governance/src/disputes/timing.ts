/** Until when the seats can give each ruling: a decision's delay must end before the dispute does. */
import type { Message } from '@nexus/kit/message'
import type { SmallChainReader } from '@nexus/runtime/chain/reader'
import { type Address, encodeFunctionData, type Hex, zeroHash } from 'viem'
import { readDelay } from '../nvm/delay.ts'
import { lastVoteAt } from '../nvm/last-vote.ts'
import { rulingAbi as abi, type OpenRuling } from './decisions.ts'
import { say } from './messages.ts'
import type { Standing } from './standing.ts'

/** In seconds, by the kind of ruling. Empty before the hand-over. */
export type Delays = Partial<Record<OpenRuling['kind'], number>>

export async function readDelays(chain: SmallChainReader, aepId: Hex): Promise<Delays> {
  const { governance, operatorBonds, registry, contracts } = chain.manifest
  if (!governance) return {}
  const call = (functionName: 'voidDisputed' | 'extendDispute' | 'declareCulpable', to: Address) => ({
    to,
    value: 0n,
    data: encodeFunctionData({ abi, functionName, args: [aepId, zeroHash] }),
  })
  const target = contracts?.['EvidenceHearings'] ?? registry
  const voiding = call('voidDisputed', target)
  const slashing = operatorBonds && call('declareCulpable', operatorBonds)
  const kinds = {
    void: [voiding],
    uphold: [{ ...voiding, data: encodeFunctionData({ abi, functionName: 'rule', args: [aepId, true, zeroHash] }) }],
    extend: [call('extendDispute', target)],
    ...(slashing && { voidAndSlash: [voiding, slashing], slash: [slashing] }),
  }
  const read = Object.entries(kinds).map(async ([kind, calls]) => [kind, await readDelay(chain, calls)])
  return Object.fromEntries(await Promise.all(read))
}

export interface Timing extends Pick<Standing, 'finalAt' | 'canBeExtended'> {
  delays: Delays
  now: number
}

/** Whether a decision that needs the open dispute cannot be executed before that ends. */
export function missesDispute({ kind, readyAt }: Pick<OpenRuling, 'kind' | 'readyAt'>, timing: Timing): boolean {
  const delay = kind === 'slash' ? undefined : timing.delays[kind]
  return delay !== undefined && (readyAt ?? timing.now + delay) >= timing.finalAt
}

/** The last moment of each ruling that can still come in time, and what to do in place of one that cannot. */
export function describeTiming(timing: Timing, open: readonly OpenRuling[]): Message | null {
  const { delays, finalAt, canBeExtended } = timing
  const isInTime = (kind: OpenRuling['kind']) => !missesDispute({ kind, readyAt: null }, timing)
  const hasPassed = open.some(one => one.kind === 'voidAndSlash' && one.hasPassed && !missesDispute(one, timing))
  const isLate = !hasPassed && !isInTime('voidAndSlash')
  const moments = (['voidAndSlash', 'uphold', 'void', 'extend'] as const).flatMap(kind => {
    const delay = delays[kind]
    if (delay === undefined || !isInTime(kind) || (kind === 'extend' && !canBeExtended)) return []
    return say('lastMoment', { ruling: say(kind), time: { at: lastVoteAt(finalAt, delay) } })
  })
  const [first, ...others] = [...(isLate ? [say('slashTooLate')] : []), ...moments]
  return first ? others.reduce((all, second) => say('both', { first: all, second }), first) : null
}

/** Votes that are split between two decisions pass neither. So the one that has passed comes first, and then the oldest. */
export const pickRuling = <Ruling extends OpenRuling>(open: readonly Ruling[]): Ruling | undefined =>
  open.find(({ hasPassed }) => hasPassed) ?? open[0]

/** The next moment at which a ruling is lost: that of the open decision, or else of the strongest that can still get its votes. */
export function findLastVote(decision: OpenRuling | undefined, { delays, finalAt, now }: Timing): number {
  const momentOf = (kind: OpenRuling['kind']) => {
    const delay = delays[kind]
    return delay === undefined ? finalAt : lastVoteAt(finalAt, delay)
  }
  if (decision) return decision.hasPassed ? finalAt : momentOf(decision.kind)
  return Math.min(finalAt, ...[momentOf('voidAndSlash'), momentOf('void')].filter(at => now < at))
}
