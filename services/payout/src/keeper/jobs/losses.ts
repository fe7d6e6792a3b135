import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { poolCompensationAbi } from '@nexus/chain/abi/PoolCompensation'
import type { Pack, PoolCover } from '@nexus/cover/onchain/pools/settle'
import type { Hex } from '@nexus/kit/canonical'
import type { Store } from '@nexus/runtime/sqlite'
import { encodeAbiParameters, parseAbiParameters } from 'viem'
import { DAY, eventsOf, type Job, type Step, sourceOf } from '../tasks/job.ts'
import { idText, poolIdOf } from './pool-tokens.ts'
import { possible } from './possible.ts'

export interface LossesDeps {
  /** Its table `packs` has the history of each window. */
  store: Store
  /** EvidenceBonds, PoolCompensation and CoverPools. */
  bonds: Hex
  book: Hex
  pools: Hex
  /** All covers that were sold. */
  coverIds(): readonly string[]
}

const KIND = 'false-evidence'
/** Not a job: the pools that institutions have listed are recorded under it. */
const LISTED = 'listed-pools'
const packsParameters = parseAbiParameters('(bytes32 aepId, uint40 listedAt)[]')

/** Reports what evidence that was proved false has cost the covers of listed pools. A loss that nobody reports in time is not compensated. */
export function createLossesJob({ store, bonds: address, book, pools, coverIds }: LossesDeps): Job {
  const bonds = { address, abi: evidenceBondsAbi } as const
  const proved = sourceOf('proofs', address, eventsOf(evidenceBondsAbi, 'EvidenceProvedFalse'), ({ args }) => [
    { kind: KIND, id: args.aepId, value: `${args.configVersion}` },
  ])
  const listed = sourceOf('listed-pools', book, eventsOf(poolCompensationAbi, 'PoolListed'), ({ args }) => [
    { kind: LISTED, id: '', value: idText(args.poolId) },
  ])
  return {
    kind: KIND,
    sources: [proved, listed],
    async plan(aepId, view) {
      const [version] = view.values(KIND, aepId)
      if (!version) return {}
      const account = await view.read<{ isDivided: boolean }>({
        ...bonds,
        functionName: 'accountOf',
        args: [Number(version)],
      })
      if (account.isDivided) return {}
      const packs = store.all<Pack & { from_s: number; to_s: number }>(
        `SELECT packs.aep_id AS aepId, packs.listed_at AS listedAt, from_s, to_s
         FROM packs AS lie JOIN packs USING (feed_id, from_s, to_s) WHERE lie.aep_id = ?
         ORDER BY packs.block_number, packs.log_index`,
        aepId,
      )
      const [window] = packs
      const evidence = encodeAbiParameters(packsParameters, [packs])
      const listedPools = new Set(view.values(LISTED, ''))
      const covers = coverIds().filter(id => listedPools.has(idText(poolIdOf(BigInt(id)))))
      const steps = await Promise.all(
        covers.map(async (id): Promise<Step[]> => {
          const [{ offer }, harm] = await Promise.all([
            view.read<PoolCover>({ address: pools, abi: coverPoolsAbi, functionName: 'coverOf', args: [BigInt(id)] }),
            view.read<{ configVersion: number }>({ ...bonds, functionName: 'harmOf', args: [book, BigInt(id)] }),
          ])
          if (!window || harm.configVersion !== 0 || window.from_s < offer.from || window.to_s > offer.to) return []
          const call = { ...bonds, functionName: 'reportHarm', args: [aepId, book, BigInt(id), evidence] }
          const command = `nexus operator claim ${id}`
          return [{ key: `report-harm:${id}:${aepId}`, call, what: `report the loss of cover ${id}`, command }]
        }),
      )
      // A loss shows once the cover is closed and the corrected evidence is final.
      return { steps: await possible(view, steps.flat()), lookAt: view.head.timestamp + DAY }
    },
  }
}
