/** Stories about the certificate of a sold cover's model. */
import { hash } from '../abis.ts'
import type { Stage } from '../stage.ts'
import { fundPool, payDrought, sellCover } from './sales.ts'

const certify = (stage: Stage, until: string) =>
  stage.decide(stage.components.call('certify', stage.model, 2, 3, Date.parse(until) / 1000, hash(until)))

/** Sells a cover whose feed is linked to its model, as a rail's is. */
async function sellLinked(stage: Stage) {
  await certify(stage, '2016-12-01')
  const pool = await fundPool(stage)
  const [{ specification }] = stage.at('TermsStore', stage.manifest.termsStore).events('FeedPublished')
  await stage.components.write(stage.keeper, 'linkFeed', specification)
  return { pool, sale: await sellCover(stage, pool.poolId) }
}

/** The certificate ends between the sale and the season, and nobody renews it. */
export async function expiry(stage: Stage) {
  await certify(stage, '2016-12-01')
  const pool = await fundPool(stage)
  const sale = await sellCover(stage, pool.poolId)
  await certify(stage, '2015-03-01')
  await stage.goTo('2015-05-01')
  await stage.begin()
  await payDrought(stage, pool, sale)
  return ['stranger']
}

/** The certificate would end in the season, so the seats renew it in May. */
export async function renewal(stage: Stage) {
  const { pool, sale } = await sellLinked(stage)
  await certify(stage, '2015-07-01')
  await stage.goTo('2015-05-01')
  await stage.begin()
  await stage.components.may(stage.parties.publisher.address, 'nameMaintainer', stage.model, stage.stranger)
  await certify(stage, '2017-04-01')
  await payDrought(stage, pool, sale)
  return ['stranger', 'publisher']
}

/** The seats open a case against the model, its publisher answers, and they suspend it. The cover that was sold before pays. */
export async function recall(stage: Stage) {
  const { components, model } = stage
  const { pool, sale } = await sellLinked(stage)
  await stage.begin()
  await stage.decide(components.call('openCase', model, hash('It rounds wrongly')))
  await components.write(stage.parties.publisher.address, 'answer', model, hash('It does'))
  await stage.wait(30)
  await stage.decide(components.call('suspend', model, hash('It rounds wrongly')))
  await payDrought(stage, pool, sale)
  return ['stranger', 'publisher', 'investor']
}
