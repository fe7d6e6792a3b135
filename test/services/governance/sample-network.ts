/** A network on which every contract exists, and every view and event has a sample value. So each function can be described without its history. */
import { abis } from '@nexus/chain/abis'
import { placed } from '@nexus/chain/contracts'
import type { Manifest } from '@nexus/chain/manifest'
import type { GovernedNetwork } from '@nexus/governance/contracts'
import {
  type Abi,
  type AbiParameter,
  type Address,
  createPublicClient,
  custom,
  decodeAbiParameters,
  encodeAbiParameters,
  getAddress,
  type Hex,
  toEventSelector,
  toFunctionSelector,
  toHex,
} from 'viem'

let count = 0x1000
const next = (): Address => getAddress(toHex(++count, { size: 20 }))
const newRail = () => ({ governor: next(), timelock: next(), membership: next(), treasury: next() })
export const [rail, otherRail, round, register] = [newRail(), newRail(), next(), next()] as const
export const STRANGERS_TEXT = 'Vote yes!'

const places = {
  chainId: 1,
  deployedAtBlock: 0,
  assets: { nxUSD: next() },
  pools: { plain: next(), seasons: next() },
  seasonPools: { seasons: { juniorShares: next(), idleCapital: next() } },
  governance: { safe: next(), multiSend: next() },
}
for (const [, place] of placed) {
  const [first = '', second] = place.split('.')
  Reflect.set(places, first, second ? { ...Reflect.get(places, first), [second]: next() } : next())
}
export const manifest = places as unknown as Manifest // the loop has added the rest

const BY_NAME: Record<string, unknown> = {
  'address pools': manifest.contracts?.['CoverPools'],
  'address rounds': manifest.funding?.factory,
  'uint256[] indices': [0n],
  'bytes transactions': `0x00${next().slice(2)}${'00'.repeat(64)}`,
  'bytes32 header': toHex(2n ** 32n + 1n, { size: 32 }),
  ...Object.fromEntries(Object.entries(otherRail).map(([name, address]) => [`address ${name}`, address])),
}

export function sampleOf(parameter: AbiParameter): unknown {
  const { type, name } = parameter
  const [, item, length] = /^(.*)\[(\d*)\]$/.exec(type) ?? []
  if (`${type} ${name}` in BY_NAME) return BY_NAME[`${type} ${name}`]
  if (item) return Array(Number(length || 1)).fill(sampleOf({ ...parameter, type: item }))
  if ('components' in parameter) return parameter.components.map(sampleOf)
  if (type.startsWith('bytes')) return toHex(1, { size: Number(type.slice(5) || 32) })
  return { address: places.assets.nxUSD, bool: true, string: STRANGERS_TEXT }[type] ?? 1n
}

const encodeSamples = (parameters: readonly AbiParameter[]): Hex =>
  encodeAbiParameters(parameters, parameters.map(sampleOf))
const items = Object.values<Abi>(abis).flat()
const events = new Map(items.filter(item => item.type === 'event').map(item => [toEventSelector(item), item]))
const HASH = toHex(1, { size: 32 })

function logsOf({ address, topics }: { address: Address; topics: (Hex | Hex[])[] }) {
  return [topics[0] ?? []].flat().map(topic => {
    const inputs = events.get(topic)?.inputs ?? []
    return {
      address: [address].flat()[0],
      topics: [topic, ...inputs.filter(one => one.indexed).map(one => encodeSamples([one]))],
      data: encodeSamples(inputs.filter(one => !one.indexed)),
      blockNumber: '0x1',
      blockHash: HASH,
      transactionHash: HASH,
      logIndex: '0x0',
    }
  })
}

const code = `0x${abis.RailFactory.filter(item => item.type === 'function')
  .map(item => `63${toFunctionSelector(item).slice(2)}`)
  .join('')}`

const client = createPublicClient({
  transport: custom(
    {
      async request({ method, params }) {
        if (method === 'eth_getLogs') return logsOf(params[0])
        if (method === 'eth_getCode') return code
        return method === 'eth_getBlockByNumber' ? { number: '0x1', hash: HASH, timestamp: '0x1' } : '0x1'
      },
    },
    { retryCount: 0 },
  ),
})

async function readContract({ abi, functionName, args }: { abi: Abi; functionName: string; args?: unknown[] }) {
  if (functionName === 'isRound') return ![register, ...Object.values(otherRail)].some(address => address === args?.[0])
  const { outputs = [] } = abi.filter(item => item.type === 'function').find(({ name }) => name === functionName) ?? {}
  const values = decodeAbiParameters(outputs, encodeSamples(outputs))
  return outputs.length === 1 ? values[0] : values
}

export const network = { manifest, client: { ...client, readContract } } as unknown as GovernedNetwork // each answer has the types of its ABI
