import { payOrdersWithCrashes } from './crashes.ts'

describe('a bridge and a bank that are killed at random steps (long)', () => {
  // The long runs are in test/more.
  it('lose no payment and make none twice', () => payOrdersWithCrashes('bank', 200, 1))
  it('do so with a provider of mobile money too (long)', () => payOrdersWithCrashes('provider', 200, 1))
})
