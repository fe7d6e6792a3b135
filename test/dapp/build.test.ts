import { existsSync, globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { buildWebApplication } from '@nexus/practice/local/web-application'
import { expect } from 'chai'

describe('two builds of the pages at once', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-builds-'))
  const { env } = process
  before(() => {
    process.env = { ...env, XDG_CACHE_HOME: path.join(folder, 'cache') }
  })
  after(() => {
    process.env = env
    rmSync(folder, { recursive: true, force: true })
  })

  it('do not stop each other, and one that fails says why', async () => {
    writeFileSync(path.join(folder, 'file'), '')
    const [built, failed] = await Promise.all([
      buildWebApplication(path.join(folder, 'pages')),
      buildWebApplication(path.join(folder, 'file', 'pages')).catch((error: unknown) => error),
    ])
    expect(existsSync(path.join(built, 'index.html'))).to.equal(true)
    expect(failed).to.have.property('code', 'not-built')
    expect(failed).to.have.property('message').that.contains('Not a directory')
  })

  it("have none of the demo's controls", () => {
    const files = globSync(path.join(folder, 'pages/**/*.{js,html}'))
    expect(files).to.have.length.above(10)
    expect(
      files.filter(file => /\bplay\/|Demo Wallet|nexus\.demo-role/.test(readFileSync(file, 'utf8'))),
    ).to.deep.equal([])
  })
})
