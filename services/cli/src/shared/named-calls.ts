/** Plans whose calls name their contracts as the manifest does. The NVM can decide on such calls: see `--as-calls`. */

import type { ActionCall } from '@nexus/actions/action'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { randomBeaconAbi } from '@nexus/chain/abi/RandomBeacon'
import { tellerResultsAbi } from '@nexus/chain/abi/TellerResults'
import type { ContractName } from '@nexus/chain/contracts'
import { tokenAbi } from '@nexus/chain/token'
import type { Call } from '@nexus/governance/class-table'
import { contractNamed, contractsOf, type Named } from '@nexus/governance/contracts'
import { classNeeded } from '@nexus/governance/decisions'
import { getRequiredRole } from '@nexus/governance/required-role'
import { inputError } from '@nexus/kit/errors'
import { messageText } from '@nexus/kit/message'
import { type Abi, type Address, encodeFunctionData, type Hex, isAddressEqual, slice } from 'viem'
import { toAccount } from 'viem/accounts'
import { flag } from './fields.ts'
import { type CommandNetwork, withChainErrors } from './network.ts'
import { emit, type Row, rows } from './output.ts'
import { namesKey, type SignerOptions } from './signer.ts'
import { type ConsentOptions, type Deps, type Plan, type PlannedCall, type SentCall, simulate } from './write.ts'

export interface RoleOptions {
  asCalls?: true
  later?: true
}

export const roleOptions = {
  asCalls: flag('Send nothing; print the calls for --calls of `nexus nvm open` or `nexus deploy apply`. Needs no key'),
  later: flag('With --as-calls: skip the simulation, for calls that the contract would still refuse now'),
}

export interface NamedCall {
  contract: ContractName | 'Asset'
  /** The address of an asset, a round or a beacon, which the manifest need not name. */
  address?: Address
  function: string
  args: readonly unknown[]
}

export interface NamedPlan
  extends Pick<Plan, 'json' | 'followUp' | 'nextStep' | 'readTypedData' | 'isReplanned' | 'verify'> {
  title: string
  calls: readonly (NamedCall | ActionCall)[]
  /** They precede the others in a Safe's batch, and need no role. */
  firstCalls?: readonly PlannedCall[]
  /** They follow the others, and need no role. */
  lastCalls?: readonly PlannedCall[]
  /** Decoded, for machines. */
  effects: Record<string, unknown>
  /** The same for people. */
  rows: readonly Row[]
  /** Replaces the title and all rows. */
  text?: string
  /** Says that the calls would change nothing. They are then not sent, and `--as-calls` prints them with a warning. */
  alreadyDone?: string | undefined
  /** The only account that may send, if the contract itself names one. */
  only?: Address
  /** Describes what the simulation of the first call returned. */
  result?: (value: unknown) => { effects: Record<string, unknown>; rows: readonly Row[] }
  /** The first step after the user has agreed. */
  before?: () => Promise<void>
  /** The first call is simulated only when it is sent, as one that succeeds only after `before`. */
  skipsSimulation?: boolean
  execute?: Plan['execute']
  notes?: Plan['notes']
  /** A note for people after the calls were sent: the outcome, and the next step. */
  after?: (sent: readonly SentCall[]) => Promise<string>
}

const unlistedAbis: Partial<Record<NamedCall['contract'], Abi>> = {
  Asset: tokenAbi,
  QuadraticRound: quadraticRoundAbi,
  RandomBeacon: randomBeaconAbi,
  TellerResults: tellerResultsAbi,
}

/** @throws NexusError `no-such-contract` */
function findContract({ manifest }: CommandNetwork, { contract: name, address }: NamedCall): Named {
  const abi = unlistedAbis[name]
  const contract = address && abi ? { name, address, abi } : contractNamed(contractsOf(manifest), name)
  if (typeof contract === 'string') throw inputError('no-such-contract', contract, { name })
  return contract
}

function toPlannedCall(network: CommandNetwork, call: NamedCall | ActionCall, index: number): PlannedCall {
  if ('sentence' in call) return call
  const { address, abi } = findContract(network, call)
  const planned = { label: call.function, address, abi, functionName: call.function, args: call.args }
  return index === 0 ? planned : { ...planned, afterOthers: true }
}

export const callRow = (call: NamedCall | ActionCall, index: number): Row => [
  `call ${index + 1}`,
  'sentence' in call ? messageText(call.sentence) : `${call.contract}.${call.function}`,
]

const encode = (call: PlannedCall): Call & { data: Hex } => ({
  to: call.address,
  value: 0n,
  data: encodeFunctionData(call),
})

/**
 * Simulates the first call, and adds who may send it.
 * @returns the plan and the account that simulated it; no plan with `--as-calls`, which prints the calls instead
 */
export async function resolveNamedPlan(
  opened: Deps,
  named: NamedPlan,
  options: RoleOptions & SignerOptions & ConsentOptions,
  needsRole: boolean,
): Promise<{ plan?: Plan; deps: Deps }> {
  const { network, abi, sending } = opened
  const { title, only, before, after, alreadyDone, json, followUp, nextStep, readTypedData, isReplanned, verify } =
    named
  const calls = named.calls.map((call, index) => toPlannedCall(network, call, index))
  const [first] = calls
  if (!first) throw new Error(`${title}: a plan without a call`)

  const selector = slice(encode(first).data, 0, 4)
  const gate = needsRole ? await withChainErrors(() => getRequiredRole(network, first.address, selector)) : null
  const holder = only ?? gate?.holders.find(one => one === network.manifest.governance?.safe) ?? gate?.holders[0]
  const simulatesAsHolder = options.asCalls || (options.dryRun && !namesKey(options) && (needsRole || only))
  if (simulatesAsHolder && !holder)
    throw inputError(
      'nobody-holds',
      `no account holds the role ${gate?.role}, which ${first.functionName} requires: grant the role first`,
      { role: gate?.role },
    )
  const deps = { network, abi, sending, account: simulatesAsHolder && holder ? toAccount(holder) : opened.account }
  const isSimulated = !(options.asCalls && options.later) && !named.skipsSimulation && !alreadyDone
  const returned = isSimulated ? await simulate(deps, first) : undefined
  const result = isSimulated ? named.result?.(returned) : undefined
  const needs = gate && { ...gate, class: await withChainErrors(() => classNeeded(network, calls.map(encode))) }

  const lines: Row[] = [...named.rows, ...(result?.rows ?? [])]
  if (needs) {
    lines.push(['required role', `${needs.role}, held by ${needs.holders.join(', ') || 'no account'}`])
    if (network.manifest.governance || options.asCalls)
      lines.push(['NVM class', `${needs.class}, if the seats decide this`])
  }
  if (only) lines.push(['only by', `${only}, the account set in the contract`])
  const lastWorded = (named.lastCalls ?? []).filter((call): call is ActionCall => 'sentence' in call)
  const text = named.text ?? rows(title, [...lines, ...[...named.calls, ...lastWorded].map(callRow)])

  if (options.asCalls) {
    process.stderr.write(`${text}\n`)
    if (alreadyDone) process.stderr.write(`warning: ${alreadyDone}, so these calls change nothing\n`)
    printCallsFile(network, named.calls)
    return { deps }
  }
  const effects = { ...named.effects, ...result?.effects, ...(needs && { needs }) }
  if (alreadyDone) return { plan: { calls: [], effects, text: `${alreadyDone}; nothing to do` }, deps }
  const plan: Plan = {
    calls: [...(named.firstCalls ?? []), ...calls, ...(named.lastCalls ?? [])],
    mainCalls: calls,
    notes: named.notes,
    text,
    effects,
    followUp,
    nextStep,
    ...(json && { json }),
    ...(readTypedData && { readTypedData }),
    ...(isReplanned && { isReplanned }),
    ...(verify && { verify }),
  }
  if (named.execute) plan.execute = named.execute
  if (before) plan.before = before
  if (after && (followUp || !options.json)) plan.after = sent => withChainErrors(() => after(sent))
  return { plan, deps }
}

/** A contract that the manifest does not name goes by its address. */
function printCallsFile(network: CommandNetwork, calls: NamedPlan['calls']): void {
  const contracts = contractsOf(network.manifest).filter(({ name }) => !name.includes(':'))
  const file = calls.map(call => {
    if ('sentence' in call) {
      const contract = contracts.find(({ address }) => isAddressEqual(address, call.address))
      const namesakes = contract?.abi.filter(item => item.type === 'function' && item.name === call.functionName)
      if (namesakes?.length === 1) return { contract: contract?.name, function: call.functionName, args: call.args }
    } else if (!call.address) return { contract: call.contract, function: call.function, args: call.args }
    const { to, data } = encode(toPlannedCall(network, call, 0))
    return { to, data }
  })
  emit(false, null, () => JSON.stringify(file, (_, value) => (typeof value === 'bigint' ? `${value}` : value), 2))
}
