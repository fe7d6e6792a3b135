/** Tells the runner in which file a test or hook has failed, and why. The runner gives this file to Mocha before the tests. */
import path from 'node:path'
import { findFlakyCause, formatFailure } from '../../scripts/check/flaky.ts'
import { killAll, listTree } from '../../scripts/processor-time.ts'

type Ran = Mocha.Runnable & { err?: unknown }

const HOOKS = ['beforeAll', 'beforeEach', 'afterEach', 'afterAll']
const listSuites = (suite: Mocha.Suite): Mocha.Suite[] => [suite, ...suite.suites.flatMap(listSuites)]
const listHooks = (suite: Mocha.Suite): Ran[] => HOOKS.flatMap(kind => Reflect.get(suite, `_${kind}`))
const nameFile = ({ file = '' }: { file?: string | undefined }) => path.relative('.', file)

after(function () {
  const suites = this.test?.parent ? listSuites(this.test.parent) : []
  const tests: Ran[] = suites.flatMap(suite => suite.tests)
  const failed = [...tests, ...suites.flatMap(listHooks)].filter(({ state }) => state === 'failed')
  // What a failed test has left running would keep its ports while the file runs again.
  if (failed.length > 0) process.once('exit', () => killAll(listTree(process.pid).slice(1)))
  // Suites run in the order of their files, after all tests that stand in no suite.
  const isInSuite = failed.every(({ parent }) => !parent?.root)
  const files = [...new Set(suites.slice(1).map(nameFile))]
  for (const ran of failed) {
    const file = nameFile(ran)
    const unrun = isInSuite ? files.slice(files.indexOf(file) + 1) : [...new Set(tests.map(nameFile))]
    console.log(formatFailure({ file, cause: findFlakyCause(ran.err), unrun }))
  }
})
