import path from 'node:path'
import { checkChain, checkEther, checkLogRange, checkRegistry } from '@nexus/evidence/relayer/operator/doctor/chain'
import { type Probe, probe } from '@nexus/evidence/relayer/operator/doctor/endpoint'
import { checkClock, checkDisk } from '@nexus/evidence/relayer/operator/doctor/machine'
import type { Alarm } from '@nexus/runtime/alarms'
import { bad, type Finding, good, unknown } from '@nexus/runtime/finding'
import { openKey } from '@nexus/runtime/keystore'
import { httpTransport, jsonOf } from '@nexus/runtime/transport'
import type { KeeperConfig } from './config.ts'
import { openListFiles } from './jobs/list-files.ts'
import type { Skipped } from './tasks/job.ts'

/** Only a yardstick: the keeper's transactions differ in size. */
const TRANSACTION_GAS = 200_000n

interface Ready {
  ready?: boolean
  alarms?: Alarm[]
  skipped?: Skipped[]
}

/** Looks for the usual mistakes of a keeper, and asks it for its alarms. It changes nothing, and the keeper may be running. */
export async function examineKeeper(config: KeeperConfig): Promise<Finding[]> {
  const { chain, account, databaseFile } = config
  const key = await openKey(account).catch((error: Error) => error)
  const probes = chain.rpcUrls.map(url => probe(url, chain.timeoutMs))
  const { findings, working } = await checkChain(probes, chain)
  const [endpoint] = working
  return [
    key instanceof Error
      ? bad('key', key.message, 'Put the key and its passphrase in place; nobody else may read the passphrase.')
      : good('key', `it opens: ${key.account.address}`),
    checkDisk({ databaseFile, storeDir: path.dirname(databaseFile) }),
    checkClock(probes),
    ...findings,
    ...(endpoint
      ? [(await checkRegistry(endpoint, chain.registry)).finding, await checkContracts(endpoint, chain)]
      : []),
    ...(endpoint && !(key instanceof Error)
      ? [await checkEther(endpoint, key.account.address, TRANSACTION_GAS, `transactions of ${TRANSACTION_GAS} gas`)]
      : []),
    ...(await Promise.all(working.map(one => checkLogRange(one, chain.registry, chain.logBlocks)))),
    ...checkLists(config),
    ...(await checkService(config)),
  ]
}

async function checkContracts(endpoint: Probe, chain: KeeperConfig['chain']): Promise<Finding> {
  const { policyBook, termsStore, covers, coverPools, hearings, seasonPools = [], indexRounds = [] } = chain
  const named = {
    policyBook,
    termsStore,
    'covers.book': covers?.book,
    'covers.store': covers?.store,
    coverPools,
    hearings,
    distributions: chain.distributions,
    fiatOrders: chain.fiatOrders,
    fundingRounds: chain.fundingRounds,
    bonds: chain.bonds,
    poolCompensation: chain.poolCompensation,
    disputeBond: chain.disputeBond,
    ...Object.fromEntries(Object.entries(chain.grievance ?? {}).map(([name, at]) => [`grievance.${name}`, at])),
  }
  const lists = [...seasonPools.map(at => ['seasonPools', at]), ...indexRounds.map(at => ['indexRounds', at])] as const
  const contracts = [...Object.entries(named), ...lists].filter(([, at]) => at !== undefined)
  for (const [name, at] of contracts)
    if ((await endpoint.ask('eth_getCode', [at, 'latest'])) === '0x')
      return bad(
        'contracts',
        `there is no contract at chain.${name}, ${at}`,
        'Take the address from the manifest of this chain.',
      )
  return good('contracts', `all ${contracts.length} are there`)
}

/** Whether each list can be read, and whether somebody hears when its officers are needed. */
function checkLists({ listsDir, chain, officers = {}, alerts }: KeeperConfig): Finding[] {
  if (listsDir === undefined) return []
  const files = openListFiles(listsDir)
  files.refresh()
  const told = Object.keys(officers).map(account => account.toLowerCase())
  const problems = files.all().flatMap(({ file, list: { fiat } }) => {
    if (!chain.distributions || (fiat && !chain.fiatOrders))
      return bad(
        'lists',
        `the configuration lacks the contracts for ${file}`,
        'Add chain.distributions and chain.fiatOrders from the manifest.',
      )
    const untold = fiat && !alerts ? [fiat.initiator, fiat.approver].filter(one => !told.includes(one)) : []
    return untold.map(account =>
      unknown(
        'officers',
        `nothing tells ${account} when ${file} needs orders: add it to "officers" in the configuration`,
      ),
    )
  })
  const unreadable = files.alarms().map(({ message }): Finding => ({ check: 'lists', state: 'bad', found: message }))
  const findings = [...unreadable, ...problems]
  return findings.length > 0 ? findings : [good('lists', `${files.all().length} in ${listsDir}`)]
}

/** The keeper's own report, if it runs on this machine. */
async function checkService({ listen: { host, port }, tls }: KeeperConfig): Promise<Finding[]> {
  const url = `${tls ? 'https' : 'http'}://${host === '0.0.0.0' ? '127.0.0.1' : host}:${port}/ready`
  const transport = httpTransport(tls, { acceptsMoved: true })
  try {
    const answer = await transport.request({ method: 'GET', url, timeoutMs: 5_000, mostBytes: 1_000_000 })
    const { ready, alarms = [], skipped = [] } = (jsonOf(answer) ?? {}) as Ready
    // Strangers can cause these, so they do not fail the check.
    const left = skipped.map(({ what, why, command }) => unknown('skipped', `${what}, because ${why}. Run: ${command}`))
    if (alarms.length > 0)
      return [...alarms.map(({ message }): Finding => ({ check: 'keeper', state: 'bad', found: message })), ...left]
    return [
      ready ? good('keeper', 'it runs') : bad('keeper', `it runs and is not ready: see ${url}`, 'Look at its log.'),
      ...left,
    ]
  } catch {
    return [unknown('keeper', `nothing answers at ${url}: it does not run, or not here`)]
  } finally {
    transport.close()
  }
}
