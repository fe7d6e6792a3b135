import { readFileSync } from 'node:fs'
import { schema } from '@nexus/cover/plan/schema'
import { expect } from 'chai'
import { z } from 'zod'

it('standards/plan.schema.json says what the reader of plans takes', () => {
  const file = new URL('../../../../standards/plan.schema.json', import.meta.url)
  const { $id, title, description, ...published } = JSON.parse(readFileSync(file, 'utf8'))
  expect([$id, title, description]).to.not.include(undefined)
  expect(published).to.deep.equal(JSON.parse(JSON.stringify(z.toJSONSchema(schema, { io: 'input' }))))
})
