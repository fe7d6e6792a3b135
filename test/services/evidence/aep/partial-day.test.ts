import { migrations } from '@nexus/evidence/relayer/state'
import { DAY } from '@nexus/kit/time'
import { openStore } from '@nexus/runtime/database/sqlite'
import { expect } from 'chai'
import { zeroHash } from 'viem'
import { observationClaim } from '../../../../services/evidence/src/aep/leaves.ts'
import { openGapLedger } from '../../../../services/evidence/src/relayer/disputes/gaps.ts'
import { compute } from '../relayer/support/parts.ts'
import { floodFeed, rainTable } from '../relayer/support/sheet-feed.ts'
import { buildInput, samplePack } from './fixtures.ts'

const auditor: { rootOf(files: Map<string, Buffer>): string } = await import(
  new URL('../../../../standards/auditor/reconstruct.mjs', import.meta.url).href
)

describe('a day that a gauge has measured only in part', () => {
  it('is sealed with its lower bound, and never without one', () => {
    const { dataset } = buildInput()
    const seal = (attributes: Record<string, string>) =>
      samplePack({
        dataset: { ...dataset, observations: dataset.observations.map(one => ({ ...one, value: null, attributes })) },
      })
    const { aepId, files, claims } = seal({ atLeast: '4.75' })
    expect(claims.observations.map(one => [...observationClaim(one).slice(-3)])).to.deep.equal([[0x01, 0xdb, 2]])
    expect(auditor.rootOf(new Map([...files].map(([name, bytes]) => [name, Buffer.from(bytes)])))).to.equal(aepId)
    expect(() => seal({})).to.throw('decides nothing')
  })

  it('explains an anchor after the rest of it has come, unless the pack misstates its bound', async () => {
    const from = Date.parse('2027-03-01') / 1_000
    const [feed, window] = [floodFeed({ lastDay: '03-05' }), { from, to: from + 5 * DAY }]
    async function read(third: string, atLeast = '') {
      const inputs = rainTable(from, `120 20 ${third} 0 1`, from + 7 * DAY).map(one => ({ ...one, sha256: zeroHash }))
      const { dataset, result } = await compute(feed, window, inputs)
      const observations = dataset.observations.map(one => (one.value ? one : { ...one, attributes: { atLeast } }))
      return {
        inputs,
        dataset: { ...dataset, observations },
        result: { ...result, used: observations.map(({ id }) => id) },
      }
    }
    const whole = await read('30')
    const store = openStore(':memory:', migrations)
    const ledger = openGapLedger(store)
    const own = await read('NA', '12')
    const anchor = { ...window, value: BigInt(`${own.result.index.scaled}`) }
    // Another index of our own, so that only the days are compared.
    ledger.note(feed, window, { ...own, result: { ...own.result, index: { ...own.result.index, scaled: '0' } } })
    const packs = await Promise.all(['12', '20', '5', '31'].map(bound => read('NA', bound)))
    expect(packs.map(pack => ledger.explains(feed, anchor, whole, pack))).to.deep.equal(['yes', 'yes', 'perhaps', 'no'])
    store.close()
  })
})
