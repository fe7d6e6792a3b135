import { readFileSync } from 'node:fs'
import { expect } from 'chai'
import { prove, stopProver } from './prover.ts'

export const read = (path: string) => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8')

/** Replaces what must be there exactly `times`. */
export function replaced(text: string, from: string, to: string, times = 1): string {
  expect(text.split(from), `'${from}' occurs ${times} times`).to.have.length(times + 1)
  return text.replaceAll(from, to)
}

export interface Subject {
  theorems: string
  /** The deployed text whose mutations must fail. */
  text: string
  sources(text: string): Record<string, string>
  /** Each is a mistake someone could make; with each, something must no longer be proved. */
  mutations: [mistake: string, from: string, to: string][]
}

/** Proves the theorems of each subject, and that they fail of texts with a mistake. */
export const describeProofs = (title: string, subjects: Record<string, Subject>) =>
  describe(title, () => {
    after(stopProver)
    for (const [subject, { theorems, text, sources, mutations }] of Object.entries(subjects))
      describe(subject, () => {
        const file = `test/proofs/${theorems}.sol`
        const proveWith = (changed: string, statements = read(file), options = { untilUnproved: true }) =>
          prove({ [file]: statements, ...sources(changed) }, theorems, options)

        it('holds for every input, of the text that is deployed', async () => {
          const { verdicts, assertions } = await proveWith(text, read(file), { untilUnproved: false })
          expect(verdicts.filter(verdict => verdict !== 'unsat')).to.deep.equal([])
          expect(assertions).to.equal(read(file).match(/\bassert\(/g)?.length)
        })

        it('is not proved of nothing: there are inputs that meet what each theorem assumes', async () => {
          const statements = read(file)
          const theoremsOf = /\n {4}function \w+\([^)]*\) external[^{]*\{.*?\n {4}\}/gs
          expect(statements.match(theoremsOf)).to.not.be.empty
          for (const theorem of statements.match(theoremsOf) ?? []) {
            const absurd = theorem.replace(/\bassert\(/, 'assert(false && ')
            const alone = statements.replaceAll(theoremsOf, other => (other === theorem ? absurd : ''))
            const { verdicts } = await proveWith(text, alone)
            expect(verdicts, theorem).to.include('sat')
          }
        })

        // These test the theorems, not the contracts.
        for (const [mistake, from, to] of process.env['NEXUS_DEEP'] === '1' ? mutations : [])
          it(`no longer holds of a text that ${mistake}`, async () => {
            const { verdicts } = await proveWith(replaced(text, from, to))
            expect(verdicts.some(verdict => verdict !== 'unsat')).to.equal(true)
          })
      })
  })
