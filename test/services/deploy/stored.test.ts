import path from 'node:path'
import { readManifest } from '@nexus/chain/manifest'
import { readNetworkFile } from '@nexus/deploy/apply/network-file'
import { toParameters } from '@nexus/deploy/apply/systems'
import { createManifest } from '@nexus/deploy/manifest'
import { parseParameters, presetParameters } from '@nexus/deploy/network/parameters'
import { settingsOf } from '@nexus/deploy/network/settings'
import { readJsonFile } from '@nexus/kit/read-file'
import { expect } from 'chai'
import { slice } from 'viem'

/** The account that deployed the three networks, with the release of format version 8. That release wrote their manifests. */
const DEPLOYER = '0x19E7E376E7C213B7E7e7e46cc70A5dD086DAff2A'
const stored = (...names: string[]) => path.join(import.meta.dirname, 'stored', ...names)

const networks = [
  {
    folder: 'apply',
    title: 'a network file',
    read: () => toParameters(readNetworkFile(stored('apply', 'network.json'))),
    salt: '0x44cec727dae312689615c6f6a3f6db5f723fa8d1b6a54336e7417a10de6ed9e9',
  },
  {
    folder: 'testnet',
    title: '--preset testnet',
    read: () => presetParameters('testnet'),
    salt: '0xca8e28963c1c3b70d222bb2716d02fcf3f7955ca2af7a168753dd9cdbbbdb119',
  },
  {
    folder: 'pool',
    title: 'a parameters file of version 1 with a pool',
    read: () => parseParameters(readJsonFile(stored('pool', 'parameters.json')), 'parameters.json'),
    salt: '0x5dbbe0f8949c9755aee5d69a9936582abb0c47fee9b62a7dbbbc3613183ae95a',
  },
]

describe('a stored network', () => {
  for (const { folder, title, read, salt } of networks)
    describe(`of ${title}`, () => {
      const manifest = readManifest(stored(folder, 'manifest.json'))

      it('keeps its salt', () => {
        const { contracts } = settingsOf(read(), DEPLOYER, null).plan
        expect([...new Set(contracts.map(({ data }) => slice(data, 0, 32)))]).to.deep.equal([salt])
      })

      it('is planned at the addresses of its manifest', () => {
        const { chainId, genesis, deployedAtBlock, funding } = manifest
        const attestations = funding?.attestations ?? expect.fail('the manifest has no EAS')
        const settings = settingsOf(read(), DEPLOYER, null)
        const planned = createManifest(settings, attestations, { chainId, genesis, deployedAtBlock })
        const { checkpoint: _, publicStores: __, ...addresses } = manifest
        expect(planned).to.deep.equal(addresses)
      })
    })
})
