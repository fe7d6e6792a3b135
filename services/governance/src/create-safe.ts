import { isDeployed, mined, safeArtifact, type Wiring } from '@nexus/runtime/chain/create2'
import {
  type Address,
  concat,
  encodeFunctionData,
  getContractAddress,
  type Hex,
  keccak256,
  numberToHex,
  pad,
  parseAbi,
  parseEventLogs,
  zeroAddress,
} from 'viem'
import { safeAbi } from './safe.ts'

export const SENTINEL: Address = '0x0000000000000000000000000000000000000001'

const proxyFactoryAbi = parseAbi([
  'event ProxyCreation(address indexed proxy, address singleton)',
  'function createProxyWithNonce(address singleton, bytes initializer, uint256 saltNonce) returns (address proxy)',
])

export interface SafeOptions {
  owners: readonly Address[]
  threshold: number
  /** Tells several Safes with the same first owners apart. */
  saltNonce: bigint
  safeSingleton: Address
  safeProxyFactory: Address
  fallbackHandler: Address
}

/** Creates a Safe, unless it is there: its address follows from the options. */
export async function createSafe(wiring: Wiring, options: SafeOptions): Promise<Address> {
  const { saltNonce, safeSingleton, safeProxyFactory } = options
  const args = [safeSingleton, setupOf(options), saltNonce] as const
  const factory = { address: safeProxyFactory, abi: proxyFactoryAbi } as const
  const create = encodeFunctionData({ ...factory, functionName: 'createProxyWithNonce', args })
  const predicted = addressOfSafe(options)
  if (await isDeployed(wiring, predicted)) return predicted
  const { logs } = await mined(wiring, 'create the Safe', { to: safeProxyFactory, data: create })
  const [created] = parseEventLogs({ abi: proxyFactoryAbi, logs })
  if (created?.args.proxy !== predicted) throw new Error(`the Safe came to ${created?.args.proxy}, not ${predicted}`)
  return predicted
}

/** The first modules of a Safe, if it has any. */
export async function modulesOf({ client }: Pick<Wiring, 'client'>, safe: Address): Promise<readonly Address[]> {
  const read = { address: safe, abi: safeAbi } as const
  const [modules] = await client.readContract({ ...read, functionName: 'getModulesPaginated', args: [SENTINEL, 1n] })
  return modules
}

const setupOf = ({ owners, threshold, fallbackHandler }: SafeOptions): Hex =>
  encodeFunctionData({
    abi: safeAbi,
    functionName: 'setup',
    args: [owners, BigInt(threshold), zeroAddress, '0x', fallbackHandler, zeroAddress, 0n, zeroAddress],
  })

/** Where the factory puts a Safe: its CREATE2 salt is of the initializer and the salt nonce. */
export function addressOfSafe(options: SafeOptions): Address {
  const { safeProxyFactory, safeSingleton, saltNonce } = options
  return getContractAddress({
    opcode: 'CREATE2',
    from: safeProxyFactory,
    salt: keccak256(concat([keccak256(setupOf(options)), numberToHex(saltNonce, { size: 32 })])),
    bytecode: concat([safeArtifact('proxies/SafeProxy.sol/SafeProxy').bytecode, pad(safeSingleton)]),
  })
}
