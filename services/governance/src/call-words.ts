/** Adds words and warnings to the calls of a decision, where their simulated effects alone would not tell a voter enough. */
import { amountText } from '@nexus/cover/onchain/asset'
import { type Address, isAddress, zeroAddress } from 'viem'
import type { Network } from './contracts.ts'
import type { DecodedCall } from './decode.ts'
import { readUnit } from './money.ts'
import { COMMONS_SETTINGS } from './name-arguments.ts'
import { addNipWords } from './nips/words.ts'
import { addRailWords } from './rail/consent.ts'

export async function addCallWords(network: Network, calls: readonly DecodedCall[]): Promise<DecodedCall[]> {
  async function add(call: DecodedCall): Promise<DecodedCall> {
    if (call.carries) return { ...call, carries: await Promise.all(call.carries.map(add)) }
    const [words, empty] = await Promise.all([commonsWords(network, call), findEmptyAccount(network, call)])
    const added = words ? { ...call, words } : call
    return empty && !call.warning ? { ...added, warning: `there is no contract at ${empty} now` } : added
  }
  return Promise.all((await addNipWords(network, await addRailWords(network, calls))).map(add))
}

const argumentOf = ({ args }: DecodedCall, name: string) => args.find(one => one.name === name)?.value

async function commonsWords(network: Network, call: DecodedCall): Promise<string | undefined> {
  if (call.contract !== 'CommonsFund' || !call.function?.startsWith('announce(')) return undefined
  const setting = COMMONS_SETTINGS[Number(argumentOf(call, 'setting'))]
  if (!setting) return undefined
  const unit = await readUnit(network, argumentOf(call, 'asset') as Address) // the function's types
  return `announce that the commons' ${setting} becomes ${amountText(argumentOf(call, 'assets') as bigint, unit)}`
}

/** The call's target or token, if it has no code. A call to such an account succeeds, and does nothing. */
async function findEmptyAccount({ client }: Network, call: DecodedCall): Promise<Address | undefined> {
  const isUnknown = call.contract === null && call.data !== '0x'
  const named = isUnknown ? call.to : (argumentOf(call, 'asset') ?? argumentOf(call, 'token'))
  if (typeof named !== 'string' || !isAddress(named) || named === zeroAddress) return undefined
  return (await client.getCode({ address: named })) ? undefined : named
}
