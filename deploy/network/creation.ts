import { inputError } from '@nexus/kit/errors'
import { ownArtifact, SINGLETON_FACTORY } from '@nexus/runtime/chain/create2'
import { isAnswer } from '@nexus/runtime/rpc/failures'
import {
  type Abi,
  type Address,
  BaseError,
  concat,
  decodeAbiParameters,
  encodeAbiParameters,
  getContractAddress,
  type Hex,
  isAddressEqual,
  type PublicClient,
} from 'viem'

type Constructor = Extract<Abi[number], { type: 'constructor' }>

/** The arguments of a constructor. */
export interface ConstructorArguments {
  encoded: Hex
  /** In the order of the constructor's parameters. */
  values: readonly unknown[]
}

interface Transaction {
  from: Address
  to: Address | null
  nonce: number
  input: Hex
}

/**
 * Finds what the constructors of some contracts were given, in the transactions that created them.
 * @param from a block before which none of them was there
 * @returns by address. A contract that another one built from its own code is missing: no transaction has its arguments
 * @throws NexusError `no-old-state`
 */
export async function constructorArguments(
  client: PublicClient,
  contracts: readonly { address: Address; artifact: string }[],
  from: bigint,
): Promise<Map<Address, ConstructorArguments>> {
  const found = new Map<Address, ConstructorArguments>()
  const blocks = new Map<bigint, readonly Transaction[]>()
  const head = await client.getBlockNumber()
  for (const { address, artifact } of contracts) {
    const blockNumber = await firstBlockOf(client, address, from, head)
    const transactions =
      blocks.get(blockNumber) ?? (await client.getBlock({ blockNumber, includeTransactions: true })).transactions
    blocks.set(blockNumber, transactions)
    const { abi, bytecode } = ownArtifact(artifact)
    for (const transaction of transactions) {
      const given = argumentsIn(transaction, { address, abi, bytecode })
      if (given) found.set(address, given)
    }
  }
  return found
}

/** The block that created a contract. Most are soon after the first one, so that steps which double find them faster than halves. */
async function firstBlockOf(client: PublicClient, address: Address, from: bigint, head: bigint): Promise<bigint> {
  const isThere = async (blockNumber: bigint): Promise<boolean> => {
    try {
      return (await client.getCode({ address, blockNumber })) !== undefined
    } catch (cause) {
      if (!isAnswer(cause)) throw cause
      throw inputError(
        'no-old-state',
        `the endpoint does not know the state of block ${blockNumber}, which shows when ${address} was created: use an archive node`,
        { address, block: Number(blockNumber) },
        cause,
      )
    }
  }
  let [before, there] = [from - 1n, head]
  for (let step = 1n; from + step < head; step *= 2n) {
    if (await isThere(from + step)) {
      there = from + step
      break
    }
    before = from + step
  }
  while (there - before > 1n) {
    const middle = (before + there) / 2n
    if (await isThere(middle)) there = middle
    else before = middle
  }
  return there
}

/** The bytes after the creation code in a transaction, if the address proves that it is all of it. */
function argumentsIn(
  { from, to, nonce, input }: Transaction,
  { address, abi, bytecode }: { address: Address; abi: Abi; bytecode: Hex },
): ConstructorArguments | undefined {
  const at = input.indexOf(bytecode.slice(2))
  if (at < 0) return undefined
  const parameters = abi.find((item): item is Constructor => item.type === 'constructor')?.inputs ?? []
  const rest: Hex = `0x${input.slice(at + bytecode.length - 2)}`
  const values = decodedIn(parameters, rest)
  if (!values) return undefined
  const encoded = encodeAbiParameters(parameters, values)
  const salt: Hex = `0x${input.slice(Math.max(at - 64, 2), at)}` // the factory is given it before the code
  const expected = to
    ? getContractAddress({
        opcode: 'CREATE2',
        from: SINGLETON_FACTORY,
        salt,
        bytecode: concat([bytecode, encoded]),
      })
    : getContractAddress({ from, nonce: BigInt(nonce) })
  return isAddressEqual(expected, address) ? { encoded, values } : undefined
}

/** Undefined if these are not the arguments: a contract that builds others has their code inside its own. */
function decodedIn(parameters: Constructor['inputs'], data: Hex): readonly unknown[] | undefined {
  if (parameters.length === 0) return []
  try {
    return decodeAbiParameters(parameters, data)
  } catch (error) {
    if (error instanceof BaseError) return undefined
    throw error
  }
}
