/** Reads what `hardhat ignition deploy` has left in its folder. */
import { assetAt } from '@nexus/actions/asset'
import { withChainErrors } from '@nexus/actions/reading'
import { type Manifest, manifestSchema } from '@nexus/chain/manifest'
import { inputError } from '@nexus/kit/errors'
import { identifyChain } from '@nexus/runtime/chain/identity'
import { status } from '@nomicfoundation/ignition-core'
import { getAddress } from 'viem'
import { suiteAddresses } from './manifest.ts'
import { localSuiteModule } from './modules/local.ts'
import type { DeployedNetwork } from './network/network.ts'
import { futuresOf } from './network/plan.ts'

/** Makes the manifest of a deployment of `modules/local.ts`. @throws NexusError `bad-parameters`, `wrong-chain` */
export async function readIgnitionManifest(client: DeployedNetwork['client'], folder: string): Promise<Manifest> {
  const refuse = (problem: string) => inputError('bad-parameters', `${folder}: ${problem}`, { folder })
  const found = await status(folder).catch((error: Error) => {
    throw refuse(
      `name a folder such as deploy/deployments/chain-31337 in a checkout, or ignition/deployments/chain-31337 in a project of your own. Ignition says: ${error.message}`,
    )
  })
  const byName = new Map(
    Object.values(found.contracts).map(({ id, address }) => [id.replace(/^.*#/, ''), getAddress(address)]),
  )
  const isBroken = [found.started, found.failed, found.timedOut, found.held].some(futures => futures.length > 0)
  const token = byName.get('TestStablecoin')
  if (isBroken || !token || !futuresOf(localSuiteModule).every(({ id }) => found.successful.includes(id)))
    throw refuse('it has no complete deployment of deploy/modules/local.ts: run `hardhat ignition deploy` again')
  const suite = suiteAddresses(name => byName.get(name))
  const chainId = client.chain.id
  if (found.chainId !== chainId || !(await withChainErrors(() => client.getCode({ address: suite.registry }))))
    throw inputError(
      'wrong-chain',
      `the contracts of ${folder} are not on this chain: check --rpc, or deploy again if the chain was restarted`,
    )
  return manifestSchema.parse({
    chainId,
    ...(await withChainErrors(() => identifyChain(client))),
    deployedAtBlock: 0, // Ignition's status names no block, and this module is for local chains
    ...suite,
    funding: { ...suite.funding, attestations: byName.get('EAS') },
    pools: {},
    assets: { [(await assetAt({ client }, token)).symbol]: token },
  })
}
