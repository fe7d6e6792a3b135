import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { expect } from 'chai'
import { nexus } from '../support/nexus.ts'
import { onChain } from './kept/workplace.ts'
import { releaseNamed } from './releases.ts'

const DECISION = `0x${'11'.repeat(32)}`
const HASH = `0x${'22'.repeat(32)}`

/** Release 2b9f995c gave these names to the journals of these commands, on the stored chain of format version 7. */
const JOURNALS = {
  'nvm open --seat 0 --calls calls --reason sound': '60113e2c6878bcb43825e65e9ba2a33b',
  'nvm open --seat 0 --calls calls --reason-file why --reason-uri ipfs://why': 'dad7c84f9fb92c11847186e9518dd0d7',
  [`nvm vote --decision ${DECISION} --seat 1 --choice yes --reason sound`]: '965631b14074b6581617d097e8bec9c8',
  [`nvm vote --decision ${DECISION} --seat 1 --choice yes --reason-file why`]: '2be8586e7a6e0bedf3d2e126dfd0be49',
  'nvm brake --seat 0 --reason sound': 'e1155db983d99d8495b1f9d9a294074e',
  'nip submit --spec gauges --spec-version 1.0.0 --file why --reason sound': '1aae9561b8fa282e62c0b5171d6ec563',
  [`pool collect 0x${'0f'.repeat(30)}0000`]: 'dc56210a24a78f7560c49b2afc409eb5',
  'fiat deposit 1000': '6d5cf3f56f4fd59735b9ce296d0c0535',
}

describe('a command that an earlier release left unfinished (long)', () => {
  it('is recognised when it is repeated', () =>
    onChain(releaseNamed('v7'), { calls: '[]', why: 'sound' }, async (cwd, env) => {
      const folder = path.join(cwd, 'journals')
      mkdirSync(folder)
      for (const [line, name] of Object.entries(JOURNALS)) {
        const entries = [{ label: line, state: 'sent', hashes: [HASH] }]
        writeFileSync(path.join(folder, `${name}.json`), JSON.stringify(entries))
      }
      const repetitions = Object.keys(JOURNALS).map(line => ({ line, words: line.split(' ') }))
      repetitions.push({ line: 'fiat deposit 1000', words: ['fiat', 'deposit', '1000 base units'] })
      for (const { line, words } of repetitions) {
        const { stderr } = await nexus([...words, '--dry-run'], {
          cwd,
          env: { ...env, NEXUS_JOURNAL: folder },
        })
        expect(stderr).to.include(`resumes an interrupted run, which sent:\n  ${line}: ${HASH}`)
      }
    }))
})
