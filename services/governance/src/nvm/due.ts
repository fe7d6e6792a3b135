/** The deadlines that a decision's calls have of their own. Times are unix seconds. */

import { unlessRefused } from '@nexus/actions/unless-refused'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import type { Hex } from 'viem'
import { readNoticeSeconds } from '../committee/start.ts'
import type { GovernedNetwork } from '../contracts.ts'
import type { DecodedCall } from '../decode.ts'
import { readLiability, readStanding } from '../disputes/standing.ts'
import type { Due } from './constraints.ts'

type Found = Omit<Due, 'now'> | undefined

async function readRulingDue(network: GovernedNetwork, aepId: Hex): Promise<Found> {
  const read = await unlessRefused(() => readStanding(network, aepId))
  if (!('value' in read)) return undefined
  const { state, isOpen, finalAt } = read.value
  if (isOpen) return { cause: 'dispute', at: finalAt }
  // In any other state a dispute can still begin.
  return ['void', 'upheld', 'final'].includes(state) ? { cause: 'dispute', at: 0 } : undefined
}

async function readSlashingDue(network: GovernedNetwork, aepId: Hex, now: number): Promise<Found> {
  const registry = { address: network.manifest.registry, abi: evidenceRegistryAbi } as const
  const read = await unlessRefused(() =>
    network.client.readContract({ ...registry, functionName: 'timeline', args: [aepId] }),
  )
  const liability = 'value' in read ? await readLiability(network, read.value.configVersion, now) : null
  return liability?.until ? { cause: 'bonds', at: liability.until } : undefined
}

/** @returns the first deadline after which a call reverts; without one, the end of the bonds that a call would take */
export async function readDue(
  network: GovernedNetwork,
  calls: readonly DecodedCall[],
  openedAt: number | undefined,
): Promise<Due | undefined> {
  const now = Number((await network.client.getBlock()).timestamp)
  async function readOne({ to, contract, function: signature, args }: DecodedCall): Promise<Found> {
    const first = args[0]?.value
    const act = `${contract}.${signature?.split('(')[0]}`
    if (/^Evidence(Registry|Hearings)\.(voidDisputed|rule|extendDispute)$/.test(act))
      return readRulingDue(network, first as Hex) // the pack
    if (act === 'OperatorBonds.declareCulpable') return readSlashingDue(network, first as Hex, now) // the pack
    if (act === 'RoundFactory.openRound') return { cause: 'date', at: (first as { applyUntil: number }).applyUntil } // its terms
    if (act === 'OperatorBonds.announce' || act === 'EvidenceRegistry.announceConfiguration') {
      const noticeSeconds = await readNoticeSeconds(network)
      return noticeSeconds ? { cause: 'date', at: Number(args.at(-1)?.value) - noticeSeconds + 1 } : undefined
    }
    if (act === 'RailBook.consent') {
      const { findRecovery } = await import('../rail/recovery.ts')
      const found = await findRecovery(network, first as Hex, args[1]?.value as Hex) // a timelock and its operation
      const isWaiting = found?.recovery.state === 'requested' || found?.recovery.state === 'expired'
      return isWaiting ? { cause: 'date', at: found.recovery.deadline } : undefined
    }
    if (!act.endsWith('.extendPause')) return undefined
    const pausable = { address: to, abi: evidenceRegistryAbi } as const
    const at = await network.client.readContract({ ...pausable, functionName: 'pausedUntil' })
    // A later pause can revive the decision, so one with other calls must stay in sight.
    const hasEnded = at > (openedAt ?? now) && calls.every(call => call.function === signature)
    return at > now || hasEnded ? { cause: 'date', at } : undefined
  }
  const found = (await Promise.all(calls.map(readOne))).filter(one => one !== undefined).sort((a, b) => a.at - b.at)
  const due = found.find(({ cause }) => cause !== 'bonds') ?? found[0]
  return due && { ...due, now }
}
