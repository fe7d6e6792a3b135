import { execFileSync } from 'node:child_process'
import { fillPlaceholders, listPlaceholders, splitAtPlaceholders } from '@nexus/kit/placeholders'
import { expect } from 'chai'

describe('placeholders', () => {
  for (const [what, text, values, filled] of [
    ['take texts and numbers, also empty ones', '{a}{b} of {n}, {a}', { a: 'x', b: '', n: 0 }, 'x of 0, x'],
    ['stay without a value', '{a} {b}', { a: undefined }, '{a} {b}'],
    ['take nothing that every object has', '{constructor} {__proto__}', {}, '{constructor} {__proto__}'],
    ['give apostrophes and other braces no meaning', `l'{a}' {"to": {a}} { a }`, { a: 1 }, `l'1' {"to": 1} { a }`],
    ['leave a value as it is', '{a} {b}', { a: '{b} $& $1', b: 2 }, '{b} $& $1 2'],
    ['take their values from a function', '{a} {b}', (name: string) => (name === 'a' ? 'A' : undefined), 'A {b}'],
  ] as const)
    it(what, () => {
      expect(fillPlaceholders(text, values)).to.equal(filled)
    })

  it('are found in their order', () => {
    expect(splitAtPlaceholders('{b} pays {a}')).to.deep.equal(['', 'b', ' pays ', 'a', ''])
    expect(listPlaceholders('{b} pays {a} {}')).to.deep.equal(['b', 'a'])
  })

  it('are filled by no other module, apart from those of an expression', () => {
    const args = ['grep', '-lF', String.raw`\{(\w+)\}`, '--', 'dapp', 'deploy', 'services']
    expect(execFileSync('git', args, { encoding: 'utf8' }).trim().split('\n')).to.deep.equal([
      'services/cover/src/sheet/simple-models.ts',
      'services/kit/src/placeholders.ts',
    ])
  })
})
