import { DAY } from '@nexus/kit/time'
import { hash, usd } from '../abis.ts'
import type { Stage } from '../stage.ts'

const [GRANT_LIMIT, GIFT] = [0, 3]

/** The seats pay from the Safe, and award a grant and two milestones from the commons. One milestone is reached, and one lapses. */
export async function commons(stage: Stage) {
  const { manifest, keeper, stranger, token } = stage
  const fund = stage.at('CommonsFund', manifest.commons)
  const grantee = stage.cast('grantee', { is: ['project'], keys: ['holder'] })
  const builder = stage.cast('builder', { is: ['project'], keys: ['holder'] })
  stage.watch('commons', fund.address, ['commons'])
  await token.write(keeper, 'mint', manifest.governance.safe, usd(1000))
  await token.write(keeper, 'approve', fund.address, usd(5000))
  await fund.write(keeper, 'deposit', token.address, usd(5000), GIFT, hash('gift'))
  await token.write(keeper, 'transfer', fund.address, usd(10))
  await stage.decide(fund.call('announce', token.address, GRANT_LIMIT, usd(3000), hash('limit')))
  await stage.wait(15)
  await stage.begin()

  await fund.write(keeper, 'take', token.address)
  const award = (part, to) => ({ decision: hash('awards'), part, asset: token.address, to, assets: usd(400) })
  const window = { feedId: hash('trees'), from: stage.now(), to: stage.now() + 60 * DAY }
  const pledge = (part, threshold) =>
    fund.call('pledge', award(part, builder), { ...window, threshold, minEql: 3, atLeast: true }, window.to + 200 * DAY)
  await stage.decide(
    token.call('transfer', grantee, usd(250)),
    fund.call('grant', award(0, grantee)),
    pledge(1, 100),
    pledge(2, 900),
  )
  const [grant, reached, missed] = await Promise.all(
    [0, 1, 2].map(part => fund.read('awardIdOf', manifest.governance.safe, hash('awards'), part)),
  )
  await fund.may(grantee, 'redirect', grant, stranger)
  await fund.may(
    grantee,
    'redirectFor',
    ...(await fund.sign([grantee], grantee, 'redirectFor', grant, stranger, window.to, '0x')),
  )
  await fund.write(keeper, 'collect', grant)
  const { aepId } = await stage.anchor({ ...window, value: 120 })
  await stage.wait(3)
  await fund.write(keeper, 'release', reached, aepId)
  await fund.write(keeper, 'collect', reached)
  await stage.goTo(await fund.read('lapsesAt', missed))
  await fund.write(keeper, 'lapse', missed)
  return ['stranger', 'seat', 'lastSeat', 'grantee', 'operator1']
}
