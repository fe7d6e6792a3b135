import { spawn } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { expect } from 'chai'

describe('a new build of dist/', () => {
  it('takes no file from services that run in the checkout, and leaves none of an earlier build', async () => {
    const root = mkdtempSync(path.join(tmpdir(), 'nexus-replace-'))
    const names = Array.from({ length: 500 }, (_, n) => `${n}.js`)
    for (const build of ['dist', 'next']) {
      mkdirSync(path.join(root, build))
      for (const name of [...names, `only-in-${build}.js`]) writeFileSync(path.join(root, build, name), build)
    }
    const script = `import { replaceFiles } from '${import.meta.resolve('../../scripts/replace-files.ts')}'
      replaceFiles('dist', 'next')`
    const child = spawn(process.execPath, ['--input-type=module', '-e', script], { cwd: root, stdio: 'inherit' })
    const missing = new Set<string>()
    while (child.exitCode === null && child.signalCode === null) {
      for (const name of names) if (!existsSync(path.join(root, 'dist', name))) missing.add(name)
      await setImmediate()
    }
    expect([...missing]).to.deep.equal([])
    expect(readdirSync(path.join(root, 'dist'))).to.have.members([...names, 'only-in-next.js'])
    expect(readFileSync(path.join(root, 'dist', '0.js'), 'utf8')).to.equal('next')
    rmSync(root, { recursive: true })
  })
})
