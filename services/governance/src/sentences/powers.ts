/** Sentences of calls that say who may call what: classes, roles, and a rail's waivers of consent. */
import { nexusValidationModuleAbi } from '@nexus/chain/abi/NexusValidationModule'
import { type Hex, isAddressEqual, toFunctionSelector } from 'viem'
import { classNames, kindNames } from '../class-table.ts'
import { governanceOf } from '../contracts.ts'
import { ARBITRATION } from '../credentials.ts'
import { PUBLIC_ROLE } from '../effects/names.ts'
import { findRole } from '../powers/roles.ts'
import { findBudgetBypass } from '../rail/budget.ts'
import type { CallContext, Draft } from './fill.ts'
import type { SentenceKey } from './texts.ts'

/** Such as `CommonsFund.grant, CommonsFund.stream`. An unknown function keeps its selector. */
export function functionsText({ names, arg }: CallContext, selectors = arg<Hex[]>('selectors')): string {
  const { address, name } = names.party(arg('target'))
  const functions = names.byAddress.get(address)?.abi.filter(item => item.type === 'function') ?? []
  const known = new Map(functions.map(item => [toFunctionSelector(item), item.name]))
  return selectors.map(selector => `${name ?? address}.${known.get(selector) ?? selector}`).join(', ')
}

async function readRule({ network: { client, manifest } }: CallContext, actionClass: number) {
  const nvm = { address: governanceOf(manifest).nvm, abi: nexusValidationModuleAbi } as const
  const { yes, delaySeconds } = await client.readContract({ ...nvm, functionName: 'ruleOf', args: [actionClass] })
  return { count: yes, delay: delaySeconds }
}

export async function setClasses(context: CallContext): Promise<Draft> {
  const rule = await readRule(context, context.arg<number>('actionClass'))
  return {
    key: rule.delay === 0 ? 'classAtOnce' : 'classDelayed',
    values: { ...rule, functions: functionsText(context) },
  }
}

/** A transfer is ordinary, or else a ratification. */
export async function setTransferClass(context: CallContext): Promise<Draft> {
  const isOrdinary = classNames[context.arg<number>('actionClass')] === 'ordinary'
  return {
    key: 'transferClass',
    values: await readRule(context, classNames.indexOf(isOrdinary ? 'ordinary' : 'ratification')),
  }
}

export function setTarget({ arg }: CallContext): Draft {
  const kind = kindNames[arg<number>('kind')]
  if (kind === 'plain') return { key: 'targetPlain' }
  return { key: kind === 'protected' ? 'targetProtected' : 'targetCarrier' }
}

export function grantRole({ arg, names }: CallContext): Draft {
  const roleId = arg<bigint>('roleId')
  if (arg<number>('executionDelay') > 0) return { key: 'executionDelay' }
  if (roleId === 0n) return { key: 'grantAdmin' }
  const deployed = new Set([...names.byAddress.values()].map(({ name }) => name.split(':')[0]))
  const functions = Object.entries<readonly string[]>(findRole(roleId)?.functions ?? {})
    .filter(([contract]) => deployed.has(contract))
    .flatMap(([contract, signatures]) => signatures.map(one => `${contract}.${one.split('(')[0]}`))
  return functions.length > 0
    ? { key: 'grantRole', values: { functions: functions.join(', ') } }
    : { key: 'grantOtherRole' }
}

export const setFunctionRole = (context: CallContext): Draft => ({
  key: context.arg<bigint>('roleId') === PUBLIC_ROLE ? 'functionPublic' : 'functionRole',
  values: { functions: functionsText(context) },
})

export function setIssuer({ arg, network }: CallContext): Draft {
  if (!arg<boolean>('allowed')) return { key: 'removeIssuer' }
  const isSafe = arg('issuer') === network.manifest.governance?.safe
  return { key: arg<Hex>('field') === ARBITRATION && !isSafe ? 'addArbiterIssuer' : 'addIssuer' }
}

const BYPASSES = { pay: 'waivePay', setBudget: 'waiveBudget', sign: 'waiveSign' } as const
const AS_MEMBER: readonly (readonly [RegExp, SentenceKey])[] = [
  [/^RailGovernor:(\d+)\.castVote$/, 'waiveVote'],
  [/^RailMembership:(\d+)\.delegate$/, 'waiveEnvoy'],
]

export function setTrack(context: CallContext): Draft {
  const { arg, rail } = context
  const functions = functionsText(context, [arg('selector')])
  if (!arg<boolean>('alone')) return { key: 'endWaiver', values: { functions } }
  const bypass = rail && isAddressEqual(arg('target'), rail.treasury) && findBudgetBypass(arg('selector'))
  if (bypass) return { key: BYPASSES[bypass] }
  if (functions === 'EAS.revoke') return { key: 'waiveLeaving' }
  for (const [pattern, key] of AS_MEMBER) {
    const other = pattern.exec(functions)?.[1]
    if (other) return { key, values: { rail: other } }
  }
  return { key: 'waive', values: { functions } }
}
