import { spawnSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect } from 'chai'
import { copyOfPacks, withFolder } from './support.ts'

const program = fileURLToPath(import.meta.resolve('@nexus/evidence/packs/pin'))

describe('pin.ts', () => {
  /** Edits one file of a copy of packs and code, and pins the copy. */
  const pinned = (name: string, edit: (text: string) => string) =>
    withFolder(async folder => {
      await copyOfPacks(folder)
      const file = path.join(folder, name)
      writeFileSync(file, edit(readFileSync(file, 'utf8')))
      const manifests = () => readFileSync(path.join(folder, 'packs/drought/pack.json'), 'utf8')
      const before = manifests()
      const { status, stdout, stderr } = spawnSync(process.execPath, [program, folder], { encoding: 'utf8' })
      return { status, stdout, stderr, written: manifests() !== before }
    })

  it('refuses changed code of a release, and says where to write it', async () => {
    const ran = await pinned('oracles/shared/intake/rain-values.ts', text => text.replace('cannot be', 'is never'))
    expect(ran).to.include({ status: 1, stdout: '', written: false })
    expect(ran.stderr).to.match(/^oracles\/shared\/intake\/rain-values\.ts is not as in the second release/)
    expect(ran.stderr).to.include('such as in oracles/shared/intake/v2/rain-values.ts')
  })

  it('refuses other code under a version of a release', async () => {
    const ran = await pinned('packs/drought/pack.json', text =>
      text.replace('"models/dry-spell/index.ts"', '"models/dry-spell/v2/index.ts"'),
    )
    expect(ran.status).to.equal(1)
    expect(ran.stderr).to.match(/^dry-spell@1\.0\.0 has other code than in the first release/)
  })

  it('pins new versions', async () => {
    const ran = await pinned('packs/drought/pack.json', text => {
      const manifest = JSON.parse(text)
      manifest.models.push({ ...manifest.models[0], version: '9.0.0', codeHash: `0x${'00'.repeat(32)}` })
      return `${JSON.stringify(manifest, null, 2)}\n`
    })
    expect(ran).to.include({ status: 0, stderr: '', written: true })
  })
})
