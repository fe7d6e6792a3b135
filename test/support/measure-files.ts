/** Prints the processor time of each top-level suite, for `--record`. The runner gives this file to Mocha before the tests. */
import path from 'node:path'
import { readTreeSeconds } from '../../scripts/processor-time.ts'

before(function () {
  let counted = readTreeSeconds(process.pid)
  if (counted === 0) return
  for (const suite of this.test?.parent?.suites ?? [])
    suite.afterAll(() => {
      const total = readTreeSeconds(process.pid)
      // The total falls when a process outlives its parent.
      console.log(
        `    ${Math.max(total - counted, 0).toFixed(2)} processor seconds in ${path.relative('.', suite.file ?? '')}`,
      )
      counted = total
    })
})
