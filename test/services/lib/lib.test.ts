import { checkPack, payoutAt } from '@nexus/lib/index'
import { expect } from 'chai'
import { fixture } from '../../releases/run-folder.ts'
import { document } from '../cover/terms/fixture.ts'

describe('What programs import', () => {
  it('checks an evidence pack, and says what is wrong with another file', async () => {
    const { ok, aepId, checks } = await checkPack(fixture('rain.zip'))
    expect(ok).to.equal(true)
    expect(aepId).to.match(/^0x[0-9a-f]{64}$/)
    expect(checks.length).to.be.greaterThan(10)
    const other = await checkPack(fixture('gauge.csv'))
    expect(other.ok).to.equal(false)
    expect(other.aepId).to.equal(null)
  })

  it('computes what terms pay, exactly', () => {
    expect(payoutAt(document(), '6.39')).to.deep.equal({ paid: 0n, partWad: 0n })
    expect(payoutAt(document(), '6.4')).to.deep.equal({ paid: 50_000_000_000n, partWad: 10n ** 18n })
  })
})
