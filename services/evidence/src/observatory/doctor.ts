import path from 'node:path'
import { examineCommon } from '@nexus/runtime/doctor/examine'
import { bad, type Finding, good, unknown } from '@nexus/runtime/doctor/finding'
import type { SharedChecks } from '@nexus/runtime/doctor/shared'
import { localUrl } from '@nexus/runtime/http/listen-address'
import { jsonOf, type Transport } from '@nexus/runtime/http/transport'
import type { ObservatoryConfig } from './config.ts'
import { checkSourceFiles } from './source-check.ts'
import { connectRelayers } from './transport.ts'

const TIMEOUT_MS = 5_000
const SOURCES_TIMEOUT_MS = 30_000

/** Looks for the usual mistakes of an observatory, and asks it for its alarms. It changes nothing, and the observatory may be running. */
export async function examineObservatory(config: ObservatoryConfig, shared?: SharedChecks): Promise<Finding[]> {
  const chains = [config, ...config.alsoOn]
  const folders = [path.dirname(config.databaseFile), config.storeDir]
  const { findings, report } = await examineCommon(
    { folders, chains, listens: config, service: { isStrict: true } },
    shared,
  )
  const transport = connectRelayers(config)
  try {
    return [
      ...findings,
      checkCovers(config),
      ...checkSourceFiles(config.sources),
      ...(report
        ? await askSources(transport, config)
        : [unknown('source', 'only a running observatory asks the publishers')]),
      ...(await Promise.all(chains.flatMap(({ relayers }) => relayers.map(url => checkRelayer(transport, url))))),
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

/** The observatory asks them: it knows the sold covers, and shares the publishers' limits with its node. */
async function askSources(transport: Transport, config: ObservatoryConfig): Promise<Finding[]> {
  const url = `${localUrl(config)}/sources`
  try {
    const answer = await transport.request({ method: 'GET', url, timeoutMs: SOURCES_TIMEOUT_MS, mostBytes: 1_000_000 })
    const body = jsonOf(answer) as { findings?: Finding[] } | undefined // our own service's answer
    return body?.findings ?? [unknown('source', `${url} answers with status ${answer.status}`)]
  } catch (error) {
    return [unknown('source', (error as Error).message)]
  }
}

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
