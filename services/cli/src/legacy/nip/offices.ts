/** Commands that appoint editors and maintainers, and end their terms. */
import { specIdOf } from '@nexus/governance/legacy/nip/nip'
import { formatUtcSeconds, parseUtcSeconds } from '@nexus/kit/time'
import type { Address } from 'viem'
import { required } from '../../shared/fields.ts'
import type { NamedPlan } from '../../shared/named-calls.ts'
import { type ReasonOptions, reasonHashOf, reasonOptions } from '../../shared/reason.ts'
import { parseAddress } from '../../shared/suite.ts'
import { transaction } from '../../shared/transaction.ts'
import { nipCall, timeOrNull } from './options.ts'

type Office = 'editor' | 'maintainer'

const specOption = { spec: required('name', 'Name of the specification') }
const untilOption = {
  until: required('time', 'End of the term (UTC), such as 2027-06-30', text => parseUtcSeconds(text)),
}

/** Without `until`, it ends the term. Only a maintainer has a `spec`. */
async function planOffice(
  office: Office,
  input: ReasonOptions & { holder: Address; spec?: string; until?: number },
): Promise<NamedPlan> {
  const { holder, spec = null, until = null } = input
  const reasonHash = await reasonHashOf(input)
  const name = `${until === null ? 'end' : 'grant'}${office === 'editor' ? 'Editor' : 'Maintainer'}`
  const args = [spec === null ? null : specIdOf(spec), holder, until, reasonHash].filter(arg => arg !== null)
  const who = office === 'editor' ? 'an editor' : 'a maintainer'
  return {
    title: until === null ? `End the term of ${who}` : `Appoint ${who}`,
    calls: [nipCall(name, ...args)],
    effects: { office, holder, spec, until: timeOrNull(until), reasonHash },
    rows: [
      [office, holder],
      ...(spec === null ? [] : [['specification', spec] as const]),
      ['term ends', until === null ? 'now' : formatUtcSeconds(until)],
      ['reason', reasonHash],
    ],
  }
}

function setOffice(office: Office, step: 'grant' | 'end') {
  const isEditor = office === 'editor'
  const isGrant = step === 'grant'
  const who = isEditor ? 'an editor' : 'a maintainer of a specification'
  const what = isGrant ? `Appoint ${who} for a term of at most one year` : `End the term of ${who} now`
  const example = isGrant ? '--until 2027-06-30 --reason "Elected in May"' : '--reason "Resigned"'
  // `planOffice` has the types of the fields that only some of these commands take.
  const options: typeof reasonOptions = { ...(!isEditor && specOption), ...(isGrant && untilOption), ...reasonOptions }
  return transaction({
    description: `${what}. Needs the role NIP_OFFICES, which appoints editors and maintainers.`,
    example: `0x70997970C51812dc3A010C7d01b50e0d17dc79C8 ${isEditor ? '' : '--spec standards/report '}${example}`,
    legacy: true,
    args: { holder: required('address', `Address of the ${office}`, parseAddress) },
    options,
    sender: 'role',
    plan: input => planOffice(office, input),
  })
}

export const offices = {
  'grant-editor': setOffice('editor', 'grant'),
  'end-editor': setOffice('editor', 'end'),
  'grant-maintainer': setOffice('maintainer', 'grant'),
  'end-maintainer': setOffice('maintainer', 'end'),
}
