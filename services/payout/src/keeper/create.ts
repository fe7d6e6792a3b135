import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { hasEvidenceBonds } from '@nexus/chain/frozen'
import { listRailFactories } from '@nexus/chain/generations'
import type { Manifest } from '@nexus/chain/manifest'
import { listMirrors } from '@nexus/chain/mirrors'
import type { NewNetworkSettings } from '@nexus/evidence/network/settings'
import { newFolder } from '@nexus/runtime/files/new-folder'
import { createAccountFiles } from '@nexus/runtime/keys/new-account'
import type { Signer } from '@nexus/runtime/signer/schema'
import { coverContractsOf } from '@nexus/runtime/unpaid/config'
import { describeMirrors } from './mirror-settings.ts'

/** Public servers of drand's quicknet, the network that `nexus deploy` gives to draws by time. */
const QUICKNET = '52db9ba70e0cc0f6eaf7803dd07447a1f5477735fd3f661792ba94600c84e971'
const DRAND_URLS = ['api', 'api2', 'api3'].map(host => `https://${host}.drand.sh/${QUICKNET}`)

export interface NewKeeper {
  /** Must not exist, or be empty. */
  folder: string
  rpcUrls: readonly string[]
  /** Where it learns of new contracts and operators. */
  network?: NewNetworkSettings | undefined
  manifest: Manifest
  port: number
  /** Left out: a new key. */
  signer?: Signer | undefined
  /** Relayers that give evidence packs. With them, the keeper also accuses operators whose report contradicts its pack. */
  relayers: readonly string[]
}

/**
 * Makes an account and a configuration for a keeper of everything in a manifest: all of it, or nothing.
 * @throws NexusError `folder-not-empty`
 */
export async function createKeeper(options: NewKeeper): Promise<{ folder: string; address: string; config: string }> {
  const { address, files } = await createAccountFiles(options.signer)
  const [folder] = await newFolder(options.folder, temporary => {
    const write = (name: string, text: string, mode: number) =>
      writeFileSync(path.join(temporary, name), text, { mode, flag: 'wx' })
    for (const [name, text] of Object.entries(files)) write(name, text, 0o600)
    write('keeper.json', `${JSON.stringify(configurationOf(options), null, 2)}\n`, 0o640)
    mkdirSync(path.join(temporary, 'lists'), { mode: 0o700 })
  })
  return { folder, address, config: path.join(folder, 'keeper.json') }
}

/** The settings of the mirrors with the endpoints and stores that the manifest names. */
function describePublicMirrors(manifest: Manifest) {
  const mirrors = Object.entries(describeMirrors(manifest) ?? {}).map(([name, settings]) => {
    const chain = { ...settings.chain, rpcUrls: manifest.mirrors?.[name]?.publicRpc }
    return [name, { ...settings, chain, stores: manifest.publicStores }] as const
  })
  return Object.fromEntries(mirrors)
}

/** The content of keeper.json. */
export function configurationOf({ rpcUrls, manifest, port, relayers, network }: Omit<NewKeeper, 'folder'>) {
  const { chainId, registry, termsStore, deployedAtBlock, contracts, pools, operatorBonds, grievance } = manifest
  const seasonPools = Object.keys(manifest.seasonPools ?? {}).flatMap(name => pools[name] ?? [])
  const [railFactory, ...laterRailFactories] = listRailFactories(manifest.rails)
  return {
    account: { keystoreFile: 'keystore.json', passphraseFile: 'passphrase' },
    chain: {
      ...{ chainId, rpcUrls, registry, termsStore, fromBlock: deployedAtBlock, ...coverContractsOf(manifest) },
      ...{ hearings: contracts?.['EvidenceHearings'], seasonPools },
      distributions: manifest.distributions,
      fiatOrders: manifest.fiatOrders,
      payoutRuns: manifest.payoutRuns,
      grievance: grievance && {
        rail: grievance.rail,
        panels: grievance.panels,
        ledger: grievance.ledger,
        orders: grievance.orders,
        register: grievance.register,
      },
      fundingRounds: manifest.funding?.factory,
      railFactory,
      ...(laterRailFactories.length > 0 && { laterRailFactories }),
      railBook: manifest.rails?.book,
      nvm: manifest.governance?.nvm,
      // The first release has OperatorBonds, which pays no compensation.
      bonds: hasEvidenceBonds(manifest) ? operatorBonds : undefined,
      facilities: contracts?.['Facilities'],
      sharedLimits: contracts?.['SharedLimits'],
      poolCompensation: contracts?.['PoolCompensation'],
      feedFees: manifest.feedFees,
      disputeBond: manifest.disputeBond,
    },
    ...(grievance ? { drandUrls: DRAND_URLS } : {}),
    ...(operatorBonds && relayers.length > 0 ? { accuse: { bonds: operatorBonds, packs: relayers } } : {}),
    ...(listMirrors(manifest).length > 0 && { mirrors: describePublicMirrors(manifest) }),
    ...(network && { network }),
    listen: { port },
    databaseFile: 'keeper.db',
  }
}
