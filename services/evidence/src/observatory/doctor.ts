import { accessSync, constants } from 'node:fs'
import type { Alarm } from '@nexus/runtime/alarms'
import { bad, type Finding, good, unknown } from '@nexus/runtime/finding'
import { httpTransport, jsonOf, type Transport } from '@nexus/runtime/transport'
import { checkChain, checkLogRange, checkRegistry } from '../relayer/operator/doctor/chain.ts'
import { probe } from '../relayer/operator/doctor/endpoint.ts'
import { checkClock, checkDisk } from '../relayer/operator/doctor/machine.ts'
import type { ObservatoryConfig } from './config.ts'

const TIMEOUT_MS = 5_000

/** Looks for the usual mistakes of an observatory, and asks it for its alarms. It changes nothing, and the observatory may be running. */
export async function examineObservatory(config: ObservatoryConfig): Promise<Finding[]> {
  const { chain } = config
  const probes = chain.rpcUrls.map(url => probe(url, chain.timeoutMs))
  const { findings, working } = await checkChain(probes, chain)
  const [endpoint] = working
  const transport = httpTransport(config.tls ?? config.clientTls, { acceptsMoved: true })
  try {
    return [
      checkDisk(config),
      checkClock(probes),
      ...findings,
      ...(endpoint ? [(await checkRegistry(endpoint, chain.registry)).finding] : []),
      ...(await Promise.all(working.map(one => checkLogRange(one, chain.registry, chain.logBlocks)))),
      checkCovers(config),
      ...checkFiles(config),
      ...(await Promise.all(config.relayers.map(relayer => checkRelayer(transport, relayer)))),
      ...(await checkService(transport, config)),
    ]
  } finally {
    transport.close()
  }
}

const checkCovers = ({ chain, jobs }: ObservatoryConfig): Finding =>
  chain.coverPools
    ? good('covers', `it measures the sold covers of ${chain.coverPools}`)
    : bad(
        'covers',
        `it measures only its ${jobs.length} hand-written jobs, and no cover that is sold`,
        'Add chain.coverPools and chain.assets from the manifest.',
      )

const checkFiles = ({ sources }: ObservatoryConfig): Finding[] =>
  Object.entries(sources).flatMap(([name, access]) => {
    if (access.kind !== 'pinned') return []
    try {
      accessSync(access.path, constants.R_OK)
      return good('source', `${name}: ${access.path} can be read`)
    } catch (error) {
      return bad('source', `${name}: ${(error as Error).message}`, 'Put the file in place, or correct its path.')
    }
  })

async function checkRelayer(transport: Transport, relayer: string): Promise<Finding> {
  try {
    const url = `${relayer}/health`
    const { status } = await transport.request({ method: 'GET', url, timeoutMs: TIMEOUT_MS, mostBytes: 10_000 })
    if (status === 200) return good('relayer', `${relayer} answers`)
    return bad('relayer', `${relayer} answers with status ${status}`, 'Check the URL: this may not be a relayer.')
  } catch (error) {
    const remedy = 'Ask its operator whether it runs, and whether "nexus operator peers" was given your operator.json.'
    return bad('relayer', (error as Error).message, remedy)
  }
}

/** The observatory's own report, if it runs on this machine. */
async function checkService(transport: Transport, { listen, tls }: ObservatoryConfig): Promise<Finding[]> {
  const url = `${tls ? 'https' : 'http'}://${listen.host === '0.0.0.0' ? '127.0.0.1' : listen.host}:${listen.port}/ready`
  const request = { method: 'GET', url, timeoutMs: TIMEOUT_MS, mostBytes: 1_000_000 } as const
  const answer = await transport.request(request).catch(() => undefined)
  if (!answer) return [unknown('service', `nothing answers at ${url}: it does not run, or not here`)]
  const state = (jsonOf(answer) ?? {}) as { ready?: boolean; alarms?: Alarm[]; problems?: string[] }
  const { ready, alarms = [], problems = [] } = state
  const wrong = [...alarms.map(({ message }) => message), ...problems]
  if (wrong.length > 0) return wrong.map(found => ({ check: 'service', state: 'bad', found }))
  return [
    ready ? good('service', 'it runs') : bad('service', `it runs and is not ready: see ${url}`, 'Look at its log.'),
  ]
}
