import type { LocalAccount } from 'viem'
import { errorFields } from '../service/log.ts'
import { testSignature } from '../signer/open.ts'
import type { Check } from './check.ts'
import { fault } from './fault.ts'
import { type Finding, good } from './finding.ts'

type Signing = Pick<LocalAccount, 'address' | 'signMessage'>

/** Has the key sign, since a device or a remote signer can fail long after it was opened. */
export async function checkSignature(account: Signing): Promise<Finding> {
  const { address } = account
  try {
    await testSignature(account)
    return good('key', `it opens: ${address}`)
  } catch (error) {
    const cause = { code: 'signer-failing', subject: address.toLowerCase() }
    return fault('key', cause, `the signer of ${address} gives no test signature: ${errorFields(error).error}`)
  }
}

export const signerCheck = (account: Signing): Check => ({
  name: `the signer of ${account.address}`,
  everyMs: 120_000,
  confirmations: 3,
  run: async () => [await checkSignature(account)],
})
