import { isFrozen } from '@nexus/chain/contracts'
import type { Manifest } from '@nexus/chain/manifest'
import { type DeploymentParameters, type DeployOptions, deployModule } from '@nexus/deploy/deploy'
import { suiteAddresses } from '@nexus/deploy/manifest'
import { grievanceTerms } from '@nexus/deploy/modules/grievance'
import type { Hex } from '@nexus/kit/canonical'
import { accounts } from './accounts.ts'
import type { RunLayout } from './layout.ts'
import type { LocalRpc } from './rpc.ts'
import { CHALLENGE_SECONDS } from './scenario.ts'
import { ASSET } from './suite.ts'

export { CHALLENGE_SECONDS }

/**
 * Deploys a module on a fresh local chain with Ignition. `nexus up` runs `nexus deploy` instead.
 * @param more parameters of the modules, by their names, beside those that every local chain has or in their place
 * @returns the manifest, and a way to find what else the module deployed
 */
export async function deployLocal(
  module: DeployOptions['module'],
  rpcUrl: string,
  { client }: LocalRpc,
  layout: RunLayout,
  more: DeploymentParameters,
) {
  const { deployer, governor, underwriter } = accounts
  const { number: deployedAtBlock } = await client.getBlock()
  const contracts = await deployModule({
    module,
    parameters: {
      ...more,
      Nexus: { admin: deployer.address, challengeSeconds: CHALLENGE_SECONDS, ...more['Nexus'] },
      Local: {
        governor: governor.address,
        underwriter: underwriter.address,
        // a local chain has a block only where something happens
        grievanceTerms: { ...grievanceTerms, drawBlocks: 32, appealDrawBlocks: 32 },
        ...more['Local'],
      },
    },
    rpcUrl,
    accounts: [deployer.address, governor.address],
    deploymentDir: layout.deployment,
  })
  const byName = new Map(Object.entries(contracts).map(([id, address]) => [id.replace(/^.*#/, ''), address]))
  const contract = (name: string): Hex => {
    const address = byName.get(name)
    if (!address) throw new Error(`the deployment has no ${name}`)
    return address
  }
  const genesis = await client.getBlock({ blockNumber: 0n })
  const suite = suiteAddresses(name => (isFrozen(name) ? byName.get(name) : contract(name)))
  const manifest: Manifest = {
    chainId: await client.getChainId(),
    genesis: genesis.hash,
    deployedAtBlock: Number(deployedAtBlock),
    ...suite,
    funding: { ...suite.funding, attestations: contract('EAS') },
    pools: {},
    assets: { [ASSET]: contract('TestStablecoin') },
  }
  return { contract, manifest }
}
