import { execFileSync } from 'node:child_process'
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
})
