/** A relayer's watch over anchors, wired to one dispute contract. */
import { disputeBondAbi } from '@nexus/chain/abi/DisputeBond'
import { type DisputeDeps, watchAnchors } from '@nexus/evidence/relayer/dispute'
import { openContracts } from '@nexus/evidence/relayer/disputes/contracts'
import type { Hex } from '@nexus/kit/canonical'
import { headOf } from '@nexus/runtime/chain/chain'
import { createBatchReader } from '@nexus/runtime/rpc/batch-reader'

/** `watchAnchors` for a caller that knows the dispute contract. @returns a function that does one pass */
export function createDisputes(deps: DisputeDeps): () => Promise<undefined> {
  const { chain, database, contract } = deps
  let watch: ReturnType<typeof watchAnchors> | undefined
  return async () => {
    if (!watch) {
      const head = await headOf(chain)
      const registry = await createBatchReader(chain, head).read<Hex>({
        address: contract,
        abi: disputeBondAbi,
        functionName: 'registry',
      })
      const contracts = openContracts(chain, database, {
        registry,
        fromBlock: Number(head.number),
        preferred: contract,
      })
      watch = watchAnchors({ ...deps, contracts })
    }
    await watch.step()
    return undefined
  }
}
