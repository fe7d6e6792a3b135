/** Adds words and warnings to the calls of a decision. */
import { type Address, isAddress, zeroAddress } from 'viem'
import type { GovernedNetwork } from './contracts.ts'
import type { DecodedCall } from './decode.ts'
import { addNipWords } from './nips/words.ts'
import { addRailWords } from './rail/consent.ts'
import { explainCalls } from './sentences/explain.ts'

/** @param pastBlock for a decision that is over: the block in which it was opened */
export async function addCallWords(
  network: GovernedNetwork,
  calls: readonly DecodedCall[],
  pastBlock?: bigint,
): Promise<DecodedCall[]> {
  async function add(call: DecodedCall): Promise<DecodedCall> {
    if (call.carries) return { ...call, carries: await Promise.all(call.carries.map(add)) }
    const empty = await findEmptyAccount(network, call)
    return empty && !call.warning ? { ...call, warning: `there is no contract at ${empty} now` } : call
  }
  const worded = await addNipWords(network, await addRailWords(network, calls))
  return Promise.all((await explainCalls(network, worded, { pastBlock })).map(add))
}

const argumentOf = ({ args }: DecodedCall, name: string) => args.find(one => one.name === name)?.value

/** The call's target or token, if it has no code. A call to such an account succeeds, and does nothing. */
async function findEmptyAccount({ client }: GovernedNetwork, call: DecodedCall): Promise<Address | undefined> {
  const isUnknown = call.contract === null && call.data !== '0x'
  const named = isUnknown ? call.to : (argumentOf(call, 'asset') ?? argumentOf(call, 'token'))
  if (typeof named !== 'string' || !isAddress(named) || named === zeroAddress) return undefined
  return (await client.getCode({ address: named })) ? undefined : named
}
