import type { PlannedCall } from '@nexus/actions/planned-call'
import type { Hex } from '@nexus/kit/canonical'
import type { Head } from '@nexus/runtime/chain/chain'
import type { Submit } from '@nexus/runtime/sender/submit'
import { encodeFunctionData } from 'viem'
import type { Covers, OpenCover } from './book.ts'
import { routineLookAt } from './routine.ts'
import { canBeCertain, nextChange, type Part, type RegistryTime } from './when.ts'

/** The possible call for a cover now. */
export interface Possible {
  /** With the key of the call, which names the cover. */
  call?: { key: string; planned: PlannedCall } | undefined
  /** The contract said that nothing is due. Otherwise it is asked again at the next pass. */
  isNothingDue: boolean
  /** When time alone can change the answer, where the cover's parts do not show it. Unix seconds. */
  lookAt?: number | undefined
}

/** A contract whose covers are settled. */
export interface CoverContract {
  address: Hex
  /** @throws NexusError `wrong-contract` if it works with other contracts than those configured */
  check(head: Head): Promise<void>
  readTime(head: Head): Promise<RegistryTime>
  /** For each of these covers, in their order. */
  possible(head: Head, covers: readonly OpenCover[], partsOf: (cover: OpenCover) => Part[]): Promise<Possible[]>
}

export interface SettlingDeps {
  covers: Pick<Covers, 'sync' | 'due' | 'partsOf' | 'lookAgain'> & Partial<Pick<Covers, 'active'>>
  submit: Submit
  /** How many calls wait to be sent. */
  waitingCalls(): number
}

/** Covers that one pass looks at, and those of them that it simulates. */
const MAX_DUE = 2_000
export const MAX_SIMULATED = 100
/** Covers are settled in the order in which they become due: more calls than this would only wait. */
const MAX_WAITING_CALLS = 200

/** Settles the covers of a contract of which something is certain. @returns one pass, which says how many calls it queued */
export function createSettling(deps: SettlingDeps, contract: CoverContract): (head: Head) => Promise<number> {
  const { covers, submit } = deps
  let isChecked = false

  return async head => {
    if (!isChecked) await contract.check(head)
    isChecked = true
    await covers.sync(head)
    const due = covers.due(head.timestamp, MAX_DUE)
    if (due.length === 0 || deps.waitingCalls() >= MAX_WAITING_CALLS) return 0
    const time = await contract.readTime(head)
    const terms = new Map<Hex, Part[]>()
    const partsOf = ({ coverHash }: OpenCover): Part[] => {
      const parts = terms.get(coverHash) ?? covers.partsOf(coverHash)
      terms.set(coverHash, parts)
      return parts
    }
    const again = new Map<bigint, number>()
    // A cover with evidence is looked at even if nothing seems to change: depositors may have asked to leave since.
    const routineAt = routineLookAt(head.timestamp, covers.active?.() ?? 0)
    const candidates: OpenCover[] = []
    for (const cover of due) {
      if (canBeCertain(partsOf(cover), time)) candidates.push(cover)
      else again.set(cover.policyId, nextChange(partsOf(cover), time) ?? routineAt)
    }

    const tried = candidates.slice(0, MAX_SIMULATED)
    const found = await contract.possible(head, tried, partsOf)
    let queued = 0
    for (const [n, cover] of tried.entries()) {
      const { policyId } = cover
      const { call, isNothingDue, lookAt = routineAt }: Possible = found[n] ?? { isNothingDue: false }
      if (call && submit({ key: call.key, to: call.planned.address, data: encodeFunctionData(call.planned) })) queued++
      const next = Math.min(nextChange(partsOf(cover), time) ?? routineAt, lookAt, routineAt)
      // Without an answer it stays due, behind those that wait longer: a local chain may have no later block.
      again.set(policyId, isNothingDue ? next : head.timestamp)
    }
    covers.lookAgain(again)
    return queued
  }
}
