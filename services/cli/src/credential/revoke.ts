import { fieldName, findValidCredential, readIssuerStatus, revokeFunction } from '@nexus/governance/credentials'
import { action } from '../shared/define.ts'
import { sending } from '../shared/example.ts'
import { required } from '../shared/fields.ts'
import type { NamedPlan } from '../shared/named-calls.ts'
import { type CommandNetwork, withChainErrors } from '../shared/network.ts'
import { reasonHashOf } from '../shared/reason.ts'
import { transact } from '../shared/transact.ts'
import type { Deps } from '../shared/write.ts'
import { senderSettings, sendOptions } from './options.ts'
import { readChecked, refuseCredential } from './verify.ts'

async function findNumber(network: CommandNetwork, text: string): Promise<string> {
  if (/^\d+$/.test(text)) return text
  const checked = await readChecked(network, text)
  if (checked.id === null) throw refuseCredential(checked)
  return `${checked.id}`
}

export const revoke = action({
  description:
    'Revoke a credential from now on. Its holder can, its issuer while it is appointed, and the role COMPETENCE.',
  example: `3 --reason "Retired" ${sending}`,
  args: { id: required('id|file', 'Number of the credential, as `nexus credential show` prints it, or its file') },
  options: sendOptions,
  async run(input) {
    const reasonHash = await reasonHashOf(input)
    async function plan(deps: Deps): Promise<NamedPlan> {
      const number = await findNumber(deps.network, input.id)
      const credential = await withChainErrors(() => findValidCredential(deps.network, number))
      const { id, holder, issuer, field, level } = credential
      const sender = input.asCalls ? null : deps.account.address
      const isRemoved =
        sender === issuer &&
        sender !== holder &&
        (await withChainErrors(() => readIssuerStatus(deps.network, issuer, field))).status === 'can-appoint'
      // A removed issuer that has the role COMPETENCE revokes by that.
      const name = revokeFunction(credential, isRemoved ? null : sender)
      return {
        title: 'Revoke a credential',
        calls: [{ contract: 'CompetenceCredentials', function: name, args: [id, reasonHash] }],
        effects: { id: `${id}`, holder, field, reasonHash },
        rows: [
          ['credential', `${id}: ${fieldName(field)}, level ${level}`],
          ['holder', holder],
          ['issuer', issuer],
        ],
      }
    }
    await transact(input, plan, senderSettings(input))
  },
})
