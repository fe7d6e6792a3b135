/** The bridge that apply has set up in a network's folder. Commands and rails' files can leave its address, token and account to this. */
import { existsSync } from 'node:fs'
import path from 'node:path'
import { generationOf, listGenerations } from '@nexus/chain/generations'
import { type Manifest, readManifest } from '@nexus/chain/manifest'
import { inputError } from '@nexus/kit/errors'
import { identifyNetwork } from '@nexus/runtime/files/own-names'
import { listenSchema, readConfig } from '@nexus/runtime/service/config'
import { type Address, getAddress } from 'viem'
import { z } from 'zod'
import { names, openFolder } from './folder.ts'
import { openGenerationFolder } from './generations/folder.ts'

/** Stands for the bridge's account. */
export const BRIDGE_WORD = 'bridge'

const noBridge = (problem: string, advice: string) => inputError('no-bridge', `${problem}: ${advice}`)

/** The folder of each generation, oldest first. */
function openNetworkFolder(root: string, advice: string) {
  const folder = openFolder(root)
  if (!folder.has(names.lock) || !folder.has(names.manifest))
    throw noBridge(`${path.resolve(root)} is not the folder of a network, so it has no bridge`, advice)
  const manifest = readManifest(folder.at(names.manifest))
  return { manifest, folders: listGenerations(manifest).map(one => openGenerationFolder(folder, generationOf(one))) }
}

/**
 * @param generation on an upgraded network, which of its bridges is meant
 * @throws NexusError `no-bridge`
 */
export function findBridgeAccount(used: Manifest | undefined, root: string, generation?: number): Address {
  const advice = "give the bridge's account, which `nexus deploy apply` prints"
  const { manifest, folders } = openNetworkFolder(root, advice)
  if (used && identifyNetwork(used) !== identifyNetwork(manifest))
    throw noBridge(`the bridge in ${path.resolve(root)} serves another network than that of the manifest`, advice)
  const accounts = folders.map(({ lock }) => lock.keys[names.payments])
  if (generation === undefined && accounts.length > 1)
    throw noBridge(
      'the network was upgraded, and each generation has its own bridge',
      `give one of ${accounts.flatMap((one, n) => (one ? `${one} (generation ${n + 1})` : [])).join(', ')}`,
    )
  const account = accounts[(generation ?? 1) - 1]
  if (account) return getAddress(account)
  throw noBridge(`the network in ${path.resolve(root)} has no bridge`, advice)
}

export const describeBridgeAccount = (account: Address): string =>
  `${BRIDGE_WORD} is the account ${account}, whose key your node has`

const salesSchema = z.object({ listen: listenSchema, premiums: z.object({ tokenFile: z.string() }).optional() })

export interface BridgeAccess {
  bridge: string
  tokenFile: string
}

function readAccess(file: string): BridgeAccess[] {
  if (!existsSync(file)) return []
  const { listen, premiums } = readConfig(file, salesSchema)
  if (!premiums) return []
  const host = { '0.0.0.0': '127.0.0.1', '::': '::1' }[listen.host] ?? listen.host
  const bridge = `http://${host.includes(':') ? `[${host}]` : host}:${listen.port}`
  return [{ bridge, tokenFile: path.resolve(path.dirname(file), premiums.tokenFile) }]
}

/**
 * Completes `--bridge` and `--token-file`. Unless the user names both, a token goes only to the bridge whose settings name it.
 * @throws NexusError `no-bridge`
 */
export function findBridgeAccess({ bridge, tokenFile }: Partial<BridgeAccess>, root = '.'): BridgeAccess {
  if (bridge !== undefined && tokenFile !== undefined) return { bridge, tokenFile }
  const advice = 'give both --bridge and --token-file'
  const { folders } = openNetworkFolder(root, advice)
  const all = folders.flatMap(folder => readAccess(folder.at(names.node, names.payments, 'bridge.json')))
  if (all.length === 0) throw noBridge(`the node in ${path.resolve(root)} has no bridge that sells`, advice)
  const [only, second] = all.filter(
    own =>
      (bridge === undefined || URL.parse(bridge)?.href === URL.parse(own.bridge)?.href) &&
      (tokenFile === undefined || path.resolve(tokenFile) === own.tokenFile),
  )
  if (only && !second) return only
  const urls = all.map(own => own.bridge).join(' or ')
  if (second)
    throw noBridge('the network was upgraded, and each generation has its own bridge', `give --bridge ${urls}`)
  throw noBridge(`${bridge ?? tokenFile} does not belong to your node's bridge at ${urls}`, advice)
}
