/**
 * Mocha's hooks for `scripts/coverage.ts`. They leave out the tests in `not-for-coverage.txt`, which run no statement that the others miss.
 * With `NEXUS_COVERAGE=all` they run all tests, and write that list.
 */
import { readFileSync, writeFileSync } from 'node:fs'
import hre from 'hardhat'
import type { Suite } from 'mocha'

const LIST = new URL('not-for-coverage.txt', import.meta.url)

interface Ran {
  title: string
  ms: number
  statements: Set<string>
}

function leaveOut(suite: Suite, titles: ReadonlySet<string>): void {
  suite.tests = suite.tests.filter(test => !titles.has(test.fullTitle()))
  for (const inner of suite.suites) leaveOut(inner, titles)
}

/** Takes away tests, the slowest first, as long as another test still runs each of their statements. */
function redundant(tests: readonly Ran[]): string[] {
  const counts = new Map<string, number>()
  const count = ({ statements }: Ran, by: number) => {
    for (const one of statements) counts.set(one, (counts.get(one) ?? 0) + by)
  }
  for (const test of tests) count(test, 1)
  const titles: string[] = []
  for (const test of tests.toSorted((a, b) => b.ms - a.ms)) {
    if ([...test.statements].some(one => counts.get(one) === 1)) continue
    count(test, -1)
    titles.push(test.title)
  }
  return titles.sort()
}

function writeList(): void {
  const tests: Ran[] = []
  let statements = new Set<string>()
  hre.hooks.registerHandlers('network', {
    async onCoverageData(_, data) {
      for (const one of data) statements.add(one)
    },
  })
  afterEach(function () {
    tests.push({ title: this.currentTest?.fullTitle() ?? '', ms: this.currentTest?.duration ?? 0, statements })
    statements = new Set()
  })
  after(() => writeFileSync(LIST, `${redundant(tests).join('\n')}\n`))
}

function useList(): void {
  before(function () {
    if (this.test?.parent) leaveOut(this.test.parent, new Set(readFileSync(LIST, 'utf8').split(/\r?\n/)))
  })
}

// A plain `hardhat test` loads this file too, and must run everything.
if (hre.globalOptions.coverage) {
  if (process.env['NEXUS_COVERAGE'] === 'all') writeList()
  else useList()
}
