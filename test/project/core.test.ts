import { globSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import path from 'node:path'
import { expect } from 'chai'

/** Evidence and cover: what the README calls the core. */
const core = [
  'contracts/{evidence,capital,safety}/**/*.sol',
  'services/{actions,chain,cover,evidence,kit,payout,runtime,staking}/**/*.ts',
  'oracles/**/*.ts',
]
/** Folders and packages that a deployment can leave out. */
const optional =
  /(\/(governance|registry|funding|grievance)\/|@nexus\/(commons|funding|governance|grievance|indexer|registry|subgraph)\b)/

describe('the core', () => {
  it('imports no optional module', () => {
    const files = globSync(core, { exclude: ['**/node_modules', 'contracts/capital/distribution'] })
    expect(files).to.have.length.above(100)
    const imports = files.flatMap(file =>
      [...readFileSync(file, 'utf8').matchAll(/^import\b[^;'"]*['"]([^'"]+)['"]/gm)].map(
        ([, from]) => `${file}: ${from}`,
      ),
    )
    expect(imports).to.have.length.above(500)
    expect(imports.filter(line => optional.test(line.slice(line.indexOf(': '))))).to.deep.equal([])
  })
})

/** Files that import each other, directly or through others. */
function circles(imports: ReadonlyMap<string, readonly string[]>): string[] {
  const found: string[] = []
  const done = new Set<string>()
  const visit = (file: string, path: readonly string[]) => {
    if (path.includes(file)) found.push([...path.slice(path.indexOf(file)), file].join(' → '))
    if (done.has(file)) return
    done.add(file)
    for (const imported of imports.get(file) ?? []) visit(imported, [...path, file])
  }
  for (const file of imports.keys()) visit(file, [])
  return found
}

describe('modules', () => {
  it('do not import each other in a circle', () => {
    const files = globSync('{services,deploy}/**/*.ts', { exclude: ['**/node_modules', '**/generated'] })
    const { resolve } = createRequire(import.meta.url)
    const locate = (file: string, from: string) =>
      from.startsWith('.') ? path.resolve(file, '..', from) : resolve(from)
    const imports = new Map(
      files.map(file => {
        const found = readFileSync(file, 'utf8').matchAll(/^(?:import|export)\b[^;'"]*?from '([^']+)'/gm)
        return [
          file,
          [...found].flatMap(([, from = '']) =>
            /^(\.|@nexus\/)/.test(from) ? path.relative(process.cwd(), locate(file, from)) : [],
          ),
        ]
      }),
    )
    expect(circles(imports)).to.deep.equal([])
    expect(
      circles(
        new Map([
          ['a', ['b']],
          ['b', ['c']],
          ['c', ['b']],
        ]),
      ),
    ).to.deep.equal(['b → c → b'])
  })
})

interface Package {
  name: string
  dependencies?: Readonly<Record<string, string>>
}

describe('packages', () => {
  const packages = globSync('{services/*,deploy,dapp}/package.json').map(file => {
    const { name, dependencies = {} }: Package = JSON.parse(readFileSync(file, 'utf8'))
    const sources = globSync(`${path.dirname(file)}/**/*.{ts,tsx}`, { exclude: ['**/node_modules', '**/generated'] })
    const imports = sources.flatMap(source =>
      [...readFileSync(source, 'utf8').matchAll(/(?:\bfrom|^import|import\() ?'(@nexus\/[a-z-]+)\//gm)].map(
        ([, from = '']) => from,
      ),
    )
    return {
      name,
      listed: Object.keys(dependencies).filter(one => one.startsWith('@nexus/')),
      imported: [...new Set(imports)].filter(one => one !== name),
    }
  })

  it('list the packages of this project that they import, and no others', () => {
    expect(packages).to.have.length.above(10)
    for (const { name, listed, imported } of packages)
      expect(listed.sort(), `the dependencies in the package.json of ${name}`).to.deep.equal(imported.sort())
  })

  it('do not depend on each other in a circle', () => {
    expect(circles(new Map(packages.map(({ name, imported }) => [name, imported])))).to.deep.equal([])
  })
})

describe('events', () => {
  /** The reader and what is below it. The others test or imitate an endpoint, or check us without our code. */
  const allowed = [
    'dapp/src/chain/endpoints.ts',
    'dapp/src/chain/events.ts',
    'dapp/src/wallet/contract-wallet.ts', // any event that names an account, so no ABI; the pages' transport splits and caches
    'scripts/bench/round/endpoint.ts', // it plays an endpoint, and limits their range
    'services/lib/src/duties/snapshot/snapshot.ts', // it answers such requests, from one scan
    'services/lib/src/event-transport.ts',
    'services/practice/src/sandbox/faulty-endpoint.ts',
    'services/runtime/src/events/ask-for-logs.ts',
    'services/runtime/src/doctor/chain.ts',
    'services/runtime/src/rpc/endpoints.ts',
    'services/runtime/src/events/reader.ts',
    'services/runtime/src/events/read.ts',
    'services/runtime/src/events/late-events.ts',
    'services/runtime/src/node/shared-reads.ts',
    'standards/auditor/reconstruct.mjs',
  ]

  it('are read through readEvents', () => {
    const files = globSync('{dapp,deploy,oracles,scripts,services,standards}/**/*.{ts,tsx,mjs}', {
      exclude: ['**/node_modules', '**/generated', '**/dist'],
    })
    const asksItself =
      /(?<!function )\b(getLogs|getContractEvents|watchEvent|watchContractEvent)[(<]|\.getEvents\.|'eth_getLogs'/
    expect(files.filter(file => asksItself.test(readFileSync(file, 'utf8'))).sort()).to.deep.equal(allowed.toSorted())
  })
})
