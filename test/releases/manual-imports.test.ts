/** Each release's page on extending Nexus shows code, and names examples to copy. All that these import must still be there. */
import path from 'node:path'
import { expect } from 'chai'
import { commits, listReleased, readReleased, skipWithout } from './checkout.ts'
import { modulesOf } from './surface/modules.ts'

/** Where the reader saves the code of each section, and its test. */
const SECTIONS: Record<string, [code: string, test?: string]> = {
  'A source': ['oracles/sources/gauge-lines', 'test/oracles/sources'],
  'A model': ['oracles/models/dry-days', 'test/oracles/models'],
  'An SDK action': ['services/lib/src/actions'],
  'A command': ['services/cli/src/new', 'test/services/cli'],
  'A web page': ['dapp/src/feeds'],
  'A payment provider': ['services/payments/providers'],
}
/** The files that the reader writes herself. */
const OWN = /gauge-lines|dry-days|end-pool|providers\/acme/

/** Each is an example to copy in the releases whose page links to it. */
const EXAMPLES = [
  'oracles/sources/river-csv',
  'oracles/sources/temperature-csv',
  'oracles/models/river-level',
  'oracles/models/hot-days',
  'services/lib/src/actions/accept-pool.ts',
  'services/lib/src/actions/get-pool.ts',
  'services/cover/src/onchain/holders',
  'services/payout/src/keeper',
  'services/payments/providers/pawapay',
  'test/services/payments/acme',
  'dapp/src/receipt',
]
/** Of the keeper, a new role copies only the frame. */
const isCopied = (file: string) => /\.tsx?$/.test(file) && !/keeper\/(?!(config|main|role)\.ts)/.test(file)

/** Each import of Nexus, as `FILE NAME` or `@nexus/PATH NAME`. */
function listImports(code: string, folder: string): string[] {
  const statements = code.matchAll(/(?:import|export)(?: type)? \{([^}]*)\} from '((?:\.|@nexus\/)[^']+)'/g)
  return [...statements].flatMap(([, names = '', from = '']) =>
    [...names.matchAll(/(?:^|,)\s*(?:type )?(\w+)/g)].map(
      ([, name]) => `${from.startsWith('.') ? `./${path.posix.join(folder, from)}` : from} ${name}`,
    ),
  )
}

function listShownImports(page: string): string[] {
  return page.split(/^#+ /m).flatMap(section => {
    const heading = section.slice(0, section.indexOf('\n'))
    return [...section.matchAll(/```tsx?\n([^`]*(?:`(?!``)[^`]*)*)```/g)].flatMap(([, code = '']) => {
      if (!code.includes(" from '")) return []
      const folder = SECTIONS[heading]?.[code.includes("'chai'") ? 1 : 0]
      return listImports(code, folder ?? expect.fail(`say where the code of "${heading}" is saved`))
    })
  })
}

function listCopiedImports(commit: string, page: string): string[] {
  return EXAMPLES.filter(example => page.includes(`/${example}`)).flatMap(example =>
    listReleased(commit, example)
      .filter(isCopied)
      .flatMap(file => listImports(readReleased(commit, file), path.posix.dirname(file)))
      .filter(name => !name.startsWith(`./${example}`)),
  )
}

// The first release had no such page.
describe("the imports that a release's manual told its readers to write (long)", () => {
  for (const [release, commit] of Object.entries(commits))
    it(`still resolve for the ${release} release`, function () {
      skipWithout(this, commit)
      const [file = expect.fail('no page')] = listReleased(commit, 'docs/adding.md', 'docs/how-to/adding.md')
      const page = readReleased(commit, file)
      const imports = [...listShownImports(page), ...listCopiedImports(commit, page)].filter(name => !OWN.test(name))
      expect(imports).to.have.length.above(10)
      const today = modulesOf(path.resolve('.'), [...new Set(imports.map(name => name.replace(/ .*/, '')))])
      const gone = [...new Set(imports)].filter(name => !(name in today))
      expect(gone, 'leave a re-export at the old path').to.deep.equal([])
    })
})
