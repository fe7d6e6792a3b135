import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { anchoredReport } from '@nexus/evidence/onchain/anchored-report'
import type { Hex } from '@nexus/kit/canonical'
import { NexusError } from '@nexus/kit/errors'
import { unpackHeader } from '@nexus/kit/report'
import { DAY, HOUR } from '@nexus/kit/time'
import { type Chain, readChain } from '@nexus/runtime/chain/chain'
import { isHex } from 'viem'
import { eventsOf, type Job, type Plan, sourceOf, type View } from '../tasks/job.ts'
import { possible } from './possible.ts'

export interface FaultsDeps {
  client: Chain['client']
  bonds: Hex
  registry: Hex
  deployedAtBlock: number
}

const KIND = 'declared-fault'
/** For so long, the reward is left to whoever brought the case. */
const GRACE_SECONDS = HOUR

/**
 * Accuses the signers of evidence that was declared a fault. Until then they keep their bonds, and nobody can report harm.
 * Only a decision causes this work, so it has no budget.
 */
export function createFaultsJob(deps: FaultsDeps): Job {
  const { client } = deps
  const bonds = { address: deps.bonds, abi: evidenceBondsAbi } as const

  const findReport = (aepId: Hex) =>
    anchoredReport(client, deps, aepId).catch((error: unknown) => {
      if (error instanceof NexusError && error.code === 'no-signatures') return null
      throw error
    })

  async function plan(aepId: string, view: View): Promise<Plan> {
    const [declaredIn] = view.values(KIND, aepId)
    if (!declaredIn || !isHex(aepId)) return {}
    if (await view.read<boolean>({ ...bonds, functionName: 'isFalse', args: [aepId] })) return {}
    const now = view.head.timestamp
    const waiting = (remedy: string): Plan => {
      const message = `evidence ${aepId} was declared a fault, but its signers are not accused, so nobody is compensated. ${remedy}`
      return { overdue: [{ code: 'payout-late', message, afterSeconds: HOUR }], lookAt: now + HOUR }
    }
    const report = await findReport(aepId)
    if (!report) return waiting('Its transaction hides the signatures: take them from a trace, and call accuseCulpable')

    const { configVersion } = unpackHeader(report.header)
    const freeAt = Number(await view.read<bigint>({ ...bonds, functionName: 'freeAt', args: [configVersion] }))
    if (now >= freeAt) return {}
    const { timestamp } = await readChain(() => client.getBlock({ blockNumber: BigInt(declaredIn) }))
    const dueAt = Math.min(Number(timestamp) + GRACE_SECONDS, freeAt - DAY)
    if (now < dueAt) return { lookAt: dueAt }
    const step = {
      key: `accuse-culpable:${aepId}`,
      call: { ...bonds, functionName: 'accuseCulpable', args: [report] },
      what: `take the bonds of the signers of ${aepId}`,
      command: `nexus operator accuse ${aepId}`,
    }
    return { ...waiting(`Anyone can do it: ${step.command}`), steps: await possible(view, [step]) }
  }

  const declared = sourceOf(
    KIND,
    deps.bonds,
    eventsOf(evidenceBondsAbi, 'DeclaredCulpable'),
    ({ args, blockNumber }) => [{ kind: KIND, id: args.aepId, value: `${blockNumber}` }],
  )
  return { kind: KIND, sources: [declared], plan }
}
