import { readFileSync } from 'node:fs'
import { expect } from 'chai'
import { ELSEWHERE, SCREENS } from './screen-table.ts'

describe('the web page', () => {
  it('of each kind is opened by screens.test.ts, or elsewhere', () => {
    const tables = ['pages', 'other-pages'].map(name => readFileSync(`dapp/src/${name}.ts`, 'utf8'))
    const kinds = tables.join('').match(/(?<=^ {2})\w+(?=: async )/gm)
    expect([...Object.keys(SCREENS), ...ELSEWHERE]).to.have.members(kinds ?? [])
  })
})
