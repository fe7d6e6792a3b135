import { globSync, readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { expect } from 'chai'
import { memberMigrations } from '../../../services/payments/src/bridge/member.ts'
import { bridgeMigrations } from '../../../services/payments/src/bridge/migrations.ts'
import { budgetMigration } from '../../../services/payments/src/payouts/passkeys/budget.ts'
import { migrations } from '../../../services/payments/src/store/ledger.ts'
import { tablesIn } from '../../releases/surface/databases.ts'

/** The imports that still point to a higher layer, those of types included. Remove lines, and never add one. */
const UPWARD_IMPORTS = [
  'people/other-books/records.ts -> policies/premiums/person.ts',
  'people/payees/deaths.ts -> policies/applications.ts',
  'people/payees/deaths.ts -> policies/policies.ts',
  'people/register/erase.ts -> accounts/privacy.ts',
  'people/register/erase.ts -> payouts/record.ts',
  'people/register/erase.ts -> policies/applications.ts',
  'people/register/erase.ts -> policies/farmer/correspondence.ts',
  'people/register/erase.ts -> policies/privacy.ts',
  'people/register/erase.ts -> transfers/records.ts',
  'people/replica/records.ts -> policies/applications.ts',
  'people/replica/records.ts -> policies/privacy.ts',
  'people/replica/records.ts -> policies/rows.ts',
  'people/sanctions/screening.ts -> transfers/connections/connection.ts',
  'store/place.ts -> people/vault/entry.ts',
  'transfers/approval.ts -> payouts/review/rate.ts',
  'transfers/records.ts -> payouts/record.ts',
]

const SOURCE = 'services/payments/src'
const readme = readFileSync('services/payments/README.md', 'utf8')
const layers = [...readme.matchAll(/^\| \[(\w+)\]\(src\/\1\b/gm)].map(([, name = '']) => name)
const sources = globSync('**/*.ts', { cwd: SOURCE }).map(file => ({
  file: file.replaceAll(path.sep, '/'),
  text: readFileSync(path.join(SOURCE, file), 'utf8'),
}))

describe('the layers of payments', () => {
  const rankOf = (file: string) => layers.findIndex(layer => file.startsWith(`${layer}/`))
  const isBeside = (file: string) => rankOf(file) < 0 && !file.startsWith('../')

  it('are the folders that the README lists, and the files beside them only re-export', () => {
    expect(readdirSync(SOURCE)).to.include.members(layers)
    const beside = sources.filter(({ file }) => rankOf(file) < 0)
    const isReexport = (text: string) => /^(\s*(\/\/.*|\/\*\*[\s\S]*?\*\/|export [^=;']+ from '[^']+'))+\s*$/.test(text)
    expect(beside.filter(({ text }) => !isReexport(text)).map(({ file }) => file)).to.deep.equal([])
  })

  it('import upwards only where the list says so', () => {
    const upward = sources.flatMap(({ file, text }) =>
      [...text.matchAll(/(?:\bfrom|\bimport\(?)\s*'(?:(\.[^']+)|@nexus\/payments\/([^']+))'/g)]
        .map(([, relative, exported]) => (relative ? path.posix.join(file, '..', relative) : `${exported}.ts`))
        .filter(imported => rankOf(file) >= 0 && (rankOf(imported) > rankOf(file) || isBeside(imported)))
        .map(imported => `${file} -> ${imported}`),
    )
    const added = upward.filter(line => !UPWARD_IMPORTS.includes(line))
    const gone = UPWARD_IMPORTS.filter(line => !upward.includes(line))
    expect(added, 'these imports point upwards: move the code down, or pass it as an argument').to.deep.equal([])
    expect(gone, 'these imports are gone: remove them from UPWARD_IMPORTS').to.deep.equal([])
  })
})

describe("the README's tables of payments", () => {
  const claims = [...readme.matchAll(/^\| (\w+) \| `(.*)` \|$/gm)].flatMap(([, owner = '', names = '']) =>
    names.split('`, `').map(name => ({ owner, name, pattern: new RegExp(`^${name.replace('*', '.+')}$`) })),
  )
  let tables: string[]

  before(() => {
    const all = [migrations, bridgeMigrations, memberMigrations, [budgetMigration]].flatMap(list => {
      const db = new DatabaseSync(':memory:')
      for (const migration of list) db.exec(migration)
      const names = Object.keys(tablesIn(db))
      db.close()
      return names
    })
    // The databases also have tables of lower packages.
    tables = sources.flatMap(({ text }) =>
      [...text.matchAll(/CREATE (?:VIRTUAL )?TABLE (?:IF NOT EXISTS )?(\w+)/g)].map(([, name = '']) => name),
    )
    expect(all, 'a table is in no database: add its migration to bookMigrations').to.include.members(tables)
  })

  it('give each table one owner', () => {
    const wrong = tables.filter(table => claims.filter(({ pattern }) => pattern.test(table)).length !== 1)
    expect(wrong, 'list each of these once in services/payments/README.md').to.deep.equal([])
  })

  it('all exist', () => {
    const missing = claims.filter(({ pattern }) => !tables.some(table => pattern.test(table)))
    expect(missing.map(({ name }) => name)).to.deep.equal([])
  })

  it('are used by their owners', () => {
    const unused = tables.filter(table => {
      const owner = claims.find(({ pattern }) => pattern.test(table))?.owner
      // A journal is opened by the name of its first table, and derives the others.
      const journal = /^\w*journal/.exec(table)?.[0]
      const use = new RegExp(journal ? `'${journal}'` : `\\b(FROM|INTO|JOIN|UPDATE) ${table}\\b`)
      return !sources.some(({ file, text }) => file.startsWith(`${owner}/`) && use.test(text))
    })
    expect(unused).to.deep.equal([])
  })
})
