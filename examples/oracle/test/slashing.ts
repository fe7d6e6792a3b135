import assert from 'node:assert/strict'
import { BrowserProvider, keccak256, toUtf8Bytes } from 'ethers'
import { network } from 'hardhat'
import { getBonds, nexusActions } from 'nexus'
import { anchorReading, deployNexus } from 'nexus/testing'
import { FeedAggregator__factory } from 'nexus/typechain'

it('answers with the true reading, and slashes those who signed a false one', async () => {
  const { provider } = await network.create({ override: { initialDate: '2030-01-01' } })
  const { client, manifest } = await deployNexus(provider, { systems: ['oracle'] })
  const nexus = client.extend(nexusActions({ manifest }))
  const spec = toUtf8Bytes('{"datasetVersion":"1","decimals":1,"model":"rain"}')
  const rain = { manifest, feedId: keccak256(spec) as `0x${string}` }
  const factory = new FeedAggregator__factory(await new BrowserProvider(provider).getSigner())
  const day = 86_400 // its shortest and its longest window
  const feed = await factory.deploy(manifest.registry, spec, day, day, 30 * day, 1, false, 'Rain in mm')
  await anchorReading(client, { ...rain, from: '2030-01-02', to: '2030-01-03', value: 315n })
  const [, answer] = await feed.latestRoundData()
  assert.equal(answer, 315n)

  const lie = await anchorReading(client, { ...rain, from: '2030-01-06', to: '2030-01-07', value: 0n, finalize: false })
  await nexus.dispute.open({ aepId: lie.aepId, reason: 'It rained all day' })
  await nexus.dispute.rule({ aepId: lie.aepId, finding: 'voidAndSlash', reason: 'The gauge shows 12 mm' })
  await nexus.staking.accuse({ reading: lie.aepId })
  const { bonds } = await getBonds(client, { manifest })
  assert.equal(bonds.filter(bond => bond.state === 'slashed').length, 3) // the fourth operator did not sign
})
