/** Whether each endpoint of a chain answers, has quota left, and has the newest blocks. */

import { durationText } from '@nexus/kit/time'
import { z } from 'zod'
import { maxStillMsOf } from '../chain/chain.ts'
import { chainProfile } from '../chain/profiles.ts'
import { isRecent, MAX_LAG_SECONDS } from '../rpc/endpoint-health.ts'
import { type Clock, systemClock } from '../service/clock.ts'
import type { ChainConfig } from '../service/config.ts'
import { checkChain, describeFailure, endpointFault } from './chain.ts'
import type { Check } from './check.ts'
import { isOnThisMachine, type Probe, probe } from './endpoint.ts'
import { fault } from './fault.ts'
import type { Finding } from './finding.ts'

const quantity = z
  .string()
  .regex(/^0x[0-9a-f]+$/i)
  .transform(Number)
const headSchema = z.object({ number: quantity, timestamp: quantity })
type Head = z.infer<typeof headSchema>

const BEHIND = 'Wait until it has caught up, or replace it. If a block explorer is no further, the chain has halted.'

async function readHead(endpoint: Probe): Promise<Head> {
  const { data } = headSchema.safeParse(await endpoint.ask('eth_getBlockByNumber', ['latest', false]))
  if (!data) throw new Error('it has no latest block')
  return data
}

/** @returns for each endpoint its head, or its fault */
export async function checkHeads(
  probes: readonly Probe[],
  chainId: number,
  nowMs = Date.now(),
): Promise<{ endpoint: Probe; head?: Head; fault?: Finding }[]> {
  const asked = probes.map(endpoint => ({ endpoint, answer: readHead(endpoint) }))
  const heads = await Promise.all(asked.map(({ answer }) => answer.catch(() => [])))
  const [best] = heads.flat().sort((a, b) => b.number - a.number)
  const lagOf = (head: Head) => (best && best.number > head.number + 1 ? best.timestamp - head.timestamp : 0)

  async function findLag(endpoint: Probe, head: Head): Promise<string | undefined> {
    // The endpoint's own clock, so that a wrong one on this machine accuses nobody.
    const thereMs = nowMs + (endpoint.aheadMs() ?? 0)
    if (isRecent(head.timestamp, thereMs)) return undefined
    // It is asked again, because a practice chain can skip months between two answers.
    if (lagOf(head) > MAX_LAG_SECONDS && lagOf(await readHead(endpoint)) > MAX_LAG_SECONDS)
      return `is ${durationText(lagOf(head))} behind another endpoint`
    const ageSeconds = Math.round(thereMs / 1_000 - head.timestamp)
    if (ageSeconds < 0 || !chainProfile(chainId)) return undefined
    // A simulated chain has any date. A real client on this machine says that it is syncing.
    if (isOnThisMachine(`http://${endpoint.host}`) && !(await endpoint.ask('eth_syncing').catch(() => false)))
      return undefined
    return `is ${durationText(ageSeconds)} behind the clock`
  }

  return Promise.all(
    asked.map(async ({ endpoint, answer }) => {
      try {
        const head = await answer
        const lag = await findLag(endpoint, head)
        if (lag === undefined) return { endpoint, head }
        return { endpoint, fault: endpointFault(endpoint, `${lag}, at block ${head.number}`, BEHIND) }
      } catch (error) {
        return { endpoint, fault: describeFailure(endpoint, error) }
      }
    }),
  )
}

/** One request a minute at most, however many endpoints there are. */
const MS_PER_ENDPOINT = 60_000
const MIN_EVERY_MS = 120_000

/** It asks the spare endpoints too, which no service does. */
export function endpointsCheck(
  chain: ChainConfig,
  clock: Pick<Clock, 'nowMs'> = systemClock,
  probes = chain.rpcUrls.map(url => probe(url, chain.timeoutMs, chain.rpcHeadersFile)),
): Check {
  const { chainId } = chain
  /** Those that gave a good head last time. The others are asked for their chain again. */
  let known = new Map<Probe, { block: number; sinceMs: number }>()
  return {
    name: `the endpoints of chain ${chainId}`,
    everyMs: Math.max(MIN_EVERY_MS, MS_PER_ENDPOINT * probes.length),
    confirmations: 5,
    async run() {
      const before = known
      const { findings, working } = await checkChain(
        probes.filter(one => !before.has(one)),
        chain,
      )
      const faults = findings.filter(({ cause }) => cause)
      const results = await checkHeads([...before.keys(), ...working], chainId, clock.nowMs())
      known = new Map()
      for (const { endpoint, head, fault: found } of results) {
        if (found) faults.push(found)
        if (!head) continue
        const last = before.get(endpoint)
        const sinceMs = last?.block === head.number ? last.sinceMs : clock.nowMs()
        known.set(endpoint, { block: head.number, sinceMs })
        if (clock.nowMs() - sinceMs > maxStillMsOf(chain))
          faults.push(endpointFault(endpoint, `stands still at block ${head.number}`, BEHIND))
      }
      if (faults.length < probes.length) return faults
      const cause = { code: 'chain-unreachable', subject: `${chainId}` }
      const found = `no endpoint of chain ${chainId} works: ${faults.map(one => one.found).join('; ')}`
      const all = fault('chain', cause, found, [...new Set(faults.map(({ remedy }) => remedy))].join(' '))
      return probes.length === 1 ? [all] : [all, ...faults]
    },
  }
}
