/** The checks that all services have in common. A role says what its service needs, and adds its own checks to the result. */

import { existsSync, statSync } from 'node:fs'
import path from 'node:path'
import type { Hex } from '@nexus/kit/canonical'
import { isFinalAtOnce } from '../chain/finalized.ts'
import type { Listens } from '../http/listen-address.ts'
import { type KeystoreFiles, openKey } from '../keys/keystore.ts'
import type { ChainConfig } from '../service/config.ts'
import { checkChain, checkContracts, checkFinality, checkFunds, checkLogRange, checkRegistry } from './chain.ts'
import { type Probe, probe } from './endpoint.ts'
import { bad, type Finding } from './finding.ts'
import { TRANSACTION } from './gas.ts'
import { checkHeads } from './heads.ts'
import { checkClock, checkFreeSpace } from './machine.ts'
import { checkService, type Report, type ServiceCheck } from './service.ts'
import { createSharedChecks, type SharedChecks } from './shared.ts'
import { checkSignature } from './signer.ts'

export interface ChainNeeds {
  chain: ChainConfig & { registry?: Hex }
  /** Addresses that must have code, by their setting in `chain`. */
  contracts?: Record<string, Hex | undefined>
}

export interface Needs {
  /** Where it writes. */
  folders: readonly string[]
  minFreeBytes?: number
  /** The first is the one on which `account` pays. */
  chains?: readonly ChainNeeds[]
  account?: KeystoreFiles
  listens: Listens
  service?: ServiceCheck
}

interface OnChain {
  findings: Finding[]
  /** One that works. */
  endpoint?: Probe | undefined
  /** The version of the committee in force. */
  committee?: number | undefined
}

export interface Examined extends OnChain {
  report?: Report | undefined
}

/** A check whose request fails has not passed, and hides no other. */
export const attempt = (check: string, work: () => Promise<Finding>): Promise<Finding> =>
  work().catch(error =>
    bad(check, `it cannot be checked: ${(error as Error).message}`, 'Try again, or use another endpoint.'),
  )

/** It changes nothing, and the service may be running. */
export async function examineCommon(needs: Needs, shared: SharedChecks = createSharedChecks()): Promise<Examined> {
  const { folders, minFreeBytes, chains = [], account, listens, service } = needs
  const disks = new Set(folders.filter(folder => existsSync(folder)).map(folder => statSync(folder).dev))
  const disk = shared.once(['disk', [...disks].sort(), minFreeBytes], () => checkFreeSpace(folders, minFreeBytes))
  const key = account && (await checkKey(account))
  const onChains = await Promise.all(chains.map(one => examineChain(one, shared)))
  const { endpoint, committee } = onChains[0] ?? {}
  const [address, chainId] = [key?.address, chains[0]?.chain.chainId]
  const balance =
    endpoint && address && (await attempt('balance', () => checkFunds(endpoint, address, TRANSACTION, chainId)))
  const { findings: own, report } = await checkService(listens, service)
  const findings = [key?.finding, disk, ...onChains.flatMap(one => one.findings), balance, ...own]
  return { findings: findings.filter(one => one !== undefined), endpoint, committee, report }
}

interface PayingConfig extends Listens {
  chain: ChainNeeds['chain']
  account: KeystoreFiles
  databaseFile: string
}

/** What a service needs that has an account and a database of its own. */
export const payingNeeds = (config: PayingConfig, contracts: Record<string, Hex | undefined>): Needs => ({
  folders: [path.dirname(config.databaseFile)],
  chains: [{ chain: config.chain, contracts }],
  account: config.account,
  listens: config,
})

async function checkKey(files: KeystoreFiles): Promise<{ finding: Finding; address?: Hex }> {
  try {
    const { account } = await openKey(files)
    return { finding: await checkSignature(account), address: account.address }
  } catch (error) {
    const remedy = 'Put the key and its passphrase in place; only its owner and group may read the passphrase.'
    return { finding: bad('key', (error as Error).message, remedy) }
  }
}

async function examineChain({ chain, contracts }: ChainNeeds, { once }: SharedChecks): Promise<OnChain> {
  const { chainId, rpcUrls, rpcHeadersFile, timeoutMs, registry, logBlocks, finalityDepth } = chain
  const endpoints = await Promise.all(
    rpcUrls.map(url =>
      once(['chain', chainId, url, rpcHeadersFile], async () => {
        const one = probe(url, timeoutMs, rpcHeadersFile)
        const { findings, working } = await checkChain([one], chain)
        return { url, probe: one, findings, isWorking: working.length > 0 }
      }),
    ),
  )
  const working = endpoints.filter(({ isWorking }) => isWorking)
  const heads = await once(['heads', chainId, rpcUrls, rpcHeadersFile], () =>
    checkHeads(
      working.map(one => one.probe),
      chainId,
    ),
  )
  const ofEach = (check: string, settings: unknown[], work: (endpoint: Probe) => Promise<Finding>) =>
    Promise.all(working.map(one => once([check, one.url, ...settings], () => attempt(check, () => work(one.probe)))))
  const findings = [
    once(['clock', rpcUrls], () => checkClock(endpoints.map(one => one.probe))),
    ...endpoints.flatMap(one => heads.find(({ endpoint }) => endpoint === one.probe)?.fault ?? one.findings),
  ]
  const endpoint = (heads.find(({ head }) => head) ?? heads[0])?.endpoint
  if (!endpoint) return { findings }
  if (!isFinalAtOnce(chainId))
    findings.push(...(await ofEach('finality', [finalityDepth], one => checkFinality(one, chain))))
  if (contracts) findings.push(await attempt('contracts', () => checkContracts(endpoint, contracts)))
  if (!registry) return { findings, endpoint }
  const found = await once(['registry', chainId, registry], async () => {
    let version: number | undefined
    const finding = await attempt('registry', async () => {
      const checked = await checkRegistry(endpoint, registry)
      version = checked.version
      return checked.finding
    })
    return { finding, version }
  })
  const ranges = await ofEach('log range', [registry, logBlocks], one => checkLogRange(one, registry, logBlocks))
  return { findings: [...findings, found.finding, ...ranges], endpoint, committee: found.version }
}
