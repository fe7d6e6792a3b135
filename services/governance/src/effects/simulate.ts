/** Runs calls with `eth_simulateV1`. It needs no fork, so a browser can do it too. */
import { isListedAsset, type Unit } from '@nexus/actions/asset'
import {
  type Address,
  encodeFunctionData,
  erc20Abi,
  getAddress,
  type Hex,
  hexToBigInt,
  type Log,
  type StateOverride,
} from 'viem'
import type { Call } from '../call.ts'
import type { GovernedNetwork } from '../contracts.ts'
import { nativeUnit, readUnit } from '../money.ts'
import { firstRefusal } from '../rail/simulate.ts'
import type { Change, Warning } from './effect.ts'
import { type Allowance, allowancesIn, changesInLogs } from './from-logs.ts'
import type { Names } from './names.ts'

export interface Result {
  status: 'success' | 'failure'
  data: Hex
}

/** What the executor checks after the calls. All its calls are views. */
export interface Check {
  before: Call[]
  /** @param answers to `before` */
  after(answers: readonly Hex[]): Call[]
  /** @param results of `after` */
  judge(results: readonly Result[]): Promise<Warning[]>
}

export interface Execution {
  from: Address
  /** Null stands for a call that is left out. */
  calls: readonly (Call | null)[]
  /** The earliest time of the execution, in Unix seconds. */
  timeOf(now: number): number
  stateOverrides?: StateOverride
  check: Check | null
}

export interface Simulated {
  /** Null if a call reverts. */
  changes: Change[] | null
  /** Why the execution would revert. */
  refusals: Warning[]
}

/** Each unknown contract costs requests, and a proposer's contract can start any number of them. */
const MAX_UNKNOWN_CONTRACTS = 50

/** @throws if the endpoint gives no simulation */
export async function simulate(network: GovernedNetwork, names: Names, execution: Execution): Promise<Simulated> {
  const { client, manifest } = network
  const { from, check, stateOverrides } = execution
  const calls = execution.calls.filter(call => call !== null)
  const { timestamp } = await client.getBlock()
  // Blocks can come while we ask, and the simulated one must be later than all of them.
  const time = BigInt(Math.max(execution.timeOf(Number(timestamp)), Number(timestamp) + 60))
  async function run(all: readonly Call[]) {
    const sent = all.map(({ to, value, data }) => ({ from, to, value, data }))
    const blocks = [{ blockOverrides: { time }, stateOverrides, calls: sent }]
    const [block] = (await client.simulateBlocks?.({ blocks, traceTransfers: true })) ?? []
    if (block?.calls.length !== all.length) throw new Error('the endpoint did not simulate every call')
    return block.calls
  }
  const reverts = (call: Call | undefined, data: Hex | null): Simulated => ({
    changes: null,
    refusals: [{ kind: 'reverts', call: execution.calls.indexOf(call ?? null) + 1, reason: reasonText(data) }],
  })

  const before = check?.before ?? []
  const first = await run([...before, ...calls]).catch(error => {
    // A node refuses the whole request if the account lacks the ether that a call sends.
    if (calls.some(({ value }) => value > 0n) && /insufficient funds/i.test(`${error?.details}`)) return null
    throw error
  })
  if (!first)
    return reverts(
      calls.findLast(({ value }) => value > 0n),
      null,
    )
  const results = first.slice(before.length)
  const failed = results.findIndex(({ status }) => status !== 'success')
  if (failed >= 0) return reverts(calls[failed], results[failed]?.data ?? '0x')
  const logs = results.flatMap(result => result.logs ?? [])

  // A token reports no allowance that it has used up. Only the tokens of the manifest are asked: the code of another could change state.
  const approved = allowancesIn(logs)
  const listed = approved.filter(({ token }) => isListedAsset(manifest, token))
  const after = check?.after(first.slice(0, before.length).map(answerOf)) ?? []
  const views = [...listed.map(allowanceCall), ...after]
  const answers = views.length > 0 ? (await run([...calls, ...views])).slice(calls.length) : []
  const confirmed = await Promise.all(listed.map((one, n) => ifChanged(network, one, answerOf(answers[n]))))
  const allowances = [...confirmed.flat(), ...approved.filter(one => !listed.includes(one))]

  const context = {
    names,
    accessManager: getAddress(manifest.accessManager),
    registry: getAddress(manifest.registry),
    time: Number(time),
    safe: manifest.governance && getAddress(manifest.governance.safe),
    created: await findCreated(network, names, logs),
    unitOf: unitReader(network),
  }
  return {
    changes: await changesInLogs(context, logs, allowances),
    refusals: (await check?.judge(answers.slice(listed.length))) ?? [],
  }
}

export function answerOf(result: Result | undefined): Hex {
  if (result?.status !== 'success') throw new Error('a view failed in the simulation')
  return result.data
}

const allowanceCall = ({ token, owner, spender }: Allowance): Call => ({
  to: token,
  value: 0n,
  data: encodeFunctionData({ abi: erc20Abi, functionName: 'allowance', args: [owner, spender] }),
})

async function ifChanged({ client }: GovernedNetwork, allowance: Allowance, answer: Hex): Promise<Allowance[]> {
  const { token: address, owner, spender } = allowance
  const before = await client.readContract({
    address,
    abi: erc20Abi,
    functionName: 'allowance',
    args: [owner, spender],
  })
  const assets = hexToBigInt(answer)
  return assets === before ? [] : [{ ...allowance, assets }]
}

/** A contract that emits a log, and has no code yet, is new. */
async function findCreated(
  { client }: GovernedNetwork,
  { byAddress }: Names,
  logs: readonly Log[],
): Promise<Set<Address>> {
  const emitters = new Set(logs.map(({ address }) => getAddress(address)))
  const unknown = [...emitters].filter(address => !byAddress.has(address) && !/^0xe{40}$/i.test(address))
  if (unknown.length > MAX_UNKNOWN_CONTRACTS) throw new Error('the calls reach too many unknown contracts')
  const codes = await Promise.all(unknown.map(address => client.getCode({ address })))
  return new Set(unknown.filter((_, n) => !codes[n]))
}

/** Reads each unit once. An amount without one is still true in base units. */
function unitReader(network: GovernedNetwork): (token: Address | null) => Promise<Unit> {
  const known = new Map<Address, Promise<Unit>>()
  return async token => {
    if (token === null) return nativeUnit(network)
    const unit =
      known.get(token) ??
      readUnit(network, token).catch(() => ({ symbol: `base units of token ${token}`, decimals: 0 }))
    known.set(token, unit)
    return unit
  }
}

/** Numbers, addresses, hashes and the codes of a Safe. Any other argument of an error can be a stranger's text. */
const PLAIN_ARGUMENT = /^(-?\d{1,78}|0x[0-9a-f]{0,64}|true|false|GS\d{3})$/i

function reasonText(data: Hex | null): string {
  const { reason, args = [] } = firstRefusal([{ index: 0, data }]) ?? {}
  if (!reason) return data?.slice(0, 10) ?? '0x'
  return `${reason}(${args.map(arg => (PLAIN_ARGUMENT.test(arg) ? arg : '…')).join(', ')})`
}
