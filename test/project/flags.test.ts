import { globSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect } from 'chai'
import { parseSync, Visitor } from 'rolldown/utils'

const read = (file: string) => readFileSync(file, 'utf8')

/** Every module of these packages counts. Of the others, each one counts that a page or the SDK can load. */
const PACKAGES = 'services/{actions,cover,funding,governance,lib,staking}/src/**/*.ts'
const ENTRIES = ['services/lib/src/{index,actions,payments,testing}.ts', 'dapp/src/**/*.{ts,tsx}']

/** These modules have the flags of Node, npm, Anvil or Web3Signer, or the boundary of a form, and no flag of ours. */
const OF_OTHER_PROGRAMS = [
  'evidence/src/aep/recompute.ts',
  'lib/src/testing/clock.ts',
  'payments/providers/stellar/disbursements.ts',
  'runtime/src/on-demand.ts',
  'runtime/src/process/no-maglev.ts',
  'runtime/src/signer/remote.ts',
]

/** The one table of alarms is the face of the running services: only their operators read it, in a terminal. */
const ALARMS = 'runtime/src/alarms/catalogue.ts'

/** The texts that keep a flag, by their module: how many there are, and why. */
const EXCEPTIONS: Record<string, [count: number, reason: string]> = {
  'chain/src/mirrors.ts': [1, 'Only the command deploys a network, and three other texts quote this one.'],
  'cover/src/backtest/documents/findings.ts': [1, 'It is a sentence of a report, which is the same for every face.'],
  'cover/src/backtest/unversioned.ts': [
    1,
    "Only the command upgrades a design's file. The text is a place's `problem`.",
  ],
  'cover/src/design/versions.ts': [1, "Only the command upgrades a design's file. The text is a report's warning."],
  'cover/src/grid/for-operators.ts': [1, "It goes to the log of an operator's node."],
  'cover/src/onchain/pools/measurement.ts': [1, 'The user passes it on to an operator, who types it.'],
  'cover/src/onchain/pools/phone-members.ts': [1, 'The page shows this command too, because it has no such form.'],
  'cover/src/plan/history-files.ts': [1, "Only the command reads a plan's floods, and their reader names a setting."],
  'cover/src/plan/results/sites.ts': [2, "The user passes them on to a site's owner or inspector, who type them."],
  'evidence/src/packs/addresses.ts': [1, "It goes to the log of an operator's node."],
  'evidence/src/packs/fetch.ts': [1, "It goes to the log of an operator's node."],
  'evidence/src/packs/grid-origin.ts': [1, "It goes to the log of an operator's node."],
  'evidence/src/scope/rules.ts': [4, 'Relayers send these remedies to each other and to users, as text.'],
  'governance/src/grievance/finding.ts': [2, "They are part of a hearing's `next`, which JSON and e-mails share."],
  'governance/src/grievance/hearing.ts': [1, "It is part of a hearing's `next`, which JSON and e-mails share."],
}

const IMPORT = /(?:^(?:import|export) (?!type )(?:[^']*? from )?|\bimport\()'((?:\.|@nexus\/)[^']+)'/gm

function listLoaded(): string[] {
  const files = new Set(globSync(ENTRIES))
  for (const file of files)
    for (const [, name = ''] of read(file).matchAll(IMPORT)) {
      const target = name.startsWith('.') ? path.resolve(file, '..', name) : fileURLToPath(import.meta.resolve(name))
      if (/\.tsx?$/.test(target)) files.add(path.relative('.', target))
    }
  return [...files]
}

/** A property of CSS also begins with two hyphens. It stands in `var()`, or before a colon. */
const FLAG = /(?<![\w}-]|var\()--(?:[a-z][a-z-]*(?![\w-]|:\S)|\$\{)/

/** Returns each string or template of a module that names a flag. Comments do not count. */
function findFlags(file: string, source: string): string[] {
  if (!FLAG.test(source)) return []
  const found: string[] = []
  const check = (text: string) => void (FLAG.test(text) && found.push(text))
  new Visitor({
    Literal: ({ value }) => check(`${value}`),
    TemplateLiteral: ({ quasis }) => check(quasis.map(({ value }) => value.raw).join(`$\{}`)),
  }).visit(parseSync(file, source).program)
  return found
}

describe('the texts below the faces', () => {
  it('are searched for flags, but not for comments or styles', () => {
    const source = `// --in-comment
      const texts = ['add --again', \`give --seat \${seat}\`, \`--\${name}\`, ':root{--ink:red}a{fill:var(--ink)}', 'a--b']`
    expect(findFlags('sample.ts', source)).to.have.length(3)
  })

  it('name no flag: a remedy names an input or an action, and each face spells it', () => {
    const loaded = listLoaded()
    expect(loaded).to.include.members(['services/kit/src/errors.ts', 'services/evidence/src/scope/rules.ts'])
    const unlisted = [...new Set([...globSync(PACKAGES), ...loaded])].flatMap(file => {
      const name = path.relative('services', file)
      if (!file.startsWith('services/') || name === ALARMS || OF_OTHER_PROGRAMS.includes(name)) return []
      const texts = findFlags(file, read(file))
      const [allowed = 0] = EXCEPTIONS[name] ?? []
      return texts.length === allowed ? [] : [`${name} may have ${allowed}, and has: ${texts.join(' | ')}`]
    })
    expect(unlisted.join('\n')).to.equal('')
  })

  it('have at most 20 exceptions', () => {
    expect(Object.values(EXCEPTIONS).reduce((sum, [count]) => sum + count, 0)).to.be.at.most(20)
    for (const name of [...OF_OTHER_PROGRAMS, ...Object.keys(EXCEPTIONS)])
      expect(findFlags(name, read(`services/${name}`)), name).not.to.deep.equal([])
  })
})
