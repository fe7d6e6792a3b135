/** The classes that a file gives to the Safe's calls of other people's contracts. */
import { actionClassesAbi } from '@nexus/chain/abi/ActionClasses'
import type { Manifest } from '@nexus/chain/manifest'
import { type Call, classNames } from '@nexus/governance/class-table'
import { contractsOf } from '@nexus/governance/contracts'
import { inputError } from '@nexus/kit/errors'
import {
  type Address,
  encodeFunctionData,
  getAddress,
  type Hex,
  isAddress,
  isAddressEqual,
  parseAbiItem,
  toFunctionSelector,
  toFunctionSignature,
  zeroAddress,
} from 'viem'
import { z } from 'zod'
import type { DeployedNetwork } from './network.ts'

/** Without the names of arguments, and with `uint256` for `uint`. Undefined for any other text. */
function normalizeSignature(text: string): string | undefined {
  try {
    const declaration: string = `function ${text.trim().replace(/^function\s+/, '')}`
    const item = parseAbiItem(declaration)
    return item.type === 'function' ? toFunctionSignature(item) : undefined
  } catch {
    return undefined
  }
}

export const everydayCallsSchema = z
  .array(
    z
      .strictObject({
        to: z
          .string()
          .refine(text => text === 'token' || (isAddress(text) && text !== zeroAddress), 'an address, or "token"')
          .describe('A contract, a payee, or "token" for the stablecoin of the network'),
        function: z
          .string()
          .refine(normalizeSignature, 'a signature such as transfer(address,uint256)')
          .optional()
          .describe("Leave it out for payments in the chain's own currency"),
        class: z.enum(['ordinary', 'ratification', 'constitutional']),
      })
      .refine(
        one => one.function !== undefined || one.class !== 'constitutional',
        'a payment of the class "ordinary" or "ratification"',
      ),
  )
  .max(40)
  .optional()
  .describe('Calls of the Safe that need fewer seats than a constitutional decision. A class limits no amount')

export type EverydayCalls = z.infer<typeof everydayCallsSchema>

export interface EverydayCall {
  to: Address
  /** Null for a payment in the chain's own currency. */
  selector: Hex | null
  className: keyof typeof NEEDS
  subject: string
}

/** As in NexusValidationModule. */
const NEEDS = {
  ordinary: '3 seats, with no delay',
  ratification: '4 seats and 2 days',
  constitutional: '5 seats and 7 days',
}

export const isOwnContract = (manifest: Manifest, target: Address): boolean =>
  contractsOf(manifest).some(({ name, address }) => !name.startsWith('Asset') && isAddressEqual(address, target))

/** @throws NexusError `bad-seats` */
export async function resolveEverydayCalls(
  { client, manifest }: DeployedNetwork,
  { safe, everydayCalls = [] }: { safe?: Address | undefined; everydayCalls?: EverydayCalls },
): Promise<EverydayCall[]> {
  const resolved: EverydayCall[] = []
  for (const [n, entry] of everydayCalls.entries()) {
    const refuse = (problem: string) => inputError('bad-seats', `everydayCalls.${n}: ${problem}`, { entry: n })
    const to = getAddress(entry.to === 'token' ? `${Object.values(manifest.assets)[0]}` : entry.to)
    const signature = entry.function && normalizeSignature(entry.function)
    const selector = signature ? toFunctionSelector(signature) : null
    if (to === safe || isOwnContract(manifest, to))
      throw refuse(
        `${to} is the Safe or a contract of the network, whose calls have their own classes: remove this entry`,
      )
    if (signature && entry.to !== 'token' && !(await client.getCode({ address: to })))
      throw refuse(`there is no contract at ${to}: correct the address`)
    if (!signature && Object.values(manifest.assets).some(token => isAddressEqual(token, to)))
      throw refuse('a token needs a "function", such as transfer(address,uint256)')
    const subject = signature ? `${signature} of ${to}` : `a payment of the chain's currency to ${to}`
    if (resolved.some(one => one.to === to && one.selector === selector))
      throw refuse(`${subject} is listed twice: keep one entry`)
    resolved.push({ to, selector, className: entry.class, subject })
  }
  return resolved
}

export function createClassCall(table: Address, { to, selector, className }: EverydayCall): Call {
  const [abi, index] = [actionClassesAbi, classNames.indexOf(className)]
  const data = selector
    ? encodeFunctionData({ abi, functionName: 'setClasses', args: [to, [selector], index] })
    : encodeFunctionData({ abi, functionName: 'setTransferClass', args: [to, index] })
  return { to: table, value: 0n, data }
}

export const describeClasses = (calls: readonly EverydayCall[]): string[] => [
  ...calls.map(({ subject, className }) => `${subject} needs ${NEEDS[className]} (${className})`),
  'classes limit no amounts, and the class of a function limits no recipients: seats that can transfer or approve a token can spend all of it',
  `every call that "everydayCalls" does not list needs ${NEEDS.constitutional}, also a transfer of tokens. A payment of the chain's currency needs ${NEEDS.ratification}. The network's own contracts have their own classes`,
]
