/** A recovery gives a passkey account away if its owner stays silent. */

import { actionCall, defineAction } from '@nexus/actions/action'
import type { Readable } from '@nexus/actions/reading'
import { unlessUnknown } from '@nexus/actions/unless-unknown'
import { passkeyAccountsAbi } from '@nexus/chain/abi/PasskeyAccounts'
import { refusal } from '@nexus/kit/refusal'
import { type Address, parseAbi, zeroHash } from 'viem'
import { say } from './messages.ts'

const safeAbi = parseAbi(['function getOwners() view returns (address[])'])

/** Such an account is a Safe, and its owner keeps the passkey. So no manifest needs to name that contract. */
export async function findRecovery({ client }: Readable, account: Address) {
  const owners = await unlessUnknown(client.readContract({ address: account, abi: safeAbi, functionName: 'getOwners' }))
  const found = await Promise.all(
    (owners ?? []).map(async address => {
      const contract = { address, abi: passkeyAccountsAbi } as const
      const state = await unlessUnknown(
        client.readContract({ ...contract, functionName: 'accountOf', args: [account] }),
      )
      return state && state.newKeyHash !== zeroHash ? { contract, ...state } : null
    }),
  )
  return found.find(Boolean) ?? null
}

export const stopRecovery = defineAction({
  name: 'payments.stopRecovery',
  title: say('stopRecovery'),
  about: say('stopRecoveryAbout'),
  who: say('owner'),
  done: say('recoveryStopped'),
  fields: {},
  async plan({ chain, account }) {
    const recovery = await findRecovery(chain, account)
    if (!recovery) throw refusal('no-recovery', say('noRecovery'))
    const call = { ...recovery.contract, functionName: 'stopRecovery', args: [] }
    return { calls: [actionCall(say('stopRecoveryCall'), call)] }
  },
})
