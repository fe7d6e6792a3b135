import { expect } from 'chai'
import { deploy, header, networkHelpers, people, type World, word } from './world.ts'

describe('At the limits', () => {
  let w: World
  beforeEach(async () => {
    w = await networkHelpers.loadFixture(deploy)
  })

  it('a formula that the gas does not suffice to write is refused, not half-published', async () => {
    const { stranger } = await people()
    const words = Array.from({ length: 16 }, (_, i) => word(BigInt(i), 1n, 2n, 3n))
    const { data } = await w.store.publishFormula.populateTransaction(header(), words)
    const to = await w.store.getAddress()
    const enough = Number(await w.store.publishFormula.estimateGas(header(), words))
    const outcomes = new Set<string>()
    for (let gasLimit = enough - 10_000; gasLimit > enough - 150_000; gasLimit -= 5_000) {
      const outcome = await stranger.call({ to, data, gasLimit }).then(
        () => 'published',
        error => (typeof error.data === 'string' && w.store.interface.parseError(error.data)?.name) || 'out of gas',
      )
      outcomes.add(outcome)
    }
    expect([...outcomes])
      .to.include('CodeData_NotWritten')
      .and.not.include('published')
  })
})
