import { inputError } from '@nexus/kit/errors'
import type { Address } from 'viem'
import { toFunctionSelector } from 'viem/utils'
import { type Readable, withChainErrors } from './reading.ts'

/**
 * Whether one of our contracts has a function that earlier releases lack. It reads the code, because some endpoints report their own
 * failures as reverts. Not for clones.
 * @param signature such as `commit(uint40)`; its selector must not begin with a zero byte
 * @throws NexusError `no-contract`, and those of `reading`
 */
export async function hasFunction(
  { client }: { client: Pick<Readable['client'], 'getCode'> },
  address: Address,
  signature: string,
): Promise<boolean> {
  const code = await withChainErrors(() => client.getCode({ address }))
  if (!code) throw inputError('no-contract', `there is no contract at ${address}: check the manifest`, { address })
  const PUSH4 = '63'
  return code.includes(PUSH4 + toFunctionSelector(signature).slice(2))
}
