import { bindSource, namedSource } from '@nexus/evidence/packs/named-sources'
import { expect } from 'chai'
import { variablesSource } from '../../../../services/evidence/src/packs/feed-sources.ts'
import { listRevising } from '../../../../services/evidence/src/relayer/disputes/editions.ts'
import { isLie } from '../../../../services/evidence/src/relayer/disputes/policy.ts'
import { featureAt } from '../../../../services/evidence/src/relayer/disputes/quake-history.ts'
import { catalogue, HUALIEN } from './support/parts.ts'

describe('a contradiction that may be innocent', () => {
  const rules = { now: 0, challengeSeconds: 100, hasHolds: true }
  const anchor = { state: 'anchored', finalAt: 50, eql: 3, provisional: false } as const
  const cover = (minEql: number, acceptsProvisional = false) => [{ accepts: { minEql, acceptsProvisional } }]
  const revised = { verdict: 'revised' } as const

  it('is disputed in the second half of the challenge window, and pursued while it is held', () => {
    const found = [100, 51, 50, 900].map(finalAt => isLie({ ...anchor, finalAt }, revised, cover(1), rules))
    expect(found).to.deep.equal([false, false, true, true])
  })

  it('costs no bond unless a cover accepts the evidence', () => {
    const found = [[], cover(1), cover(4, true), cover(3, true)].map(covers =>
      isLie({ ...anchor, provisional: true }, revised, covers, rules),
    )
    expect(found).to.deep.equal([false, false, false, true])
  })

  it('is disputed for its level only if the level decides', () => {
    const found = [2, 3, 4].map(minEql => isLie(anchor, { verdict: 'overrated', eql: 2 }, cover(minEql), rules))
    expect(found).to.deep.equal([false, true, false])
  })
})

describe("a publisher's versions", () => {
  it('are expected of a feed of variables if one of its sources revises', async () => {
    const ships = { adapter: 'series', ...bindSource(namedSource(catalogue, 'portwatch'), { chokepoint: '1' }) }
    const rain = { adapter: 'csv', dataset: 'village-rain', options: {} }
    const feed = {
      ...HUALIEN,
      source: { ...variablesSource({ rain, ships }), codeHash: catalogue.source('variables').codeHash },
    }
    expect((await listRevising(catalogue, feed)).map(({ source }) => source.dataset)).to.deep.equal(['portwatch'])
  })

  it('give an earthquake the newest origin of the network that weighs most, until that network deletes it', () => {
    const origin = (updateTime: number, source: string, preferredWeight: number, magnitude?: string) => ({
      source,
      code: `${source}1`,
      status: magnitude ? 'UPDATE' : 'DELETE',
      preferredWeight,
      updateTime,
      properties: { magnitude },
    })
    const origins = [
      origin(50, 'nc', 157),
      origin(10, 'at', 6, '4.9'),
      origin(40, 'us', 8, '5.0'),
      origin(30, 'nc', 157, '5.11'),
      origin(20, 'nc', 157, '5.07'),
    ]
    const history = { id: 'nc1', properties: { ids: ',nc1,', products: { origin: origins } } }
    const magnitudes = [9, 10, 29, 30, 49, 50].map(atMs => featureAt(history, atMs)?.properties.mag)
    expect(magnitudes).to.deep.equal([undefined, 4.9, 5.07, 5.11, 5.11, 5])
  })
})
