/** What a story is written with. All that it sends after `begin` goes on its tape. */
import type { KeyId, Victim } from '@nexus/governance/powers/keys'
import { DAY } from '@nexus/kit/time'
import {
  createClient,
  custom,
  decodeFunctionResult,
  encodeDeployData,
  getAbiItem,
  getAddress,
  type Hex,
  toFunctionSelector,
} from 'viem'
import { hardhat } from 'viem/chains'
import { passDecision } from '../../services/lib/src/testing.ts'
import { artifacts, type Call, decodeLog, encode, nameError, nameEvent } from './abis.ts'
import { GAS, type Transaction } from './chain.ts'
import { anchor, nextCommittee } from './committee.ts'
import { createRecorder } from './recorder.ts'
import { signCall } from './sign.ts'

export type Stage = ReturnType<typeof openStage>

export interface Party {
  address: Hex
  /** What it can lose as, in the words of the table of powers. */
  is: Victim[]
  keys: KeyId[]
  /** It gains by a wrong in the story, so it may end with less. */
  isUndeserving?: boolean
}

export interface Step extends Transaction {
  time: number
}

export type Service = (run: { events: (name: string) => object[] }) => Call[] | Promise<Call[]>

export interface Tape {
  setUp: Step[]
  steps: Step[]
  /** Calls that would succeed before the step with the index `gap`, and that the story does not send. */
  options: (Step & { gap: number })[]
  services: { from: Hex; list: Service }[]
  parties: Record<string, Party>
  /** Outcomes other than balances and executions. */
  promises: { name: string; is: Victim[]; holds: () => Promise<boolean> }[]
  /** By the ID of a vote: whether what it was to do has come about in another way. */
  aims: Map<string, () => Promise<boolean>>
  /** Goes back to the state before the first step. */
  rewind: () => Promise<void>
}

/** Lists the values of all events of a name. */
export const listEvents = (logs, name: string) =>
  logs.filter(log => nameEvent(log) === name).map(log => decodeLog(log).args)

export function openStage(network) {
  const { chain, manifest, seats, operators } = network
  const keeper = network.keeper.address
  const free = [...network.free]
  const parties: Record<string, Party> = {
    stranger: { address: network.stranger.address, is: [], keys: [] },
    publisher: { address: network.publisher.address, is: [], keys: ['publisher'] },
    seat: { address: seats[1].address, is: [], keys: ['seat', 'owner'] },
    lastSeat: { address: seats[5].address, is: [], keys: ['seat', 'owner'] },
  }
  for (const [n, { address }] of operators.entries())
    parties[`operator${n + 1}`] = { address, is: ['operator'], keys: ['operator', 'bondPayer'] }
  const tape: Tape = { setUp: [], steps: [], options: [], services: [], parties, promises: [], aims: new Map() }
  const recorder = createRecorder(chain, step => (tape.rewind ? tape.steps : tape.setUp).push(step))
  const transport = custom(recorder, { retryCount: 0 })
  const client = createClient({ account: keeper, chain: hardhat, transport, pollingInterval: 20, cacheTime: 0 })

  async function requireSuccess(label: string, transaction: Transaction) {
    await recorder.request({ method: 'eth_estimateGas', params: [{ ...transaction, gas: GAS }] }).catch(cause => {
      throw new Error(`${label} reverts with ${nameError(cause.data?.data ?? cause.data ?? '0x')}`, { cause })
    })
  }

  async function send(label: string, transaction: Transaction) {
    await chain.ask('hardhat_impersonateAccount', transaction.from)
    await requireSuccess(label, transaction)
    const hash = await recorder.request({ method: 'eth_sendTransaction', params: [transaction] })
    return chain.ask('eth_getTransactionReceipt', hash)
  }

  function at(name: string, address: Hex) {
    const call = (functionName: string, ...args): Call => ({ to: address, data: encode(name, functionName, ...args) })
    return {
      address,
      call,
      async write(from: Hex, functionName: string, ...args) {
        const { logs } = await send(`${name}.${functionName}`, { from, ...call(functionName, ...args) })
        return logs.map(decodeLog).filter(Boolean)
      },
      /** Notes a call that `from` could make now. The story goes on without it, and the search tries it. */
      async may(from: Hex, functionName: string, ...args) {
        const option = { from: from.toLowerCase(), to: address.toLowerCase(), data: call(functionName, ...args).data }
        await requireSuccess(`${name}.${functionName}`, option)
        tape.options.push({ ...option, time: chain.now() + 1, gap: tape.steps.length })
      },
      /** Returns the arguments of a call by `from`, with the signatures of these accounts in the places of those given. */
      async sign(signers: Hex[], from: Hex, functionName: string, ...args) {
        const item = getAbiItem({ abi: artifacts[name].abi, name: functionName })
        const target = { to: address, selector: toFunctionSelector(item), inputs: item.inputs }
        return (await signCall(chain, from, signers.map(stage.signerOf), target, args)).args
      },
      async read(functionName: string, ...args) {
        const data = await chain.ask('eth_call', call(functionName, ...args), 'latest')
        return decodeFunctionResult({ abi: artifacts[name].abi, functionName, args, data })
      },
      events: (eventName: string) =>
        listEvents(
          chain.logs().filter(log => log.address === address.toLowerCase()),
          eventName,
        ),
    }
  }

  const goTo = (time: number | bigint | string) =>
    chain.moveTo(typeof time === 'string' ? Date.parse(time) / 1000 : Number(time))

  const stage = {
    chain,
    client,
    manifest,
    tape,
    parties,
    keeper,
    stranger: network.stranger.address,
    seats: seats.map(({ address }) => address),
    operators: operators.map(({ address }) => address),
    /** An offer that pays in full in the summer of 2015, and the component of its model. */
    drought: network.drought,
    model: network.model,
    token: at('TestStablecoin', manifest.assets.nxUSD),
    pools: at('CoverPools', manifest.contracts.CoverPools),
    registry: at('WindowRegistry', manifest.registry),
    bonds: at('EvidenceBonds', manifest.operatorBonds),
    components: at('ComponentRegistry', manifest.registries.component),
    nvm: at('NexusValidationModule', manifest.governance.nvm),
    at,
    now: chain.now,
    goTo,
    wait: (days: number) => goTo(chain.now() + Math.round(days * DAY)),
    signerOf: (account: Hex) => network.signers.find(({ address }) => address === getAddress(account)),
    anchor: reading => anchor(stage, reading),
    nextCommittee: (payer?: Hex) => nextCommittee(stage, payer),
    // The nonce would otherwise be random.
    decide: (...calls: Call[]) => passDecision(client, { manifest, calls, nonce: BigInt(chain.now()) }),

    /** Adds a party that has a key and a million nxUSD. */
    cast(name: string, { is = [], keys = [] }: Partial<Party> = {}): Hex {
      parties[name] = { address: free.shift().address, is, keys }
      return parties[name].address
    },
    /** Compares the balance of a contract too. */
    watch(name: string, address: Hex, is: Victim[]) {
      parties[name] = { address, is, keys: [] }
    },
    promise(name: string, is: Victim[], holds: () => Promise<boolean>) {
      tape.promises.push({ name, is, holds })
    },
    /** Adds what a service or an owner sends whenever it goes through. */
    serve(calls: Call | Service, from: Hex = keeper) {
      tape.services.push({ from, list: typeof calls === 'function' ? calls : () => [calls] })
    },
    async deploy(name: string, ...args) {
      const data = encodeDeployData({ ...artifacts[name], args })
      return at(name, getAddress((await send(`the creation of ${name}`, { from: keeper, data })).contractAddress))
    },
    /** Counts a vote as done if its aim has come about in another way, as when a member that it removes has resigned. */
    aim(voteId: bigint | Hex, isReached: () => Promise<boolean>) {
      tape.aims.set(`${voteId}`, isReached)
    },
    /** Ends the set-up. From here on the extra party acts. */
    async begin() {
      tape.rewind = await chain.mark()
    },
  }
  return stage
}
