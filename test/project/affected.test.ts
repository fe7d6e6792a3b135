import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect } from 'chai'
import { findBase, narrowSteps, readChange } from '../../scripts/affected.ts'
import { BUILD, type CheckStep, listSteps } from '../../scripts/check/steps.ts'

const NEXUS = "import '../services/cli/src/commands.ts'\n"

/** A small project, in which each test needs other files in its own way. */
const files = {
  'package.json': '{}',
  'services/kit/package.json': '{ "name": "@nexus/kit", "exports": { "./total": "./src/total.ts" } }',
  'services/kit/src/sum.ts': "const help = 'see services/kit/src/unused.ts'",
  'services/kit/src/total.ts': "import { sum } from './sum.ts'\nimport type {\n  Unit,\n} from './unused.ts'",
  'services/kit/src/unused.ts': '',
  'services/kit/src/table.ts': "new URL('../data', import.meta.url)\nawait import('./workbook.ts')",
  'services/kit/src/workbook.ts': '',
  'services/kit/data/holidays.json': '{}',
  'services/payout/src/role.ts': "const role = { command: ['keeper'], run: () => import('./main.ts') }",
  'services/payout/src/main.ts': '',
  'services/cli/src/commands.ts': "[import('./pay/command.ts'), import('./keeper/command.ts')]",
  'services/cli/src/pay/command.ts': "import '@nexus/kit/total'\nimport '../../../payout/src/role.ts'",
  'services/cli/src/keeper/command.ts': "import '../../../payout/src/role.ts'",
  'contracts/Pool.sol': 'import {Money} from "./Money.sol";',
  'contracts/Money.sol': 'library Money { string constant URL = "https://a"; }',
  'docs/pay.md': '    nexus pay people.csv',
  'docs/other.md': '',
  'packs/rain/pack.json': '{}',
  'test/import.test.ts': "import { total } from '@nexus/kit/total'",
  'test/named.test.ts': "spawn(process.execPath, ['services/kit/src/sum.ts'])",
  'test/folder.test.ts': "new URL('../packs/rain/', import.meta.url)",
  'test/table.test.ts': "import '../services/kit/src/table.ts'",
  'test/pay.test.ts': `${NEXUS}it('keeper is a word', () => nexus(['pay', 'keeper']))`,
  'test/keeper.test.ts': `${NEXUS}nexus(account, 'keeper')`,
  'test/page.test.ts': `${NEXUS}follow('docs/pay.md')`,
  'test/contracts/pool.test.ts': "import 'hardhat'\ndeployContract('Pool')",
  'test/solidity/Pool.t.sol': 'import "../../contracts/Pool.sol";',
  'test/project/text.test.ts': "globSync('{contracts/**/*.sol,services/kit/src/unused.ts}')",
  'test/services/kit/own.test.ts': "// as '../../../services/kit/src/sum.ts' does",
}

describe('npm test -- --changed', () => {
  let root: string
  let steps: CheckStep[]
  const git = (...args: string[]) =>
    execFileSync('git', ['-c', 'user.name=t', '-c', 'user.email=t@example.org', ...args], { cwd: root, stdio: 'pipe' })
  const write = (file: string, text: string) => {
    mkdirSync(path.dirname(path.join(root, file)), { recursive: true })
    writeFileSync(path.join(root, file), text)
  }
  const listTests = (narrowed: CheckStep[]) =>
    narrowed.flatMap(({ tests = [] }) => tests.map(file => file.replace(/^test\/|\.(test\.ts|t\.sol)$/g, ''))).sort()
  const narrowTo = (file: string) => narrowSteps(root, steps, { files: [file], code: [file] })
  const narrow = () => narrowSteps(root, steps, readChange(root, 'HEAD'))

  before(() => {
    root = mkdtempSync(path.join(tmpdir(), 'nexus-affected-'))
    for (const [file, text] of Object.entries(files)) write(file, text)
    git('init', '--quiet', '--initial-branch', 'trunk')
    git('add', '.')
    git('commit', '--quiet', '--message', 'All')
    git('tag', 'start')
    const tests = Object.keys(files).filter(file => file.startsWith('test/'))
    const checks = listSteps('usual').filter(step => step.tier === 'quick' && !step.tests)
    steps = [...checks, { name: 'tests', tier: 'quick', run: [], tests, seconds: 1 }]
  })
  afterEach(() => {
    git('reset', '--quiet', '--hard', 'start')
    git('clean', '--quiet', '--force')
  })
  after(() => rmSync(root, { recursive: true, force: true }))

  for (const [changed, tests] of Object.entries({
    'services/kit/src/sum.ts': ['import', 'named', 'page', 'pay'],
    'services/kit/src/unused.ts': ['project/text', 'services/kit/own'],
    'services/kit/src/workbook.ts': ['table'],
    'services/kit/data/holidays.json': ['table'],
    'services/cli/src/pay/command.ts': ['page', 'pay'],
    'services/payout/src/main.ts': ['keeper'],
    'contracts/Money.sol': ['contracts/pool', 'project/text', 'solidity/Pool'],
    'docs/pay.md': ['page'],
    'docs/other.md': [],
    'packs/rain/pack.json': ['folder'],
    'test/table.test.ts': ['table'],
  }))
    it(`runs ${tests.length === 0 ? 'no test' : tests.join(', ')} after a change of ${changed}`, () => {
      expect(listTests(narrowTo(changed))).to.deep.equal(tests)
    })

  it('runs everything after a change of what all tests run on', () => {
    expect(narrowTo('package.json')).to.deep.equal(steps)
  })

  it('runs few files of several packages in one process, but not beside Hardhat', () => {
    const step = (name: string, test: string): CheckStep => ({
      name,
      tier: 'quick',
      run: [],
      tests: [test],
      seconds: 1,
    })
    const all = [
      step('test: kit', 'test/import.test.ts'),
      { ...step('test: payout, with Hardhat', 'test/named.test.ts'), after: BUILD },
      step('test: cli', 'test/pay.test.ts'),
    ]
    const files = ['services/kit/src/sum.ts']
    expect(narrowSteps(root, all, { files, code: files }).map(one => [one.name, ...listTests([one])])).to.deep.equal([
      ['test: kit; cli', 'import', 'pay'],
      ['test: payout, with Hardhat', 'named'],
    ])
  })

  it('runs a whole network only for the packages that its test imports (long)', () => {
    const quick = listSteps('usual').filter(({ tier }) => tier === 'quick')
    const select = (file: string) => listTests(narrowSteps(process.cwd(), quick, { files: [file], code: [file] }))
    expect(select('services/cover/src/onchain/pools/read.ts')).to.include('services/lib/pools')
    expect(select('services/edge-bridge/src/modbus/value.ts'))
      .to.include('services/edge-bridge/modbus')
      .and.not.include('services/lib/pools')
  })

  it('lints the changed files, and all after a change of the rules', () => {
    const linted = (file: string) => narrowTo(file).flatMap(({ lints }) => lints?.all ?? [])
    expect(linted('services/kit/src/sum.ts')).to.deep.equal(['services/kit/src/sum.ts'])
    expect(linted('biome.json')).to.deep.equal(['.'])
    expect(linted('services/kit/src/deleted.ts')).to.deep.equal([])
  })

  it("neither compiles nor runs a contract after a change of its comments, but checks the contract's text", () => {
    write('contracts/Money.sol', `/// @title Money\n${files['contracts/Money.sol'].replace('{', '{ /* "a */\n')}`)
    const names = narrow().map(({ name }) => name)
    expect(names).to.deep.equal(['lint: Solidity', 'lint: Solidity, by forge', 'format: Solidity', 'tests'])
    expect(listTests(narrow())).to.deep.equal(['project/text'])
    write('test/project/docs.test.ts', '')
    const docs: CheckStep = { name: 'docs', tier: 'quick', run: [], tests: ['test/project/docs.test.ts'], seconds: 1 }
    expect(narrowSteps(root, [docs], { files: ['contracts/Money.sol'], code: [] })).to.deep.equal([docs])
  })

  for (const [from, to] of [
    ['//a', '//b'],
    ['{', '{ /// @solidity memory-safe-assembly\n'],
  ] as const)
    it(`takes ${JSON.stringify(to)} for code`, () => {
      write('contracts/Money.sol', files['contracts/Money.sol'].replace(from, to))
      expect(narrow().map(({ name }) => name)).to.include.members([BUILD, 'types'])
      expect(listTests(narrow())).to.include('contracts/pool')
    })

  it('runs the tests of a deleted file, and those of the old name of a renamed one', () => {
    rmSync(path.join(root, 'services/kit/data/holidays.json'))
    git('mv', 'docs/pay.md', 'docs/paying.md')
    expect(listTests(narrow())).to.deep.equal(['page', 'table'])
  })

  it('counts what was committed, edited and added since', () => {
    expect(readChange(root, 'HEAD').files).to.deep.equal([])
    write('contracts/Pool.sol', '')
    git('commit', '--quiet', '--all', '--message', 'Commit')
    write('docs/pay.md', '')
    write('docs/año.md', '')
    expect(readChange(root, 'HEAD~1').files).to.have.members(['contracts/Pool.sol', 'docs/pay.md', 'docs/año.md'])
  })

  it('compares with the main branch of the origin, or else of this clone, or else with HEAD', () => {
    expect([findBase(root), findBase(root, 'start'), findBase(root, 'none')]).to.deep.equal([
      'HEAD',
      'start',
      undefined,
    ])
    git('branch', 'main')
    expect(findBase(root)).to.equal('main')
    git('update-ref', 'refs/remotes/origin/main', 'HEAD')
    expect(findBase(root)).to.equal('origin/main')
  })
})
