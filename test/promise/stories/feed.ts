import { DAY } from '@nexus/kit/time'
import { keccak256, toHex } from 'viem'
import { hash } from '../abis.ts'
import type { Stage } from '../stage.ts'

const [SENSOR, RAIN] = [1, 1]

/** Inspectors check a station's gauge. Its feed is anchored, and two contracts offer the reading to other contracts. */
export async function feed(stage: Stage) {
  const { manifest, keeper, registry, stranger } = stage
  const devices = stage.at('DeviceRegistry', manifest.devices)
  const credentials = stage.at('CompetenceCredentials', manifest.rails.competence)
  const owner = stage.cast('owner', { keys: ['stationOwner'] })
  const issuer = stage.cast('issuer', { keys: ['inspectorIssuer'] })
  const [checker, witness] = ['checker', 'witness'].map(name => stage.cast(name, { keys: ['inspector', 'holder'] }))
  const field = await devices.read('field')
  await stage.decide(credentials.call('setIssuer', issuer, field, true))
  for (const holder of [checker, witness])
    await credentials.write(issuer, 'issue', holder, field, 3, stage.now() + 300 * DAY, hash('exam'))
  const [
    {
      args: { site },
    },
  ] = await devices.write(owner, 'announceSite', 476e6, -1223e6, hash('roof'))
  await devices.write(owner, 'installLogger', site, hash('logger'), { signedBy: 0, details: hash('model'), key: owner })
  await devices.write(owner, 'announcePart', site, SENSOR, RAIN, hash('gauge'))
  const specification = toHex('{"name":"roof","decimals":1,"unit":"mm"}')
  const feedId = keccak256(specification)
  const limits = [1000 * DAY, 3, false, 'Rain']
  const aggregator = await stage.deploy('FeedAggregator', registry.address, specification, DAY, DAY, ...limits)
  const rounds = await stage.deploy('IndexRounds', registry.address, specification, ...limits)
  const gateway = await stage.deploy('EvidenceGateway', registry.address, stage.bonds.address)
  await stage.begin()

  const check = {
    site,
    metric: RAIN,
    checker,
    testedAt: stage.now(),
    expected: 100,
    measured: 101,
    tolerance: 5,
    details: hash('funnel'),
  }
  await devices.write(
    checker,
    'recordCheck',
    ...(await devices.sign([witness], checker, 'recordCheck', check, witness, '0x')),
  )
  await credentials.may(issuer, 'revoke', 1, hash('retired'))
  await gateway.write(owner, 'subscribe', feedId, 0, 3, 100_000)
  await gateway.may(owner, 'unsubscribe', feedId)
  const { aepId } = await stage.anchor({ feedId, from: stage.now(), to: stage.now() + DAY, value: 12 })
  await aggregator.may(stranger, 'register', aepId)
  await stage.wait(3)
  for (const [name, contract] of Object.entries({ aggregator, rounds })) {
    await contract.write(keeper, 'record', aepId)
    const latest = contract.call('latestRoundData')
    stage.promise(
      `the ${name} contract answers`,
      ['holder'],
      async () => (await stage.chain.probe(keeper, [latest]))[0].success,
    )
  }
  return ['stranger', 'owner', 'operator1']
}
