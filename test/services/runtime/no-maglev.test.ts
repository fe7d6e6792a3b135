import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { expect } from 'chai'

describe('programs that calculate', () => {
  it('run without the compiler that mixes up numbers', () => {
    const hot = 'let sum = 0; const twice = n => 2 * n; for (let n = 0; n < 3e6; n++) sum += twice(n)'
    const compilersOf = (code: string) =>
      execFileSync(process.execPath, ['--trace-opt', '--input-type=module', '--eval', code], { encoding: 'utf8' })
    expect(compilersOf(hot)).to.match(/maglev/i)
    const module = JSON.stringify(import.meta.resolve('@nexus/runtime/process/no-maglev'))
    expect(compilersOf(`await import(${module}); ${hot}`))
      .to.match(/turbofan/i)
      .and.not.match(/maglev/i)
  })

  it("include those that import any of the SDK's entries for Node", () => {
    const entries = [...readFileSync('package.json', 'utf8').matchAll(/dist\/(services\/lib\/src\/\w+)\.js/g)]
    expect(entries).to.have.length.above(2)
    for (const [, entry] of entries)
      expect(readFileSync(`${entry}.ts`, 'utf8'), entry).to.include("\nimport '@nexus/runtime/process/no-maglev'\n")
  })
})
