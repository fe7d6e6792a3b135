/** Stories of the operators' bonds and fees. */
import { DAY } from '@nexus/kit/time'
import { hash, usd } from '../abis.ts'
import { signReading } from '../committee.ts'
import type { Stage } from '../stage.ts'

/** The first committee is that of `deployNexus`. */
const SECOND = 2

/** Four operators post their bonds, sign a sponsored feed, are replaced, and take their fees and bonds. */
export async function bonds(stage: Stage) {
  const { manifest, bonds, keeper, operators, stranger, token } = stage
  const fees = stage.at('FeedFees', manifest.feedFees)
  const sponsor = stage.cast('sponsor', { is: ['sponsor'], keys: ['feedSponsor'] })
  const feedId = hash('river')
  await token.write(sponsor, 'approve', fees.address, usd(200))
  await fees.write(sponsor, 'open', feedId, token.address, usd(30), 30 * DAY, usd(100))
  const [{ budgetId }] = fees.events('BudgetOpened')
  await fees.write(sponsor, 'fund', budgetId, usd(100))
  const committeeId = await stage.nextCommittee()
  await stage.begin()

  const { report } = await stage.anchor({ feedId, from: stage.now(), to: stage.now() + DAY, value: 12 })
  await stage.wait(3)
  await fees.write(keeper, 'pay', budgetId, report)
  for (const operator of operators.slice(0, 3)) await fees.write(keeper, 'withdraw', token.address, operator)
  await fees.write(sponsor, 'giveNotice', budgetId)
  await bonds.write(operators[0], 'giveNotice', committeeId, operators[0])
  await stage.wait(200)
  await bonds.may(stranger, 'close', SECOND)
  await stage.nextCommittee(keeper)
  await stage.goTo(await bonds.read('freeAt', SECOND))
  for (const operator of operators) await bonds.write(operator, 'withdraw', committeeId, operator)
  await stage.wait(200)
  await fees.write(keeper, 'takeBack', budgetId)
  return ['stranger', 'operator1', 'operator4', 'sponsor', 'seat']
}

/** Three operators sign two readings under one number, and lose their bonds. The fourth keeps its own. */
export async function equivocation(stage: Stage) {
  const { bonds, keeper, operators } = stage
  const committeeId = await stage.nextCommittee()
  const window = { feedId: hash('river'), from: stage.now(), to: stage.now() + DAY }
  const other = await signReading(stage, { ...window, value: 13 })
  await stage.begin()
  const { report } = await stage.anchor({ ...window, value: 12 })
  await bonds.write(keeper, 'accuseEquivocation', report, other.report)
  await stage.nextCommittee(keeper)
  await stage.goTo(await bonds.read('freeAt', SECOND))
  await bonds.write(keeper, 'withdraw', committeeId, operators[3])
  return ['operator1']
}
