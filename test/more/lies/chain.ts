/** A chain in this process. Every transaction is signed with a key, so no account can act for another. */
import { eventsAndErrorsAbi } from '@nexus/governance/contracts'
import { DAY } from '@nexus/kit/time'
import { openSimulated } from '@nexus/runtime/localchain/simulated'
import { revertDataOf } from '@nexus/runtime/rpc/failures'
import {
  type Abi,
  type AbiStateMutability,
  type Address,
  type ContractEventName,
  type ContractFunctionArgs,
  type ContractFunctionName,
  type ContractFunctionReturnType,
  createPublicClient,
  custom,
  decodeErrorResult,
  decodeFunctionResult,
  defineChain,
  encodeFunctionData,
  type Hex,
  keccak256,
  type PrivateKeyAccount,
  stringToHex,
  toHex,
} from 'viem'
import { privateKeyToAccount } from 'viem/accounts'

export const CHAIN_ID = 31_337
/** All that a transaction may have (EIP-7825). */
const GAS = 2n ** 24n

export type Person = PrivateKeyAccount & { name: string }
export const hash = (text: string) => keccak256(stringToHex(text))
export const createPerson = (name: string, key = hash(name)): Person => ({ ...privateKeyToAccount(key), name })

export interface Call {
  to: Address
  data: Hex
  /** Such as `CoverPools.end`. */
  name: string
  args: readonly unknown[]
}

type Read = 'view' | 'pure'
type Write = Exclude<AbiStateMutability, Read>
type Args<A extends Abi, M extends AbiStateMutability, N extends ContractFunctionName<A, M>> = Extract<
  ContractFunctionArgs<A, M, N>,
  readonly unknown[]
>
/** A view returns its answer. Any other function returns a call, which somebody must send. */
export type Contract<A extends Abi> = { address: Address; abi: A } & {
  [N in ContractFunctionName<A, Read>]: (...args: Args<A, Read, N>) => Promise<ContractFunctionReturnType<A, Read, N>>
} & { [N in ContractFunctionName<A, Write>]: (...args: Args<A, Write, N>) => Call }

function nameError(data: Hex): string {
  try {
    const { errorName, args = [] } = decodeErrorResult({ abi: eventsAndErrorsAbi, data })
    return `${errorName}(${args.join(', ')})`
  } catch {
    return `the unknown error ${data}`
  }
}

export type Chain = Awaited<ReturnType<typeof openChain>>

export async function openChain() {
  const { request, close } = await openSimulated({ chainId: CHAIN_ID })
  const client = createPublicClient({
    chain: defineChain({
      id: CHAIN_ID,
      name: 'simulated',
      nativeCurrency: { name: 'Ether', symbol: 'ETH', decimals: 18 },
      rpcUrls: { default: { http: [] } },
    }),
    transport: custom({ request: ({ method, params = [] }) => request(method, ...params) }, { retryCount: 0 }),
    pollingInterval: 1,
    cacheTime: 0,
  })
  /** Of the latest block. The wall clock does not move it. */
  let now = 0
  let keptAt = 0
  let snapshot: unknown
  const journal: string[] = []
  const readTime = async () => {
    now = Number((await client.getBlock()).timestamp)
  }
  const setNextTime = (time: number) => request('evm_setNextBlockTimestamp', time)

  async function findRefusal(from: Person, { to, data }: Call): Promise<string | undefined> {
    await setNextTime(now + 1)
    return request('eth_call', { from: from.address, to, data, gas: toHex(GAS) }, 'pending').then(
      () => undefined,
      error => nameError(revertDataOf(error) ?? '0x'),
    )
  }

  async function send(from: Person, call: Call): Promise<void> {
    const { to, data, name, args } = call
    const nonce = Number(await request('eth_getTransactionCount', from.address, 'latest'))
    const signed = await from.signTransaction({ chainId: CHAIN_ID, nonce, to, data, gas: GAS, gasPrice: 10n ** 10n })
    await setNextTime(++now)
    const id = await request('eth_sendRawTransaction', signed)
    const { status } = (await request('eth_getTransactionReceipt', id)) as { status: Hex } // mined at once
    if (status !== '0x1') throw new Error(`${from.name} cannot call ${name}: ${await findRefusal(from, call)}`)
    const shown = args.map(arg => (typeof arg === 'object' ? '…' : `${arg}`.replace(/^(.{6}).{20,}(.{4})$/, '$1…$2')))
    journal.push(`day ${((now - keptAt) / DAY).toFixed(1)}: ${from.name}: ${name}(${shown.join(', ')})`)
  }

  function bind<const A extends Abi>(contract: string, abi: A, address: Address | undefined): Contract<A> {
    if (!address) throw new Error(`the network has no ${contract}`)
    const functions = abi.flatMap(item => {
      if (item.type !== 'function') return []
      const coding = { abi: [item] as Abi, functionName: item.name }
      const encode = (args: unknown[]) => ({ to: address, data: encodeFunctionData({ ...coding, args }) })
      const read = async (...args: unknown[]) =>
        decodeFunctionResult({ ...coding, data: (await request('eth_call', encode(args), 'latest')) as Hex })
      const write = (...args: unknown[]): Call => ({ ...encode(args), name: `${contract}.${item.name}`, args })
      return [[item.name, ['view', 'pure'].includes(item.stateMutability) ? read : write]]
    })
    return { ...Object.fromEntries(functions), address, abi }
  }

  return {
    client,
    /** The transactions since `restore`. */
    journal,
    bind,
    send,
    findRefusal,
    readTime,
    close,
    now: () => now,
    giveGas: ({ address }: Person) => request('hardhat_setBalance', address, toHex(10n ** 21n)),

    async listEvents<const A extends Abi, N extends ContractEventName<A>>(at: { address: Address; abi: A }, name: N) {
      return client.getContractEvents({
        address: at.address,
        abi: at.abi,
        eventName: name,
        strict: true,
        fromBlock: 0n,
      })
    },

    /** Moves the clock forward, unless it is there already. */
    async goTo(time: number): Promise<void> {
      if (time <= now) return
      now = time
      await request('evm_mine', time)
    },

    async mine(blocks: number, secondsEach = 1): Promise<void> {
      if (now > 0) await setNextTime(now + secondsEach)
      await request('hardhat_mine', toHex(blocks), toHex(secondsEach))
      await readTime()
    },

    /** Does something, and undoes it unless it returns true. */
    async keepIf(act: () => Promise<boolean>): Promise<boolean> {
      const [id, time, lines] = [await request('evm_snapshot'), now, journal.length]
      if (await act()) return true
      await request('evm_revert', id)
      now = time
      journal.length = lines
      return false
    },

    /** Goes back to the state at its first call. */
    async restore(): Promise<void> {
      if (snapshot) await request('evm_revert', snapshot)
      else keptAt = now
      snapshot = await request('evm_snapshot')
      now = keptAt
      journal.length = 0
    },
  }
}
