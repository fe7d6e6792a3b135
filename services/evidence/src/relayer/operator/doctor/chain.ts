import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import type { Hex } from '@nexus/kit/canonical'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { ChainConfig } from '@nexus/runtime/config'
import { bad, type Finding, good } from '@nexus/runtime/finding'
import { decodeFunctionResult, encodeFunctionData, formatEther, toHex } from 'viem'
import type { Probe } from './endpoint.ts'

const wordsOf = (error: unknown) => (error as Error).message

/** Endpoints that answer and serve the right chain; the other checks use the first of them. */
export async function checkChain(
  probes: readonly Probe[],
  { chainId }: Pick<ChainConfig, 'chainId'>,
): Promise<{ findings: Finding[]; working: Probe[] }> {
  const working: Probe[] = []
  const findings = await Promise.all(
    probes.map(async one => {
      try {
        const actual = Number(await one.ask('eth_chainId'))
        if (actual !== chainId)
          return bad(
            'chain',
            `${one.host} serves chain ${actual}, the configuration names ${chainId}`,
            'Correct chain.rpcUrls or chain.chainId.',
          )
        working.push(one)
        return good('chain', `${one.host} serves chain ${actual}`)
      } catch (error) {
        return bad(
          'chain',
          `${one.host} does not answer: ${wordsOf(error)}`,
          'Correct chain.rpcUrls, or use another endpoint.',
        )
      }
    }),
  )
  return { findings, working }
}

const abi = evidenceRegistryAbi
const call = async (endpoint: Probe, to: Hex, data: Hex) =>
  (await endpoint.ask('eth_call', [{ to, data }, 'latest'])) as Hex // what a node returns for a call

/** @returns the version of the committee in force; undefined where there is no registry */
export async function checkRegistry(endpoint: Probe, registry: Hex): Promise<{ finding: Finding; version?: number }> {
  const remedy = 'Set chain.registry to the registry in the manifest of this chain.'
  if ((await endpoint.ask('eth_getCode', [registry, 'latest'])) === '0x')
    return { finding: bad('registry', `there is no contract at ${registry}`, remedy) }
  try {
    const functionName = 'currentConfigVersion'
    const data = await call(endpoint, registry, encodeFunctionData({ abi, functionName }))
    const version = decodeFunctionResult({ abi, functionName, data })
    return { finding: good('registry', `${registry}, committee ${version}`), version }
  } catch {
    return { finding: bad('registry', `the contract at ${registry} is not an evidence registry`, remedy) }
  }
}

/** Whether the committee in force names the operator, or an announced one. @returns its members too, lower case */
export async function checkMembership(
  endpoint: Probe,
  registry: Hex,
  version: number,
  operator: Hex,
): Promise<{ finding: Finding; members: Hex[] }> {
  const committeeOf = async (number: number) => {
    const functionName = 'configuration'
    const data = await call(endpoint, registry, encodeFunctionData({ abi, functionName, args: [number] }))
    const [operators, , activeFrom] = decodeFunctionResult({ abi, functionName, data })
    return { operators: operators.map(one => one.toLowerCase() as Hex), activeFrom }
  }
  const members = version === 0 ? [] : (await committeeOf(version)).operators
  if (members.includes(operator))
    return { finding: good('committee', `committee ${version} names ${operator}`), members }
  const next = await committeeOf(version + 1).catch(() => undefined) // reverts where none is announced
  if (next?.operators.includes(operator))
    return {
      finding: good(
        'committee',
        `committee ${version + 1} names ${operator} from ${formatUtcSeconds(next.activeFrom)}`,
      ),
      members: next.operators,
    }
  const found = version === 0 ? 'the registry has no committee yet' : `committee ${version} does not name ${operator}`
  const remedy = 'Send operator.json to the committee, or check that this is the key it registered.'
  return { finding: bad('committee', found, remedy), members }
}

/** The first anchor of a window by seven operators, as docs/gas.md has it. */
const ANCHOR_GAS = 110_000n
const MIN_TRANSACTIONS = 10n

export const checkBalance = (endpoint: Probe, operator: Hex): Promise<Finding> =>
  checkEther(endpoint, operator, ANCHOR_GAS, 'anchors')

/** Whether an account can pay for some transactions of this much gas. @param what their name, in the plural */
export async function checkEther(endpoint: Probe, account: Hex, gas: bigint, what: string): Promise<Finding> {
  const [balance, price] = (
    await Promise.all([endpoint.ask('eth_getBalance', [account, 'latest']), endpoint.ask('eth_gasPrice')])
  ).map(text => BigInt(text as string)) as [bigint, bigint]
  const count = price === 0n ? MIN_TRANSACTIONS : balance / (price * gas)
  const found = `${account} has ${formatEther(balance)} ether, enough for about ${count} ${what}`
  if (balance > 0n && count >= MIN_TRANSACTIONS) return good('balance', found)
  return bad('balance', found, `Send some ether to ${account}.`)
}

const isAccepted = (endpoint: Probe, address: Hex, head: number, blocks: number) =>
  endpoint
    .ask('eth_getLogs', [{ address, fromBlock: toHex(Math.max(0, head - blocks + 1)), toBlock: toHex(head) }])
    .then(() => undefined, wordsOf)

/** Whether each endpoint gives the events of as many blocks as the relayer asks for at once. */
export async function checkLogRange(endpoint: Probe, registry: Hex, logBlocks: number): Promise<Finding> {
  const head = Number(await endpoint.ask('eth_blockNumber'))
  const refusal = await isAccepted(endpoint, registry, head, logBlocks)
  if (refusal === undefined)
    return good('log range', `${endpoint.host} gives the events of ${logBlocks} blocks at once`)
  const found = `${endpoint.host} refuses to give the events of ${logBlocks} blocks: ${refusal}`
  for (let blocks = logBlocks >> 1; blocks > 0; blocks >>= 1)
    if ((await isAccepted(endpoint, registry, head, blocks)) === undefined)
      return bad('log range', found, `Set chain.logBlocks to ${blocks}, or use another endpoint.`)
  return bad('log range', `${found}; it refuses a single block too`, 'Use another endpoint.')
}
