import { payWithCrashes } from './crashes.ts'

describe('paying by a bank while both sides crash (long)', () => {
  // The long run with thousands of people is in test/more.
  it('loses no payment and makes none twice', () => payWithCrashes(300, 2))
})
