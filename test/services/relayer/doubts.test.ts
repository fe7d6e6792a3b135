import { expect } from 'chai'
import { isLie } from '../../../services/evidence/src/relayer/disputes/policy.ts'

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
