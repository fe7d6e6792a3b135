/** What a gas payer knows of registers of residents. */
import { residentRegisterAbi } from '@nexus/chain/abi/ResidentRegister'
import { readCompiler } from '@nexus/chain/compiler'
import { ownArtifact } from '@nexus/runtime/chain/create2'
import {
  type Address,
  getAbiItem,
  type Hex,
  hexToBytes,
  isAddressEqual,
  type PublicClient,
  toFunctionSelector,
} from 'viem'
import type { Order } from './order.ts'

const SELECTORS = (['useLetter', 'vote'] as const).map(name =>
  toFunctionSelector(getAbiItem({ abi: residentRegisterAbi, name })),
)

/** These calls succeed only for a resident. */
export const isResidentsCall = (data: Hex): boolean => SELECTORS.some(selector => data.startsWith(selector))

/** Whether an address has the code of this version's ResidentRegister. Anyone can open one. */
export async function hasRegisterCode(client: PublicClient, address: Address): Promise<boolean> {
  const compilation = readCompiler().contracts['ResidentRegister']
  const code = Buffer.from(hexToBytes((await client.getCode({ address })) ?? '0x'))
  if (code.length !== compilation?.runtimeBytes) return false
  const { immutables, runtimeAt } = compilation
  for (const start of immutables.flat()) code.fill(0, start, start + 32)
  return code.equals(hexToBytes(ownArtifact('ResidentRegister').bytecode).subarray(runtimeAt, runtimeAt + code.length))
}

/** @param order it must have been simulated: its success then proves a letter */
export async function concernsResident(
  client: PublicClient,
  registers: readonly Address[],
  order: Order,
  accounts: readonly Address[],
): Promise<boolean> {
  for (const address of registers) {
    if (order.calls.some(({ to, data }) => isAddressEqual(to, address) && isResidentsCall(data))) return true
    const register = { address, abi: residentRegisterAbi } as const
    for (const account of accounts) {
      const id = await client.readContract({ ...register, functionName: 'idOf', args: [account] })
      if (id !== 0 && !(await client.readContract({ ...register, functionName: 'residentOf', args: [id] })).hasLeft)
        return true
    }
  }
  return false
}
