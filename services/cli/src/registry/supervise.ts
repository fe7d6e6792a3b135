/** Commands that need a role: certifying, and cases against components. */
import { planReason, readReasons } from '@nexus/actions/reasons'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds, parseUtcSeconds } from '@nexus/kit/time'
import { optionalList, required } from '../shared/fields.ts'
import type { NamedCall } from '../shared/named-calls.ts'
import { publishOption, reasonHashOf, reasonOptions, reasonTextOf } from '../shared/reason.ts'
import { parseHash } from '../shared/release.ts'
import { transaction } from '../shared/transaction.ts'
import { component, planOnComponent } from './plan.ts'

function parseLevel(text: string, what: string): number {
  if (/^[1-4]$/.test(text)) return Number(text)
  throw inputError('bad-level', `invalid ${what} "${text}": expected a level from 1 to 4`, { what, text })
}

const certify = transaction({
  description:
    'Certify a component for a limited time. Needs the role CERTIFYING; nobody can certify a component of their own.',
  example: 'seismic@1.1.0 --cl 1 --eql 3 --expires 2027-12-31 --reason "It passed nexus pack check"',
  args: { component },
  options: {
    cl: required('n', 'Conformance level, 1 to 4. From 2 on, the reason is a report, and must be public', parseLevel),
    eql: required(
      'n',
      'Highest evidence quality level that a new cover on the component may ask for, 1 to 4',
      parseLevel,
    ),
    expires: required('time', 'End of the certificate (UTC), from one day to two years ahead', text =>
      parseUtcSeconds(text),
    ),
    ...reasonOptions,
    ...publishOption,
  },
  sender: 'role',
  async plan(input, { network }) {
    const { cl: conformanceLevel, eql, expires } = input
    const reasonHash = await reasonHashOf(input)
    const expiresAt = formatUtcSeconds(expires)
    const { calls: lastCalls } = await planReason(network, input.publishReason ? await reasonTextOf(input) : undefined)
    const needsReport = conformanceLevel > 1 && (await readReasons(network, [reasonHash])).size === 0
    // A decision publishes its own reason.
    const isDecided = 'asCalls' in input && input.asCalls === true
    if (needsReport && lastCalls.length === 0 && !isDecided)
      throw inputError(
        'no-report',
        `CL${conformanceLevel} needs a published report, whose hash is the certificate's reason: give the report with --reason-file and add --publish-reason, or certify with --cl 1`,
        { conformanceLevel },
      )
    const plan = await planOnComponent(network, input.component, {
      title: 'Certify a component',
      function: 'certify',
      args: [conformanceLevel, eql, expires, reasonHash],
      effects: { conformanceLevel, eql, expiresAt, reasonHash },
      rows: [
        ['result', `certified at CL${conformanceLevel} and EQL${eql} until ${expiresAt}`],
        ['reason', reasonHash],
        ...(needsReport && isDecided
          ? [['report', 'give the same text as the reason of the decision, which publishes it'] as const]
          : []),
      ],
    })
    return { ...plan, lastCalls }
  },
})

interface Supervision {
  function: string
  description: string
  exampleReason: string
  title: string
  /** The status of the component afterwards. */
  result: string
}

const supervise = ({ function: name, description, exampleReason, title, result: then }: Supervision) =>
  transaction({
    description,
    example: `seismic@1.1.0 --reason "${exampleReason}"`,
    args: { component },
    options: {
      terms: optionalList(
        'hashes',
        'With a template: also update these published terms, by their hashes, in the same transaction',
        parseHash,
      ),
      ...reasonOptions,
    },
    sender: 'role',
    async plan(input, { network }) {
      const { terms = [] } = input
      const reasonHash = await reasonHashOf(input)
      return planOnComponent(network, input.component, {
        title,
        function: name,
        args: [reasonHash],
        effects: { then, reasonHash },
        rows: [
          ['result', then],
          ['reason', reasonHash],
        ],
        also: terms.map((hash): NamedCall => ({ contract: 'TermsStore', function: 'enforceTerms', args: [hash] })),
      })
    },
  })

const SUPERVISION = 'Needs the role SUPERVISION, which handles cases against components.'

export const supervising = {
  certify,
  'open-case': supervise({
    function: 'openCase',
    description: `Open a case against a certified component. Its publisher has 14 days to answer. ${SUPERVISION}`,
    exampleReason: 'Wrong magnitudes since May',
    title: 'Open a case against a component',
    result: 'unchanged; its publisher can answer the case for 14 days',
  }),
  suspend: supervise({
    function: 'suspend',
    description: `Suspend a component for 90 days, after its publisher answered the case or 14 days passed. ${SUPERVISION}`,
    exampleReason: 'The error is confirmed',
    title: 'Suspend a component',
    result: 'suspended for 90 days',
  }),
  'suspend-urgently': supervise({
    function: 'suspendUrgently',
    description:
      'Suspend a component immediately, for 7 days; this is possible again 30 days after that. Needs the role ALARM, which is for emergencies.',
    exampleReason: 'Reports earthquakes that did not happen',
    title: 'Suspend a component immediately',
    result: 'suspended for 7 days, or longer if confirmed',
  }),
  confirm: supervise({
    function: 'confirm',
    description: `Extend an urgent suspension to 90 days from now. ${SUPERVISION}`,
    exampleReason: 'The error is confirmed',
    title: 'Extend an urgent suspension',
    result: 'suspended for 90 days from now',
  }),
  dismiss: supervise({
    function: 'dismiss',
    description: `Dismiss a case and lift the suspension, if any. ${SUPERVISION}`,
    exampleReason: 'The sensor was at fault',
    title: 'Dismiss a case',
    result: 'certified, with no open case',
  }),
  delist: supervise({
    function: 'delist',
    description: `Delist a suspended component, after its publisher answered the case or 14 days passed. It stays delisted until it is certified again. ${SUPERVISION}`,
    exampleReason: 'Not corrected within 90 days',
    title: 'Delist a component',
    result: 'delisted, until it is certified again',
  }),
}
