/** The hashes in stored-rails.json come from the release 2b9f995ca. Members have voted on such files, so they never change. */
import { createHash } from 'node:crypto'
import { canonicalBytes } from '@nexus/kit/canonical'
import { expect } from 'chai'
import { compileDesign } from '../../../../services/cover/src/playbooks/compile.ts'
import { playbooksSchema } from '../../../../services/cover/src/playbooks/schema.ts'
import { compileStages } from '../../../../services/cover/src/playbooks/stages.ts'
import { describePlaybooks } from '../../../../services/cover/src/playbooks/words.ts'
import { context, resolve } from './city.ts'
import stored from './stored-rails.json' with { type: 'json' }

const digest = (json: unknown) =>
  createHash('sha256')
    .update(canonicalBytes(JSON.parse(JSON.stringify(json))))
    .digest('hex')
    .slice(0, 16)

describe("a stored rail's file", () => {
  for (const [rail, { programme, hashes }] of Object.entries(stored))
    for (const [written, expected] of Object.entries(hashes))
      it(`keeps its published entries, designs and sentences: ${rail}, in version ${written}`, () => {
        const version = Number(written)
        const book = resolve({ version, ...programme })
        const { features: _, ...published } = book
        const designs = Object.entries(book.playbooks).map(([name, { kind }]) => {
          if (kind === 'cover') return compileDesign(book, name, context)
          return kind === 'plan' ? compileStages(book, name, context) : null
        })
        const found = {
          published: digest(published),
          designs: digest(designs),
          sentences: digest(describePlaybooks(book)),
        }
        expect(found).to.deep.equal(expected)
        expect(playbooksSchema.parse({ version, ...published }), 'as read from the chain').to.deep.equal(book)
      })
})
