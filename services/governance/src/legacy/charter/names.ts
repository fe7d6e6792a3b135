import { railFactoryAbi } from '@nexus/chain/abi/RailFactory'
import { contractsOf, type GovernedNetwork, type Named, railContracts, railsOf } from '../../contracts.ts'
import type { CharterDeps } from './charter.ts'

/** Names every contract that a clause can refer to: those of the manifest, and those of all rails. */
export async function readNamedContracts(
  network: GovernedNetwork,
): Promise<Pick<CharterDeps, 'contracts' | 'holders'>> {
  const { manifest } = network
  return {
    contracts: [...contractsOf(manifest), ...(await readRailContracts(network))],
    holders: manifest.governance ? [{ name: 'Safe', address: manifest.governance.safe }] : [],
  }
}

/** The factory numbers its rails from 1. */
async function readRailContracts({ client, manifest }: GovernedNetwork): Promise<Named[]> {
  const factory = { address: railsOf(manifest).factory, abi: railFactoryAbi } as const
  const count = Number(await client.readContract({ ...factory, functionName: 'railCount' }))
  const rails = await Promise.all(
    Array.from({ length: count }, async (_, n) => {
      const [governor, timelock, membership, treasury] = await client.readContract({
        ...factory,
        functionName: 'railOf',
        args: [BigInt(n + 1)],
      })
      return railContracts({ governor, timelock, membership, treasury }, `:${n + 1}`)
    }),
  )
  return rails.flat()
}
