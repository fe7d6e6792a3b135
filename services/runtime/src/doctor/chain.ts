import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import type { Hex } from '@nexus/kit/canonical'
import { decodeFunctionResult, encodeFunctionData, toHex } from 'viem'
import { chainProfile } from '../chain/profiles.ts'
import { isOverQuota } from '../rpc/failures.ts'
import type { ChainConfig } from '../service/config.ts'
import type { Probe } from './endpoint.ts'
import { fault } from './fault.ts'
import { bad, type Finding, good, warning } from './finding.ts'
import { type Cost, judgeBalance, priceTransaction } from './gas.ts'

export type { Cost }

const wordsOf = (error: unknown) => (error as Error).message

export const endpointFault = ({ host }: Probe, words: string, remedy: string): Finding =>
  fault('chain', { code: 'endpoint-failing', subject: host }, `${host} ${words}`, remedy)

export const describeFailure = (endpoint: Probe, error: unknown): Finding =>
  isOverQuota(error) || /^status 4(02|29)/.test(wordsOf(error))
    ? endpointFault(
        endpoint,
        `has no quota left: ${wordsOf(error)}`,
        'Raise the plan at its provider, or use another endpoint.',
      )
    : endpointFault(endpoint, `does not answer: ${wordsOf(error)}`, 'Correct chain.rpcUrls, or use another endpoint.')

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
          return endpointFault(
            one,
            `serves chain ${actual}, the configuration names ${chainId}`,
            'Correct chain.rpcUrls or chain.chainId.',
          )
        working.push(one)
        const name = chainProfile(actual)?.name
        return good('chain', `${one.host} serves chain ${actual}${name ? `, ${name}` : ''}`)
      } catch (error) {
        return describeFailure(one, error)
      }
    }),
  )
  return { findings, working }
}

const abi = evidenceRegistryAbi
export const call = async (endpoint: Probe, to: Hex, data: Hex) =>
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

/** @param contracts by their setting in `chain` */
export async function checkContracts(endpoint: Probe, contracts: Record<string, Hex | undefined>): Promise<Finding> {
  const named = Object.entries(contracts).filter(([, at]) => at !== undefined)
  for (const [name, at] of named)
    if ((await endpoint.ask('eth_getCode', [at, 'latest'])) === '0x')
      return bad(
        'contracts',
        `there is no contract at chain.${name}, ${at}`,
        'Take the address from the manifest of this chain.',
      )
  return good('contracts', `all ${named.length} are there`)
}

/** Whether an account can pay for some transactions, with their L1 fee. */
export async function checkFunds(
  endpoint: Probe,
  account: Hex,
  cost: Cost,
  chainId: number | undefined,
): Promise<Finding> {
  const client = {
    request: ({ method, params }: { method: string; params: unknown[] }) => endpoint.ask(method, params),
  }
  const askWei = async (method: string, params?: unknown[]) => BigInt((await endpoint.ask(method, params)) as string)
  const [balance, gasPrice] = await Promise.all([askWei('eth_getBalance', [account, 'latest']), askWei('eth_gasPrice')])
  const price = await priceTransaction(client, chainId, cost, gasPrice)
  return judgeBalance(account, chainId, { balance, price, what: cost.what })
}

/** Chains with a profile finalize several times an hour. */
const MAX_FINALITY_MINUTES = 120

/** Whether an endpoint says which blocks are final. Without that, all that needs a final block waits. */
export async function checkFinality(
  endpoint: Probe,
  { chainId, finalityDepth }: Pick<ChainConfig, 'chainId' | 'finalityDepth'>,
): Promise<Finding> {
  const profile = chainProfile(chainId)
  if (finalityDepth !== undefined && !profile)
    return good('finality', `a block is final when it is ${finalityDepth} deep, as chain.finalityDepth says`)
  const timeOf = async (tag: string) => {
    const block = (await endpoint.ask('eth_getBlockByNumber', [tag, false])) as { timestamp?: string } | null
    if (!block?.timestamp) throw new Error(`it has no \`${tag}\` block`)
    return Number(block.timestamp)
  }
  const finalAt = await timeOf('finalized').catch(wordsOf)
  if (typeof finalAt === 'string')
    return bad(
      'finality',
      `${endpoint.host} does not say which blocks are final: ${finalAt}`,
      `Use another endpoint.${profile ? '' : ' If the chain has no tag `finalized`, set chain.finalityDepth.'}`,
    )
  const minutes = Math.round(((await timeOf('latest')) - finalAt) / 60)
  const usual = profile ? `; about ${Math.round(profile.finality.usualSeconds / 60)} are usual on ${profile.name}` : ''
  const found = `the last final block of ${endpoint.host} is ${minutes} minutes behind${usual}`
  if (!profile || minutes <= MAX_FINALITY_MINUTES) return good('finality', found)
  return warning('finality', found, 'Compare with a block explorer; if that is further, use another endpoint.')
}

const isAccepted = (endpoint: Probe, address: Hex, head: number, blocks: number) =>
  endpoint
    .ask('eth_getLogs', [{ address, fromBlock: toHex(Math.max(0, head - blocks + 1)), toBlock: toHex(head) }])
    .then(() => undefined, wordsOf)

/** Whether each endpoint gives the events of as many blocks as a service asks for at once. */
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
