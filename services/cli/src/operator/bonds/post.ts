import { planChecked } from '@nexus/actions/check-again'
import { readRegistrations } from '@nexus/evidence/relayer/operator/registration'
import { postBond } from '@nexus/governance/committee/actions'
import { inputError } from '@nexus/kit/errors'
import { parseUtcSeconds } from '@nexus/kit/time'
import { committeeOf } from '@nexus/runtime/network/committee'
import { checkBondPost, planBondPost } from '@nexus/staking/operator-bonds/post'
import { readCommitteeId } from '@nexus/staking/operator-bonds/terms'
import { planAction, toCommandPlan } from '../../shared/declared.ts'
import { optional, optionalList, orName } from '../../shared/fields.ts'
import { parseAddress } from '../../shared/suite.ts'
import { transaction } from '../../shared/transaction.ts'
import { simulate } from '../../shared/write.ts'

/** The number can be a time in unix seconds. */
function parseNumber(text: string, name: string): number {
  if (/^\d{1,10}$/.test(text)) return Number(text)
  throw inputError('usage', `invalid ${name} "${text}": expected a whole number`)
}

export const operatorField = optional('address', 'Operator whose bond it is (default: your own account)', parseAddress)

export const bond = transaction({
  description:
    'Post the bond of one operator of a committee. The committee can be announced once all its bonds are posted. You pay, and get the bond back once the committee and its liability have ended. It is lost if the operator is found to have signed false evidence, or held its committee without grounds.',
  example: 'operators/*.json --active-from 2027-03-01T00:00:00Z',
  args: {
    files: optionalList('file', 'operator.json of each member, the same files as for `nexus operator committee`'),
  },
  options: {
    number: {
      ...optional(
        'number',
        'Number of the committee, as `nexus deploy plan` shows it, or as your own call of `announce` has it',
        parseNumber,
      ),
      conflicts: 'activeFrom',
    },
    activeFrom: optional('time', 'When the committee takes over, the same as for `nexus operator committee`'),
    decision: orName(optional('id', 'Open decision that names the committee, in place of the files'), 'decision'),
    operator: operatorField,
  },
  actions: [postBond],
  async plan(input, deps) {
    const { files = [], activeFrom, number, decision, operator } = input
    const { network } = deps
    if ((decision === undefined) === (files.length === 0))
      throw inputError('usage', 'say which committee it is: give either --decision or the files of its members')
    if (decision !== undefined) return planAction(deps, input, postBond, { values: { decision, operator } })
    const chosen = activeFrom === undefined ? number : parseUtcSeconds(activeFrom)
    if (chosen === undefined) throw inputError('usage', 'say which committee it is: give --active-from or --number')
    const committee = committeeOf(readRegistrations(files), chosen)
    const committeeId = await readCommitteeId(network, committee)
    const account = deps.account.address
    const start = activeFrom === undefined ? undefined : chosen
    const post = { committeeId, members: committee[0], operator: operator ?? account, activeFrom: start }
    const planned = await planChecked(async () => {
      await checkBondPost(network, post)
      return planBondPost({ chain: network, account }, committeeId, post.operator)
    })
    const [first] = planned.calls
    if (first) await simulate(deps, first)
    const plan = toCommandPlan(postBond.title, planned)
    const when = activeFrom ? `from ${activeFrom} on` : `with the number ${number}`
    return { ...plan, text: `${plan.text}\nIt backs the committee of ${post.members.length} operators ${when}.` }
  },
})
