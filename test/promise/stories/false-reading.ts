/** Stories in which three operators call a dry summer wet. The fourth does not sign. */
import { encodeAbiParameters, parseAbiParameters } from 'viem'
import { hash, usd } from '../abis.ts'
import type { Stage } from '../stage.ts'
import { collect, DRY, fundPool, listPacks, listPool, payDrought, sellCover, settle, WET } from './sales.ts'

/** The committee that lies. The first one is that of `deployNexus`, whose bonds the deployer has paid. */
const LIARS = 2
const PACKS = parseAbiParameters('(bytes32 aepId, uint40 listedAt)[]')

/** The false reading closes the cover. Then it is proved false, and the liars' bonds pay the holder. */
export async function lie(stage: Stage, { lateDays = 0 } = {}) {
  const { manifest, bonds, keeper, operators } = stage
  const { poolId, investor } = await fundPool(stage)
  const { coverId, holder, window } = await sellCover(stage, poolId)
  await listPool(stage, poolId)
  const committeeId = await stage.nextCommittee()
  // What the investor gains by the lie was never promised.
  stage.parties.investor.isUndeserving = true
  await stage.begin()

  const { aepId, report, statement } = await stage.anchor({ ...window, value: WET, truth: DRY })
  await stage.wait(3)
  await settle(stage, coverId, window)
  await collect(stage, poolId, investor)
  await stage.wait(10)
  await bonds.write(keeper, 'accuseMisstatement', report, statement)
  await stage.nextCommittee(keeper)
  await stage.wait(lateDays)
  await stage.anchor({ ...window, value: DRY })
  await stage.wait(3)
  const book = manifest.contracts.PoolCompensation
  const harm = listed => [aepId, book, coverId, encodeAbiParameters(PACKS, [listPacks(listed, window.feedId, window)])]
  await bonds.write(keeper, 'reportHarm', ...harm(stage.registry.events('PackListed')))
  stage.serve(({ events }) => [bonds.call('reportHarm', ...harm(events('PackListed')))])
  for (const due of ['closesAt', 'freeAt']) await stage.goTo(await bonds.read(due, LIARS))
  await bonds.write(keeper, 'divide', LIARS)
  await bonds.write(keeper, 'compensate', book, coverId)
  await bonds.write(keeper, 'payCommons', LIARS)
  await collect(stage, coverId, holder)
  for (const contract of [stage.pools, stage.at('PoolCompensation', book)]) {
    await stage.token.write(stage.stranger, 'approve', contract.address, usd(1))
    for (const gift of ['compensate', 'refund']) await contract.may(stage.stranger, gift, coverId, usd(1))
  }
  await bonds.write(keeper, 'withdraw', committeeId, operators[3])
  return lateDays > 0 ? ['stranger', 'operator1'] : ['stranger', 'operator1', 'investor', 'seller', 'seat']
}

/** The same, but the next committee takes 20 of its 28 days to measure again. */
export const lateTruth = (stage: Stage) => lie(stage, { lateDays: 20 })

/** A watcher disputes the false reading in time. The seats void it and declare a fault, and the next committee measures again. */
export async function dispute(stage: Stage) {
  const { manifest, bonds, keeper, operators, token } = stage
  const disputes = stage.at('DisputeBond', manifest.disputeBond)
  const watcher = stage.cast('watcher', { is: ['disputer'] })
  const pool = await fundPool(stage)
  const sale = await sellCover(stage, pool.poolId)
  const committeeId = await stage.nextCommittee()
  const reason = hash('It was dry')
  await token.write(watcher, 'approve', disputes.address, usd(100_000))
  await stage.begin()

  const { aepId, report } = await stage.anchor({ ...sale.window, value: WET })
  await stage.wait(0.5)
  await bonds.may(operators[3], 'holdCommittee', LIARS, reason)
  await disputes.write(watcher, 'dispute', aepId, reason)
  await disputes.write(watcher, 'hold', aepId, reason)
  await stage.wait(6)
  await stage.decide(
    stage.at('EvidenceHearings', manifest.contracts.EvidenceHearings).call('rule', aepId, false, reason),
  )
  await stage.decide(bonds.call('declareCulpable', aepId, hash('They knew')))
  await bonds.write(keeper, 'accuseCulpable', report)
  await bonds.write(keeper, 'rewardDisputer', disputes.address, aepId)
  for (const step of ['settle', 'settleHold']) await disputes.write(keeper, step, aepId)
  await stage.nextCommittee(keeper)
  await payDrought(stage, pool, sale)
  await stage.goTo(await bonds.read('freeAt', LIARS))
  await bonds.write(keeper, 'withdraw', committeeId, operators[3])
  return ['stranger', 'operator1', 'investor', 'seat']
}
