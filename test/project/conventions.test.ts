/** What a newcomer relies on: the usual Hardhat tasks, a manual of today's covers, and one structure for all packages. */
import { spawnSync } from 'node:child_process'
import { globSync, readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { commands, jobs } from '@nexus/cli/commands'
import { leavesOf } from '@nexus/cli/reference'
import { expect } from 'chai'
import { ERROR_CODES_FILE, renderErrorCodes } from '../../scripts/error-codes.ts'
import { nexus } from '../support/nexus.ts'

const read = (file: string) => readFileSync(file, 'utf8')
const node = (...args: string[]) => spawnSync(process.execPath, args, { encoding: 'utf8' })

/** The source files that match a pattern. */
function grep(pattern: RegExp, ...globs: string[]): string[] {
  const files = globSync(globs, { exclude: ['**/node_modules'] })
  expect(files, `${globs}`).not.to.have.length(0)
  return files.filter(file => pattern.test(read(file))).sort()
}

describe('Hardhat', () => {
  it('has the tasks ignition and verify', () => {
    const { stdout } = node('node_modules/hardhat/dist/src/cli.js', '--help')
    expect(stdout)
      .to.match(/^ +ignition deploy\b/m)
      .and.match(/^ +verify\b/m)
  })

  it('can load the Ignition module', async () => {
    const { default: module } = await import('../../deploy/modules/local.ts')
    expect(read(`deploy/${module.id}.config.json`)).to.include('challengeSeconds')
  })
})

describe('the command line', () => {
  it('groups its help by job, with legacy commands in one line at the end', async () => {
    const { stdout } = await nexus(['help', '--all'])
    for (const heading of Object.values(jobs)) expect(stdout).to.include(`\n${heading}:\n`)
    expect(stdout)
      .to.match(/\nFor earlier contracts: policy, charter\n$/)
      .and.not.match(/^ +policy /m)
  })

  it('shows the help of a subcommand', async () => {
    expect((await nexus(['help', 'pool', 'buy'])).stdout).to.include('--offer <number>')
  })

  it('reads NEXUS_RPC wherever it takes --rpc', async () => {
    const groups = await Promise.all(Object.values(commands).map(async ({ load }) => (await load()).command()))
    const variables = groups
      .flatMap(group => leavesOf(group))
      .flatMap(({ name, command }) =>
        command.options.filter(({ long }) => long === '--rpc').map(({ envVar }) => ({ name, envVar })),
      )
    expect(variables).to.have.length.above(200)
    expect(variables.filter(({ envVar }) => envVar !== 'NEXUS_RPC')).to.deep.equal([])
  })

  it('defines commands in one way', () => {
    expect(grep(/new (Command|Option)\(|\.(option|requiredOption|action)\(/, 'services/cli/src/**/*.ts')).to.deep.equal(
      ['services/cli/src/run.ts', 'services/cli/src/shared/define.ts'],
    )
  })

  it('asks before it sends in one place', () => {
    expect(grep(/await consent\(/, 'services/cli/src/**/*.ts')).to.deep.equal(['services/cli/src/shared/transact.ts'])
  })

  it('reads no contract by itself', () => {
    const reads = /\b(readContract|simulateContract|readEvents|readMulticall|tryMulticall|multicall)[(<]/
    expect(grep(reads, 'services/cli/src/**/*.ts')).to.deep.equal([])
  })
})

describe('calls that move or approve a token', () => {
  const sources = ['{services,deploy,dapp/src,dapp/cell}/**/*.{ts,tsx}']
  /** These use only the test token. */
  const isPractice = (file: string) => /^services\/(practice|lib\/src\/testing)\//.test(file)
  const find = (pattern: RegExp) => grep(pattern, ...sources).filter(file => !isPractice(file))

  it("are built in one module, because viem's ABI fails on a token that returns nothing", () => {
    expect(find(/functionName: '(transfer|transferFrom|approve)'[,\s}](?!\s*\|)/)).to.deep.equal([
      'services/chain/src/token.ts',
    ])
    expect(find(/erc20Abi,\s*(functionName[,\s}]|'(transfer|transferFrom|approve)')|Asset: erc20Abi/)).to.deep.equal([])
  })
})

describe('the packages', () => {
  const folders = globSync('services/*/package.json').map(file => path.dirname(file))

  it('have the same layout', () => {
    const common = ['package.json', 'README.md', 'node_modules', 'src', 'generated', 'frozen', 'data', 'providers']
    const others = folders.flatMap(folder =>
      readdirSync(folder).flatMap(name => (common.includes(name) ? [] : `${folder}/${name}`)),
    )
    expect(others.sort()).to.deep.equal(['services/practice/indexer-programs'])
  })

  it('throw only the codes that the SDK lists', () => {
    expect(read(ERROR_CODES_FILE), 'run `npm run error-codes`').to.equal(renderErrorCodes())
  })

  it('import only lower layers', () => {
    const layers = [
      ['kit'],
      ['chain'],
      ['runtime'],
      ['actions'],
      ['evidence', 'cover', 'staking', 'payout', 'payments', 'governance', 'funding', 'edge-bridge'],
      ['lib', 'deploy', 'subgraph'],
      ['practice'],
      ['cli', 'dapp'],
    ]
    const layerOf = (name: string) => layers.findIndex(layer => layer.includes(name.replace('@nexus/', '')))
    for (const folder of [...folders, 'dapp', 'deploy']) {
      const { name, dependencies = {} } = JSON.parse(read(`${folder}/package.json`))
      expect(layerOf(name), name).to.be.at.least(0)
      expect(
        Object.keys(dependencies).filter(one => layerOf(one) > layerOf(name)),
        name,
      ).to.deep.equal([])
    }
  })

  it('import no script', () => {
    expect(grep(/from '[./]+scripts\//, 'services/**/*.ts')).to.deep.equal([])
  })
})

describe("the manual describes today's covers", () => {
  it('in the threat model', () => {
    expect(read('docs/explanation/threat-model.md')).to.include('contracts/cover/README.md')
  })

  it("on the policyholder's first page", () => {
    const [, page] = /\]\(([^)#]+)\) is for policyholders/.exec(read('docs/README.md')) ?? []
    expect(read(`docs/${page}`))
      .to.include('collect')
      .and.not.include('PolicyBook.')
  })

  it("in the keeper's sample configuration", () => {
    const section = read('docs/reference/services.md').split('## Keeper')[1]
    const [, sample = ''] = /```json([\s\S]*?)```/.exec(`${section}`) ?? []
    expect(JSON.parse(sample).chain).to.have.property('coverPools')
  })

  it('in the glossary', () => {
    for (const term of ['pool', 'offer', 'product', 'basis risk', 'attachment', 'sum insured'])
      expect(read('docs/reference/glossary.md')).to.include(`**${term}**`)
  })
})
