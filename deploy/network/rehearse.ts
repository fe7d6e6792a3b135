import { inputError } from '@nexus/kit/errors'
import { ownArtifact, placed, SINGLETON_FACTORY } from '@nexus/runtime/chain/create2'
import { GAS_CAP } from '@nexus/runtime/gas/margin'
import { type GasSchedule, getGasFactor, PRAGUE, scaleGas } from '@nexus/runtime/gas/schedule'
import { openSimulated } from '@nexus/runtime/localchain/simulated'
import { revertDataOf } from '@nexus/runtime/rpc/failures'
import { type Abi, type Address, decodeErrorResult, type Hex, numberToHex, size } from 'viem'
import { bundledAttestations, schemaRegistration } from './attestations.ts'
import { initCodeOf, type Plan } from './plan.ts'
import { wiringOf } from './wiring.ts'

/** Code of Safe's singleton factory, as on every chain. */
export const FACTORY_CODE =
  '0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe03601600081602082378035828234f58015156039578182fd5b8082525050506014600cf3'
const TRANSACTION_GAS = 21_000n
const CALLDATA_BYTE_GAS = 16n

export interface Rehearsal {
  /** Gas of each transaction, by the address of the contract that it creates; that of all calls by `calls`. */
  gas: ReadonlyMap<Address | 'calls', bigint>
}

export interface RehearseOptions {
  deployer: Address
  chainId: number
  /** The token that the plan is for, unless the plan brings it. Another one stands in for it here. */
  token?: { address: Address; decimals: number } | undefined
}

/**
 * Carries out a plan on a simulated chain in this process: what a contract would refuse is refused before it costs anything, and the
 * gas is measured.
 * @throws NexusError `bad-parameters` with what the contract says
 */
export async function rehearse(plan: Plan, { deployer, chainId, token }: RehearseOptions): Promise<Rehearsal> {
  const chain = await openSimulated({ chainId })
  const gas = new Map<Address | 'calls', bigint>()
  try {
    await chain.request('hardhat_setCode', SINGLETON_FACTORY, FACTORY_CODE)
    await chain.request('hardhat_setBalance', deployer, numberToHex(10n ** 24n))
    await chain.request('hardhat_impersonateAccount', deployer)
    const run = async (to: Address, data: Hex): Promise<bigint | undefined> => {
      const call = { from: deployer, to, data, gas: numberToHex(GAS_CAP) }
      const hash = await chain.request('eth_sendTransaction', call)
      const receipt = (await chain.request('eth_getTransactionReceipt', hash)) as { status: Hex; gasUsed: Hex }
      return receipt.status === '0x1' ? BigInt(receipt.gasUsed) : undefined
    }
    const refusal = (call: { to?: Address; data: Hex }) =>
      chain.request('eth_call', { from: deployer, ...call }, 'latest').then(
        () => undefined,
        error => revertDataOf(error),
      )
    if (token) {
      const args = ['Stand-in', 'TOKEN', token.decimals]
      const { address, data } = placed(ownArtifact('TestStablecoin'), args)
      await run(SINGLETON_FACTORY, data)
      await chain.request('hardhat_setCode', token.address, await chain.request('eth_getCode', address, 'latest'))
    }
    for (const contract of plan.contracts) {
      const used = await run(SINGLETON_FACTORY, contract.data)
      if (used === undefined) throw refused(contract.name, contract.abi, await refusal({ data: initCodeOf(contract) }))
      gas.set(contract.address, used)
    }
    const wiring = wiringOf(plan)
    const used = await run(wiring.to, wiring.data)
    const abi = plan.contracts.flatMap(one => one.abi.filter(({ type }) => type === 'error'))
    if (used === undefined) throw refused('AccessManager', abi, await refusal(wiring))
    let registered = 0n
    if (plan.schemaRegistry) {
      // the bundled registry stands in for the chain's own
      const { schemaRegistry, contracts } = bundledAttestations()
      if (!gas.has(schemaRegistry) && contracts[0]) await run(SINGLETON_FACTORY, contracts[0].data)
      const { to, data } = schemaRegistration(schemaRegistry)
      registered = (await run(to, data)) ?? 0n
    }
    gas.set('calls', used + registered)
    return { gas }
  } finally {
    await chain.close()
  }
}

/**
 * Converts a rehearsal to the schedule of a chain. Init code is about as long as the code that it leaves, with that of the contracts that
 * its constructor creates. What a transaction uses beyond code and calldata counts as storage.
 */
export function reprice({ gas }: Rehearsal, plan: Plan, schedule: GasSchedule): Rehearsal {
  const codeFactor = getGasFactor(schedule, ['codeByte'])
  const storageFactor = getGasFactor(schedule, ['coldRead', 'newSlot'])
  const repriced = new Map(gas)
  for (const [what, used] of gas) {
    const bytes = BigInt(size(plan.contracts.find(({ address }) => address === what)?.data ?? '0x'))
    const intrinsic = TRANSACTION_GAS + bytes * CALLDATA_BYTE_GAS
    const code = BigInt(Math.min(Number(bytes) * PRAGUE.codeByte, Number(used - intrinsic)))
    repriced.set(what, intrinsic + scaleGas(code, codeFactor) + scaleGas(used - intrinsic - code, storageFactor))
  }
  return { gas: repriced }
}

function refused(name: string, abi: Abi, data: Hex | undefined) {
  const reason = wordsOf(abi, data)
  return inputError('bad-parameters', `${name} refuses these parameters: ${reason}`, { contract: name, reason })
}

function wordsOf(abi: Abi, data: Hex | undefined): string {
  if (!data || data === '0x') return 'it gives no reason'
  try {
    const { errorName, args = [] } = decodeErrorResult({ abi, data })
    // names of fields come as text in 32 bytes
    const text = (arg: unknown) => {
      const bytes = typeof arg === 'string' && /^0x[0-9a-f]{64}$/.test(arg) ? Buffer.from(arg.slice(2), 'hex') : null
      const word = bytes?.toString('latin1').replace(/\0+$/, '') ?? ''
      return /^[\w ]+$/.test(word) ? word : String(arg)
    }
    return `${errorName}(${(args as readonly unknown[]).map(text).join(', ')})`
  } catch {
    return `unknown error ${data.slice(0, 10)}`
  }
}
