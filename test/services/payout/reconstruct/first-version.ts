import type { Manifest } from '@nexus/chain/manifest'
import { accounts } from '@nexus/practice/local/accounts'
import type { LocalRpc } from '@nexus/practice/local/rpc'
import { getAddress, type Hex } from 'viem'
import { firstArtifact, withFirstPools } from '../../../support/first-pools.ts'

/** Deploys pools of the first version, and their bonds if the suite has any. @returns the addresses that replace the suite's */
export async function deployFirstVersion(
  rpc: LocalRpc,
  deployed: Record<string, Hex>,
): Promise<Record<string, Hex | undefined>> {
  const at = (name: string) => Object.entries(deployed).find(([id]) => id.endsWith(`#${name}`))?.[1]
  const [registry, termsStore, operatorBonds] = [at('EvidenceRegistry'), at('TermsStore'), at('OperatorBonds')]
  if (operatorBonds) {
    const suite = {
      accessManager: at('AccessManager'),
      commons: at('CommonsFund'),
      registry,
      termsStore,
      operatorBonds,
    }
    const first = await withFirstPools(rpc, suite as Manifest) // it reads no other field
    const all = { ...first.contracts, OperatorBonds: first.operatorBonds }
    return Object.fromEntries(Object.entries(all).map(([name, address]) => [`Local#${name}`, address]))
  }
  async function deploy(name: 'CoverProducts' | 'CoverPools', ...args: unknown[]) {
    const hash = await rpc.walletOf(accounts.deployer).deployContract({ ...firstArtifact(name), args })
    return getAddress((await rpc.client.waitForTransactionReceipt({ hash })).contractAddress ?? '')
  }
  const products = await deploy('CoverProducts', registry, termsStore)
  return { 'Local#CoverProducts': products, 'Local#CoverPools': await deploy('CoverPools', products) }
}
