import { globSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { expect } from 'chai'

const read = (file: string) => readFileSync(file, 'utf8')
const page = read('docs/where.md')
const folders = globSync('{services/*,dapp,deploy,subgraph}/package.json').map(file => path.dirname(file))

type Arrow = readonly [from: string, to: string]

function reachable(arrows: readonly Arrow[], start: string): string[] {
  const found = new Set([start])
  for (const name of found) for (const [from, to] of arrows) if (from === name) found.add(to)
  return [...found].sort()
}

// core.test.ts compares these with the imports
const declared = folders.flatMap(folder =>
  Object.keys(JSON.parse(read(`${folder}/package.json`)).dependencies ?? {})
    .filter(name => name.startsWith('@nexus/'))
    .map((name): Arrow => [path.basename(folder), path.basename(name)]),
)

describe('the five systems', () => {
  const below = (name: string) => reachable(declared, name).filter(other => other !== name)

  it('share actions, which import none of them', () => {
    expect(below('actions')).to.deep.equal(['chain', 'kit', 'runtime'])
    for (const name of ['cover', 'funding', 'governance', 'staking']) expect(below(name), name).to.include('actions')
  })

  it('have staking above cover, and below payout and governance', () => {
    expect(below('staking')).to.have.members(['cover', ...below('cover')])
    for (const name of ['governance', 'payout']) expect(below(name), name).to.include('staking')
  })

  it('fund without cover', () => {
    expect(below('funding')).not.to.include('cover')
  })

  it('read gauges and warn without payments', () => {
    expect(below('edge-bridge')).not.to.include('payments')
  })

  it('govern without cover, except for pools, playbooks and disputes', () => {
    const allowed = {
      pools: [
        'agents/stake',
        'brake',
        'brake-notice',
        'nvm/listing',
        'nvm/stops',
        'rail/actions/cede',
        'rail/actions/facilities',
        'rail/actions/plan',
        'rail/actions/pools',
        'rail/actions/words',
        'rail/dealings',
        'registry/exposure',
        'registry/link',
        'registry/refunds',
        'rail/duties/payees',
        'rail/file/ceding',
        'rail/file/projects',
        'rail/funded',
        'rail/owed',
        'sentences/fill',
        'sentences/table',
      ],
      playbooks: [
        'rail/file/in-force',
        'rail/file/pools',
        'rail/file/schema',
        'rail/file/signals',
        'rail/file/words',
        'rail/models',
      ],
      disputes: [
        'disputes/claims',
        'disputes/covers',
        'disputes/duties/reading',
        'disputes/payouts',
        'grievance/bond-for-buyers',
        'grievance/seller',
        'grievance/seller-bond',
      ],
    }
    const cwd = 'services/governance/src'
    const importers = globSync('**/*.ts', { cwd })
      .filter(file => read(`${cwd}/${file}`).includes("'@nexus/cover/"))
      .map(file => file.replace(/\.ts$/, ''))
    expect(importers.sort(), 'move what all systems need to services/actions').to.deep.equal(
      Object.values(allowed).flat().sort(),
    )
  })

  it("do not bypass these rules by importing another package's file", () => {
    const crossings = globSync('services/{actions,cover,funding,governance,payout,staking}/src/**/*.ts').flatMap(file =>
      [...read(file).matchAll(/(?:from |import[ (])'(\.\.\/[^']+\.ts)'/g)]
        .map(([, specifier = '']) => path.join(path.dirname(file), specifier))
        .filter(target => folders.some(folder => target.startsWith(`${folder}/`) && !file.startsWith(`${folder}/`)))
        .map(target => `${file} imports ${target}`),
    )
    expect(crossings).to.deep.equal([])
  })
})

describe('the map of the architecture', () => {
  // docs.test.ts follows the links
  it('begins with the five systems, and links the parts of each', () => {
    const [table = ''] = /(^\|.*\n)+/m.exec(page) ?? []
    const [header, , ...rows] = table.trim().split('\n')
    expect(header).to.equal('| System | Contracts | Package | Pages | Commands | Tests |')
    expect(rows).to.have.length(5)
    for (const row of rows) expect(row).to.match(/^\| [\w ]+( \| \[[^|]+\)){5} \|$/)
  })

  it('follows a payout through group covers and runs', () => {
    const [, way] = page.split('## The way of one payout')
    expect(way).to.match(/`buyBatches`.*`draftRun`.*`PayoutRuns\.open`.*`PayoutRuns\.answer`/s)
    expect(way).not.to.match(/buyMany|FiatAccounts|FiatOrders/)
  })

  it('lists every package', () => {
    expect(folders).to.have.length.above(10)
    for (const folder of folders) expect(page).to.include(`| [${path.basename(folder)}](../${folder}) |`)
  })

  it('draws what each package depends on, and no more', () => {
    const drawn = (page.match(/^.* --> .*$/gm) ?? []).flatMap(line => {
      // `subgraph` is a keyword of Mermaid, so the page capitalises it
      const steps = line
        .toLowerCase()
        .split('-->')
        .map(step => step.trim().split(' & '))
      return steps.flatMap((step, n) => step.flatMap(from => (steps[n + 1] ?? []).map((to): Arrow => [from, to])))
    })
    for (const name of folders.map(folder => path.basename(folder)))
      expect(reachable(drawn, name), name).to.deep.equal(reachable(declared, name))
  })

  it('fits on three screens, and leaves the rules to the packages', () => {
    const shown = page.replace(/\]\([^)]*\)/g, '')
    expect(shown.split('\n')).to.have.length.below(80)
    expect(shown).to.have.length.below(7000)
    expect(page).not.to.include('| Rule | Owner |')
  })

  it("links each function and contract to the file that defines it, as the packages' READMEs do", () => {
    const links = ['docs/where.md', ...folders.map(folder => `${folder}/README.md`)].flatMap(source =>
      [...read(source).matchAll(/\[`([\w.]+)`\]\(([^)#]+\.(?:tsx?|sol))\)/g)]
        .map(([link, names = '', target = '']) => ({ source, link, names, file: path.join(source, '..', target) }))
        .filter(({ names, file }) => names !== path.basename(file)),
    )
    expect(links).to.have.length.above(150)
    const wrong = links.filter(({ names, file }) => {
      const keyword = file.endsWith('.sol') ? '(contract|library|function)' : 'export (async )?(function\\*?|const)'
      return names.split('.').some(name => !new RegExp(`${keyword} ${name}\\b`).test(read(file)))
    })
    expect(wrong.map(({ source, link }) => `${source}: ${link}`)).to.deep.equal([])
  })
})
