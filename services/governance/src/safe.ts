import { mined, placed, safeArtifact, type Wiring } from '@nexus/runtime/chain/create2'
import {
  type Address,
  concat,
  encodeFunctionData,
  type Hex,
  type LocalAccount,
  numberToHex,
  size,
  zeroAddress,
} from 'viem'
import type { Call } from './call.ts'
import { multiSendAbi, safeAbi } from './safe-abi.ts'

export { safeAbi }

/** A call in a transaction that a Safe's owners sign. Only the migration of an old Safe is a delegate call. */
export interface SafeCall extends Call {
  isDelegateCall?: true
}

/** Unlike `MultiSendCallOnly`, it makes delegate calls. The NVM's guard does not admit it. */
export const FULL_MULTI_SEND = 'libraries/MultiSend.sol/MultiSend'

export const hasDelegateCall = (calls: readonly SafeCall[]): boolean => calls.some(call => call.isDelegateCall)

/** The contract that runs a batch: the full `MultiSend` only if the batch needs it. @param callOnly the address of `MultiSendCallOnly` */
export const chooseMultiSend = (calls: readonly SafeCall[], callOnly: Address): Address =>
  hasDelegateCall(calls) ? placed(safeArtifact(FULL_MULTI_SEND)).address : callOnly

/** `uint8 operation | address to | uint256 value | uint256 length | data`, one after the other. */
export const batchOf = (calls: readonly SafeCall[]): Hex =>
  encodeFunctionData({
    abi: multiSendAbi,
    functionName: 'multiSend',
    args: [
      concat(
        calls.flatMap(({ to, value, data, isDelegateCall }) => [
          isDelegateCall ? '0x01' : '0x00',
          to,
          numberToHex(value, { size: 32 }),
          numberToHex(size(data), { size: 32 }),
          data,
        ]),
      ),
    ],
  })

/** A batch as a transaction of a Safe, without refund. */
const toTransaction = (multiSend: Address, calls: readonly Call[]) =>
  [multiSend, 0n, batchOf(calls), 1, 0n, 0n, 0n, zeroAddress, zeroAddress] as const

export const encodeExecution = (multiSend: Address, calls: readonly Call[], signatures: Hex): Hex =>
  encodeFunctionData({
    abi: safeAbi,
    functionName: 'execTransaction',
    args: [...toTransaction(multiSend, calls), signatures],
  })

const byAddress = (a: LocalAccount, b: LocalAccount) => (BigInt(a.address) < BigInt(b.address) ? -1 : 1)

/** Executes a batch that owners sign here, as one transaction of the Safe. */
export async function executeSigned(
  wiring: Wiring,
  {
    safe,
    multiSend,
    owners,
    calls,
  }: { safe: Address; multiSend: Address; owners: readonly LocalAccount[]; calls: readonly Call[] },
): Promise<void> {
  const read = { address: safe, abi: safeAbi } as const
  const nonce = await wiring.client.readContract({ ...read, functionName: 'nonce' })
  const hash = await wiring.client.readContract({
    ...read,
    functionName: 'getTransactionHash',
    args: [...toTransaction(multiSend, calls), nonce],
  })
  // a Safe takes signatures in the order of their signers' addresses
  const signatures = await Promise.all(
    [...owners].sort(byAddress).map(owner => {
      if (!owner.sign) throw new Error(`${owner.address} cannot sign a hash`)
      return owner.sign({ hash })
    }),
  )
  const data = encodeExecution(multiSend, calls, concat(signatures))
  await mined(wiring, 'install module and guards', { to: safe, data })
}
