import { inputError, tryAgainError } from '@nexus/kit/errors'
import { messageText } from '@nexus/kit/message'
import { kindOf } from '@nexus/lib/duties/kinds'
import { listDuties } from '@nexus/lib/duties/list'
import { planDuty } from '@nexus/lib/duties/plan'
import type { Command } from 'commander'
import { toCommandPlan } from '../shared/declared.ts'
import { build } from '../shared/define.ts'
import { repeated, required } from '../shared/fields.ts'
import { transaction } from '../shared/transaction.ts'

function parseSetting(text: string): [name: string, value: string] {
  const [, name, value] = /^(\w+)=(.*)$/s.exec(text) ?? []
  if (name !== undefined && value !== undefined) return [name, value]
  throw inputError('usage', `invalid --set "${text}": expected NAME=VALUE, such as choice=yes`)
}

const duty = transaction({
  description: 'Do one of your duties, as `nexus duties` prints its command. A reason becomes public for ever.',
  example: '$DUTY --set choice=yes --set "reason=The evidence is final"',
  args: { id: required('duty', 'The ID of the duty') },
  options: { set: repeated('name=value', 'A field that the duty leaves open', parseSetting) },
  exportable: true,
  async plan({ id, set }, { network, account: sender }) {
    const account = sender.address
    const signer = sender.type === 'local' ? sender : undefined
    const { duties, unread } = await listDuties(network, account, id)
    const found = duties.find(one => one.id === id)
    if (!found && unread.length > 0)
      throw tryAgainError('read-failed', `the duties of ${account} cannot all be read: try again`)
    if (!found)
      throw inputError('no-such-duty', `${account} has no duty "${id}": \`nexus duties ${account}\` lists what waits`)
    const { action, command } = kindOf(found)
    if (command) throw inputError('usage', `this duty has a command of its own: see \`nexus help ${command}\``)
    const plan = await planDuty({ chain: network, account, signer }, found, Object.fromEntries(set))
    return { ...toCommandPlan(action.title, plan), after: async () => messageText(action.done) }
  },
})

export const command = (): Command => build('duty', duty)
