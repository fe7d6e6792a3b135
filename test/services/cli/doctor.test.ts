import { compareRules } from '@nexus/cli/doctor/chains'
import type { ChainRules } from '@nexus/deploy/network/rules'
import { expect } from 'chai'
import { nexus } from '../../support/nexus.ts'

const rules: ChainRules = {
  challengeSeconds: 172_800,
  operatorBond: '10000',
  accuserReward: '50',
  disputeBond: '500',
  committee: {
    operators: [`0x${'11'.repeat(20)}`, `0x${'22'.repeat(20)}`],
    pqKeyHashes: [`0x${'aa'.repeat(32)}`, `0x${'bb'.repeat(32)}`],
    quorum: 2,
  },
  seats: null,
}
const first = { manifest: 'first.json', rules }

describe('nexus doctor, for two chains', () => {
  it('is content where institutions, operators, bonds and times are the same', () => {
    const { operators, pqKeyHashes, quorum } = rules.committee ?? expect.fail()
    const committee = { operators: operators.toReversed(), pqKeyHashes: pqKeyHashes.toReversed(), quorum }
    const [finding, more] = compareRules(first, { manifest: 'second.json', rules: { ...rules, committee } })
    expect([finding?.state, more]).to.deep.equal(['good', undefined])
  })

  it('names each difference with both values', () => {
    const second = { ...rules, operatorBond: '5000', challengeSeconds: 3_600, committee: null }
    const findings = compareRules(first, { manifest: 'second.json', rules: second })
    expect(findings.map(({ check, state }) => [check, state])).to.deep.equal([
      ['committee', 'bad'],
      ['bonds', 'bad'],
      ['challenge', 'bad'],
    ])
    expect(findings[1]?.found).to.equal('first.json: 10000; second.json: 5000')
  })

  it('says what it could not look at', async () => {
    const { status, stdout } = await nexus(['doctor', '--chain', 'nowhere.json=http://127.0.0.1:1'])
    expect(stdout).to.match(/\? chain +nowhere\.json: .*not a readable manifest/)
    expect(status).to.equal(0)
  })
})
