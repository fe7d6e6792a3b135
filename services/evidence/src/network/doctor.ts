import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import type { Hex } from '@nexus/kit/canonical'
import { type Chain, connectChain, type Head, headOf, readChain } from '@nexus/runtime/chain/chain'
import { bad, type Finding, good, unknown, warning } from '@nexus/runtime/doctor/finding'
import { readEvents } from '@nexus/runtime/events/read'
import { createBatchReader } from '@nexus/runtime/rpc/batch-reader'
import { errorFields } from '@nexus/runtime/service/log'
import { getAbiItem } from 'viem'
import { readAdopted, readSetting } from './adopted.ts'
import { createAuthority, readAccessManager } from './authority.ts'
import type { Follower, ServiceConfig } from './follower.ts'
import { readPublished } from './published.ts'
import { applyAdopted, planUpdate } from './update.ts'

const CHECK = 'network'
const FOLLOW = 'add "network" to the configuration, so that the service follows such changes (docs/how-to/operate.md).'
const MAX_RANGES = 100
const EVENTS = [
  getAbiItem({ abi: accessManagerAbi, name: 'RoleGranted' }),
  getAbiItem({ abi: accessManagerAbi, name: 'TargetFunctionRoleUpdated' }),
] as const

const notChecked = (error: unknown) => unknown(CHECK, `not checked: ${errorFields(error).error}`)

/** Runs a service's doctor on the configuration that it would run with, and says where that is behind the network. */
export async function examineFollowing<Config extends ServiceConfig>(
  follower: Follower<Config>,
  config: Config,
  examine: (config: Config) => Promise<Finding[]>,
): Promise<Finding[]> {
  const { network } = config
  if (!network) {
    const findings = await examine(config)
    if (!findings.some(({ check, state }) => check === 'registry' && state === 'good')) return findings
    return [...findings, ...(await checkFixed(follower.essential, config).catch(error => [notChecked(error)]))]
  }
  const following = { ...config, network }
  const published = await readPublished(network.source)
  const own = published.failures.map(found => warning(CHECK, found, 'The last good copy serves. Check network.source.'))
  let adopted = readAdopted(following)
  try {
    const planned = await planUpdate(connectChain(config.chain), follower, following, published, adopted)
    adopted = planned.adopted
    own.push(...planned.obstacles.map(({ found, remedy }) => bad(CHECK, found, remedy)))
  } catch (error) {
    own.push(notChecked(error))
  }
  if (own.length === 0) own.push(good(CHECK, `it follows ${network.source}`))
  const findings = await examine(applyAdopted(follower, config, adopted))
  // A running service has the same as alarms.
  return [...findings.filter(({ found }) => !own.some(one => found.startsWith(one.found))), ...own]
}

/** The accounts and contracts that the access manager has named since a block, the newest first. */
async function listNamed(chain: Chain, head: Head, address: Hex, first: number): Promise<Hex[]> {
  const named = new Set<Hex>()
  const [last, size] = [Number(head.number), chain.config.logBlocks]
  for (let from = first; from <= last; from += size) {
    const range = { fromBlock: BigInt(from), toBlock: BigInt(Math.min(last, from + size - 1)) }
    const logs = await readChain(() => readEvents(chain.client, { address, abi: EVENTS, strict: true, ...range }))
    for (const { args } of logs) named.add(('account' in args ? args.account : args.target).toLowerCase() as Hex) // still hex
  }
  return [...named].reverse()
}

/** A configuration that follows no manifest is compared with what the access manager has authorised. */
async function checkFixed(settings: readonly string[], config: ServiceConfig): Promise<Finding[]> {
  const { registry, fromBlock, logBlocks } = config.chain
  const chain = connectChain(config.chain)
  const head = await headOf(chain)
  const reader = createBatchReader(chain, head)
  const manager = await readAccessManager(reader, registry)
  const authority = createAuthority(reader, registry, manager)
  const first = Math.max(fromBlock, Number(head.number) - MAX_RANGES * logBlocks)
  const named = await listNamed(chain, head, manager, first)
  const findings: Finding[] = []
  for (const setting of settings) {
    const match = async (at: Hex) => ((await authority.authorises(setting, at)) ? at : undefined)
    const newest = (await Promise.all(named.map(setting === 'coverPools' ? authority.findPools : match))).find(Boolean)
    const used = readSetting(config.chain, setting)
    if (!newest || newest === used) continue
    const isRevoked = used !== undefined && (await authority.authorises(setting, used)) === false
    const found = `the configuration is stale: chain.${setting} is ${used ?? 'missing'}, and the network has authorised ${newest}`
    findings.push((isRevoked ? bad : warning)(CHECK, found, `Update it, or ${FOLLOW}`))
  }
  if (first > fromBlock)
    findings.push(
      warning(CHECK, `contracts authorised before block ${first} were not checked`, `To be sure, ${FOLLOW}`),
    )
  return findings
}
