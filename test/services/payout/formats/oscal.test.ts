import { readFileSync } from 'node:fs'
import { exportOscal } from '@nexus/lib/actions/export-oscal'
import { Ajv } from 'ajv'
import formats from 'ajv-formats'
import { expect } from 'chai'
import { findSchemas, readJsonFile } from './peers.ts'

describe('the OSCAL component definition', () => {
  const document = exportOscal()
  const requirements = document['component-definition'].components
    .flatMap(component => component['control-implementations'])
    .flatMap(implementation => implementation['implemented-requirements'])

  it("passes NIST's schema, and names only controls of NIST's baseline", () => {
    const folder = findSchemas('oscal')
    if (!folder) return
    const ajv = formats.default(new Ajv({ strict: false }))
    expect(ajv.validate(readJsonFile(folder, 'oscal_complete_schema-1.1.3.json'), document), ajv.errorsText()).to.equal(
      true,
    )
    const { profile } = readJsonFile(folder, 'NIST_SP-800-53_rev5_LOW-baseline_profile.json')
    expect(profile.imports[0]['include-controls'][0]['with-ids']).to.include.members(
      requirements.map(one => one['control-id']),
    )
  })

  it('cites a test for each claim, and only tests and invariants that exist', () => {
    const invariants = readFileSync('docs/reference/invariants.md', 'utf8')
    expect(requirements).not.to.have.length(0)
    for (const { links, props, 'control-id': id } of requirements) {
      expect(links, id).not.to.have.length(0)
      const lost = [
        ...links.filter(({ href, text }) => !readFileSync(href, 'utf8').includes(` it('${text}',`)),
        ...props.filter(({ name, value }) => name === 'invariant' && !invariants.includes(`| ${value} |`)),
      ]
      expect(lost, `update ${id} in services/payout/src/exports/controls.ts`).to.deep.equal([])
    }
  })
})
