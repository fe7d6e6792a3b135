/** The effects of a rail's proposal: its calls run as the timelock, followed by the check of the effects that it declares. */

import { effectsGuardAbi } from '@nexus/chain/abi/EffectsGuard'
import { railTimelockAbi } from '@nexus/chain/abi/RailTimelock'
import { decodeFunctionResult, encodeFunctionData, isAddressEqual } from 'viem'
import type { Call } from '../call.ts'
import { contractsOf, type GovernedNetwork, type RailAddresses, railsOf } from '../contracts.ts'
import type { CallEffects, Warning } from '../effects/effect.ts'
import { type Proposed, readEffects } from '../effects/read.ts'
import type { Check } from '../effects/simulate.ts'
import { findUnlisted } from '../sentences/explain.ts'
import { governorQueue } from './governor-queue.ts'
import { canVoidBeStalled } from './lone-void.ts'
import { warnOfTimelockMoney } from './timelock-money.ts'

/** @param readyAt null until the proposal is queued */
export async function readProposalEffects(
  network: GovernedNetwork,
  rail: RailAddresses,
  proposed: Proposed,
  readyAt: number | null,
): Promise<CallEffects> {
  const { client, manifest } = network
  const { calls } = proposed
  const listed = contractsOf(manifest, rail)
  const { contracts } = await findUnlisted(network, listed, calls)
  const effects = await readEffects(network, [...contracts, ...listed], proposed, async () => {
    const { evidenceGuard, effectsGuard } = railsOf(manifest)
    const { governor, timelock } = rail
    const delay = await client.readContract({ address: timelock, abi: railTimelockAbi, functionName: 'getMinDelay' })
    const queue = governorQueue(calls, governor)
    const last = calls.at(-1)
    return {
      from: timelock,
      // A citation changes nothing, and reverts until its evidence is final. The description says so by itself.
      calls: calls.map(call => (isAddressEqual(call.to, evidenceGuard) ? null : call)),
      timeOf: now => readyAt ?? now + Number(delay),
      ...(queue.length > 0 && { stateOverrides: [{ address: governor, stateDiff: queue }] }),
      check: last && isAddressEqual(last.to, effectsGuard) ? commitmentCheck(last) : null,
    }
  })
  const stalls: Warning[] = canVoidBeStalled(calls) ? [{ kind: 'void-stalls' }] : []
  return warnOfTimelockMoney(network, rail, calls, { ...effects, warnings: [...stalls, ...effects.warnings] })
}

function commitmentCheck({ to, data: declaration }: Call): Check {
  const abi = effectsGuardAbi
  return {
    before: [{ to, value: 0n, data: encodeFunctionData({ abi, functionName: 'balancesNow', args: [declaration] }) }],
    after([answer = '0x']) {
      const balances = decodeFunctionResult({ abi, functionName: 'balancesNow', data: answer })
      const data = encodeFunctionData({ abi, functionName: 'requireEffects', args: [declaration, balances] })
      return [{ to, value: 0n, data }]
    },
    judge: async ([result]) => (result?.status === 'success' ? [] : [{ kind: 'commitment' }]),
  }
}
