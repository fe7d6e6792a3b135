import { fieldName, listCredentials } from '@nexus/governance/credentials'
import { inputError } from '@nexus/kit/errors'
import { act, type ReasonOptions, type RecordPlan, reasonHashOf, type WriteOptions } from '../shared/act-by-role.ts'
import type { Network } from '../shared/network.ts'

export async function revoke(text: string, options: WriteOptions & ReasonOptions): Promise<void> {
  const reasonHash = await reasonHashOf(options)
  const plan = async (network: Network, account: () => Promise<string>): Promise<RecordPlan> => {
    const credential = (await listCredentials(network)).find(({ id }) => `${id}` === text)
    if (!credential)
      throw inputError('no-such-credential', `there is no credential "${text}": \`nexus credential show\` lists them`)
    const { id, holder, issuer, field, level, state } = credential
    if (state !== 'valid') throw inputError('not-valid', `credential ${id} is ${state} already`, { state })
    const signer = options.asCalls ? undefined : await account()
    const isOwn = signer === issuer || signer === holder
    return {
      title: 'Revoke a credential',
      calls: [{ contract: 'CompetenceCredentials', function: isOwn ? 'revoke' : 'revokeFor', args: [id, reasonHash] }],
      effects: { id: `${id}`, holder, field, reasonHash },
      rows: [
        ['credential', `${id}: ${fieldName(field)}, level ${level}`],
        ['holder', holder],
        ['issuer', issuer],
      ],
    }
  }
  await act(options, plan, { restricted: options.asCalls === true })
}
