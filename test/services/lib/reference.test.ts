import { readFileSync } from 'node:fs'
import * as inBrowsers from '@nexus/lib/actions'
import * as inNode from '@nexus/lib/index'
import { expect } from 'chai'
import { renderSdkPage, SDK_PAGE } from '../../../scripts/sdk-docs.ts'
import { renderSdkTypes } from '../../../scripts/sdk-types.ts'
import { readExamples } from '../../support/sdk-exports.ts'

describe("the SDK's reference", () => {
  const page = readFileSync(SDK_PAGE, 'utf8')
  const names = Object.keys(inNode)
  const rows = page.split('\n').filter(line => line.startsWith('| `'))
  const listed = rows.flatMap(row =>
    [...(row.split('|')[1] ?? '').matchAll(/`([a-z]\w*[A-Z]\w*|\w+)[`(]/g)].map(([, name]) => name),
  )

  it('is generated from the present code (long)', () => {
    expect(page, 'run `npm run sdk-docs`').to.equal(renderSdkPage())
  })

  it('has the present declared actions and contracts, in its page and its types', () => {
    for (const [file, text] of Object.entries(renderSdkTypes()))
      expect(readFileSync(file, 'utf8'), `${file}: run \`npm run sdk-docs\``).to.equal(text)
  })

  it('lists each function in a table', () => {
    const lacking = names.filter(name => /^[a-z]/.test(name) && !listed.includes(name))
    expect(lacking, 'run `npm run sdk-docs`').to.deep.equal([])
  })

  it('names the required parameters before the optional ones', () => {
    expect(page).to.include(
      '`deposit(client, { assets, manifest, poolId, allowUnderpriced?, layer?, … })`<br>`prepareDeposit`',
    )
  })

  it('says which exports browsers lack', () => {
    for (const name of names.filter(name => !(name in inBrowsers)))
      expect(
        rows.find(row => row.startsWith(`| \`${name}`) || row.includes(`<br>\`${name}\``)),
        name,
      ).to.contain('Node only')
  })

  it('has an example of each function, which uses it', () => {
    const examples = readExamples()
    const lacking = names.filter(name => /^[a-z]/.test(name) && !examples.get(name)?.some(code => code.includes(name)))
    expect(lacking, 'add an @example to its doc comment').to.deep.equal([])
  })
})
