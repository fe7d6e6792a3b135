/** Fails a test that hangs in a wait without a name, such as for the end of a process. Mocha loads this file before the tests. */
import { noteProgress, onOtherStall } from './watch.ts'

export const mochaHooks = {
  beforeAll(): void {
    // Mocha gives an uncaught error to the running test or hook, and prints its title.
    onOtherStall(describe =>
      setImmediate(() => {
        throw describe('this test or hook to end')
      }),
    )
  },
  afterEach: noteProgress,
}
