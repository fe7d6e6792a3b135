/** Puts the numbers in the arguments of calls into words: roles and contracts by name, amounts with their token, times as dates. */

import { amountText, type Unit } from '@nexus/actions/asset'
import { durationText, formatUtcSeconds } from '@nexus/kit/time'
import { type Address, isAddress, maxUint64 } from 'viem'
import { contractsOf, type GovernedNetwork } from './contracts.ts'
import type { DecodedCall } from './decode.ts'
import { readUnit } from './money.ts'
import { roleName } from './powers/roles.ts'
import { callSentences } from './sentences/texts.ts'

/** In the order of `Setting` in ICommonsFund. */
export const COMMONS_SETTINGS = ([0, 1, 2] as const).map((n): string => callSentences[`setting.${n}`])
export const TIME = /(At|Until|From|By)$|^(until|deadline)$/
export const DURATION = /(Seconds|Delay|Period|Extension)$|^delay$/
export const AMOUNT = /^assets$|Assets$/
/** The end of the year 9999. A proposer can write any number. */
export const MAX_SECONDS = 253_402_300_799n

type Fields = Readonly<Record<string, unknown>>

interface Context {
  network: GovernedNetwork
  names: ReadonlyMap<string, string>
  call: DecodedCall
  /** Null if the call names no token. */
  unit: Unit | null
}

/** The same calls, for `callLines`. Each value that has words is replaced by them. */
export function nameArguments(network: GovernedNetwork, calls: readonly DecodedCall[]): Promise<DecodedCall[]> {
  const names = new Map(contractsOf(network.manifest).map(({ address, name }) => [address.toLowerCase(), name]))
  async function nameCall(call: DecodedCall): Promise<DecodedCall> {
    const unit = isOfToken(call) ? await readUnit(network, call.to) : null
    const given = Object.fromEntries(call.args.map(({ value }, n) => [call.args[n]?.name || `${n}`, value]))
    const named = await nameFields({ network, names, call, unit }, given)
    return {
      ...call,
      args: call.args.map((arg, n) => ({ ...arg, value: named[arg.name || `${n}`] })),
      ...(call.consentsTo && { consentsTo: await Promise.all(call.consentsTo.map(nameCall)) }),
      ...(call.carries && { carries: await Promise.all(call.carries.map(nameCall)) }),
    }
  }
  return Promise.all(calls.map(nameCall))
}

const isOfToken = ({ contract }: DecodedCall): boolean => contract?.startsWith('Asset:') === true

async function nameFields(outer: Context, fields: Fields): Promise<Fields> {
  const token = fields['asset'] ?? fields['token']
  const hasAmount = Object.keys(fields).some(name => AMOUNT.test(name))
  const isToken = typeof token === 'string' && isAddress(token)
  const context = isToken && hasAmount ? { ...outer, unit: await readUnit(outer.network, token as Address) } : outer
  const entries = Object.entries(fields).map(async ([name, value]) => [name, await nameValue(context, name, value)])
  return Object.fromEntries(await Promise.all(entries))
}

async function nameValue(context: Context, name: string, value: unknown): Promise<unknown> {
  if (Array.isArray(value)) return Promise.all(value.map(item => nameValue(context, name, item)))
  if (typeof value === 'object' && value !== null) return nameFields(context, value as Fields)
  if (typeof value === 'number' || typeof value === 'bigint') return numberText(context, name, BigInt(value)) ?? value
  const contract = typeof value === 'string' && context.names.get(value.toLowerCase())
  return contract ? `${contract} ${value}` : value
}

function numberText({ call, unit }: Context, name: string, value: bigint): string | undefined {
  if (name === 'roleId') return value === maxUint64 ? 'everyone' : roleName(value)
  if (name === 'setting' && call.contract === 'CommonsFund') return COMMONS_SETTINGS[Number(value)]
  if (AMOUNT.test(name) || (isOfToken(call) && (name === 'value' || name === 'amount')))
    return unit ? amountText(value, unit) : `${value} base units`
  if (name.endsWith('Bps')) return `${Number(value) / 100} %`
  if (value <= 0n || value > MAX_SECONDS) return undefined
  if (TIME.test(name)) return formatUtcSeconds(Number(value))
  return DURATION.test(name) ? durationText(Number(value)) : undefined
}
