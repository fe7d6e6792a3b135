import { createLines } from '@nexus/evidence/observatory/lines'
import { expect } from 'chai'

describe('the offers of one pass', () => {
  /** @returns the packs that each relayer was offered, of five */
  async function offered(answers: Record<string, (pack: number) => boolean>, offerMs = 0) {
    let now = 0
    const inLine = createLines({ nowMs: () => now }, 60_000)
    const got: Record<string, number[]> = {}
    const underWay = new Set<string>()
    const offers = [1, 2, 3, 4, 5].flatMap(pack =>
      Object.entries(answers).map(([relayer, answer]) =>
        inLine(relayer, async () => {
          if (underWay.has(relayer)) return false
          underWay.add(relayer)
          await new Promise(resolve => setImmediate(resolve))
          underWay.delete(relayer)
          now += offerMs
          got[relayer] = [...(got[relayer] ?? []), pack]
          return answer(pack)
        }),
      ),
    )
    await Promise.allSettled(offers)
    return got
  }

  it('go to each relayer one at a time, until it is busy', async () => {
    const broken = (pack: number) => pack > 1 || expect.fail('the file of the first pack is gone')
    expect(await offered({ well: () => true, busy: pack => pack < 2, broken })).to.deep.equal({
      well: [1, 2, 3, 4, 5],
      busy: [1, 2],
      broken: [1, 2, 3, 4, 5],
    })
  })

  it('do not wait long for a relayer that is slow', async () => {
    expect(await offered({ slow: () => true }, 25_000)).to.deep.equal({ slow: [1, 2, 3] })
  })
})
