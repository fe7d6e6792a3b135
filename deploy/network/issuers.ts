import { competenceAt, fieldName, listCredentials, listIssuers, managesIssuers } from '@nexus/governance/credentials'
import { mined, type Wiring } from '@nexus/runtime/create2'
import { type Address, encodeFunctionData } from 'viem'
import type { Network } from './network.ts'

/**
 * What a hand-over does about issuers of credentials. An issuer chooses the arbiters, but it has no role, so the roles do not take that
 * power along.
 */
export async function planIssuers(network: Network, deployer: Address) {
  const all = network.manifest.rails ? await listIssuers(network) : []
  const credentials = network.manifest.rails ? await listCredentials(network) : []
  const own = all.filter(({ issuer }) => issuer === deployer)
  const ending = own.length > 0 && (await managesIssuers(network, deployer)) ? own : []
  const staying = all.filter(one => !ending.includes(one))
  const issued = credentials.filter(({ issuer, state }) => issuer === deployer && state === 'valid')
  return {
    ending,
    staying,
    /** The power that the deployer cannot give up. */
    left: issued.length > 0 ? [`the right to revoke the ${issued.length} credentials that it issued`] : [],
    /** Must run while the deployer has its roles. */
    async removeDeployer(wiring: Wiring): Promise<void> {
      for (const { field } of ending) {
        const { address, abi } = competenceAt(network.manifest)
        const data = encodeFunctionData({ abi, functionName: 'setIssuer', args: [deployer, field, false] })
        await mined(wiring, `stop issuing credentials of ${fieldName(field)}`, { to: address, data })
      }
    },
  }
}
