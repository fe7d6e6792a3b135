import { version } from '@nexus/runtime/version'
import { CONTROLS_MODIFIED, type Control, controls } from './controls.ts'
import { deriveUuid } from './uuid.ts'

const CATALOG =
  'https://raw.githubusercontent.com/usnistgov/oscal-content/main/nist.gov/SP800-53/rev5/json/NIST_SP-800-53_rev5_catalog.json'
/** The namespace of our own properties. */
const ns = `urn:uuid:${deriveUuid('oscal')}`

const toRequirement = ({ id, claim, invariants, tests, duty }: Control) => ({
  uuid: deriveUuid('oscal', 'control', id),
  'control-id': id,
  description: claim,
  props: [
    { name: 'implementation-status', ns, value: 'partial' },
    ...invariants.map(value => ({ name: 'invariant', ns, value })),
  ],
  links: tests.map(({ file, title }) => ({ href: file, rel: 'evidence', text: title })),
  'responsible-roles': [{ 'role-id': 'operator', remarks: duty }],
})

/** An OSCAL 1.1.3 component definition of this version of Nexus. */
export const createComponentDefinition = () => ({
  'component-definition': {
    uuid: deriveUuid('oscal', version, JSON.stringify(controls)),
    metadata: {
      title: 'Nexus: contributions to NIST SP 800-53 controls',
      'last-modified': CONTROLS_MODIFIED,
      version,
      'oscal-version': '1.1.3',
      roles: [{ id: 'operator', title: 'The organisation that runs Nexus' }],
      remarks:
        "The mapping is model-written, and no assessor has reviewed it. Links are paths in Nexus's source, and docs/reference/invariants.md defines the invariants.",
    },
    components: [
      {
        uuid: deriveUuid('oscal', 'component'),
        type: 'software',
        title: 'Nexus',
        description: 'Contracts, services and a payment desk for parametric insurance on EVM chains.',
        'control-implementations': [
          {
            uuid: deriveUuid('oscal', 'sp800-53'),
            source: CATALOG,
            description:
              "Nexus implements a part of each listed control. The rest of it, and every control that is not listed, is the operator's.",
            'implemented-requirements': controls.map(toRequirement),
          },
        ],
      },
    ],
  },
})
