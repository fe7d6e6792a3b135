import { disputeBondAbi } from '@nexus/chain/abi/DisputeBond'
import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import type { Hex } from '@nexus/kit/canonical'
import { DAY } from '@nexus/kit/time'
import { isAddress, zeroAddress } from 'viem'
import { type ContractCall, eventsOf, type Job, type KeeperCall, sourceOf, type View } from '../tasks/job.ts'
import { possible } from './possible.ts'

const KIND = 'dispute-bond'

/**
 * Pays out the bonds of disputes that have ended, and the disputer's reward, which lapses when lost bonds are divided.
 * Each dispute costs its opener a bond, so this work has no budget.
 * @param registry its events name the DisputeBond of each dispute, which may be newer than the configuration
 * @param bonds EvidenceBonds, if the network has it
 */
export function createDisputeBondsJob(registry: Hex, bonds: Hex | undefined): Job {
  const opened = sourceOf('dispute-bonds', registry, eventsOf(evidenceRegistryAbi, 'AepDisputed'), ({ args }) => [
    { kind: KIND, id: args.aepId, value: args.disputer },
  ])
  const faultEvents = eventsOf(evidenceBondsAbi, 'EvidenceProvedFalse', 'DeclaredCulpable')
  const faults = bonds && sourceOf('faults', bonds, faultEvents, ({ args }) => [{ kind: KIND, id: args.aepId }])

  /** Whether the contract has yet to learn who knows false evidence. Earlier versions cannot learn it. */
  async function lacksBonds(view: View, address: Hex): Promise<boolean> {
    const [known] = await view.simulate<readonly Hex[]>([
      { address, abi: disputeBondAbi, functionName: 'operatorBonds' },
    ])
    return known?.ok === true && !known.result.some(one => one.toLowerCase() === bonds?.toLowerCase())
  }

  return {
    kind: KIND,
    sources: faults ? [opened, faults] : [opened],
    async plan(aepId, view) {
      // The last: earlier releases noted who paid the bond, from an event before the registry's.
      const address = view.values(KIND, aepId).at(-1)
      if (!address || !isAddress(address)) return {}
      const disputes = { address, abi: disputeBondAbi } as const
      const [disputer] = await view.simulate<Hex>([{ ...disputes, functionName: 'disputerOf', args: [aepId] }])
      if (!disputer?.ok) return {} // the founder disputes without a bond
      const step = (call: ContractCall, what: string): KeeperCall => ({
        key: `${call.functionName}-dispute:${aepId}`,
        call,
        what: `${what} of the dispute about ${aepId}`,
        command: `nexus dispute settle ${aepId}`,
      })
      const lookAt = view.head.timestamp + DAY
      // First and alone: without it, `settle` forfeits a bond that should be kept.
      if (bonds && (await lacksBonds(view, address))) {
        const add = step({ ...disputes, functionName: 'addOperatorBonds', args: [bonds] }, 'protect the bond')
        const steps = await possible(view, [add])
        if (steps.length > 0) return { steps, lookAt }
      }
      const payouts = [
        step({ ...disputes, functionName: 'settle', args: [aepId] }, 'pay out the bond'),
        step({ ...disputes, functionName: 'settleHold', args: [aepId] }, 'pay out the second bond'),
      ]
      if (bonds) {
        const call = { address: bonds, abi: evidenceBondsAbi, functionName: 'rewardDisputer', args: [address, aepId] }
        payouts.push(step(call, 'pay the reward'))
      }
      const steps = await possible(view, payouts)
      return { steps, lookAt: disputer.result === zeroAddress && steps.length === 0 ? undefined : lookAt }
    },
  }
}
