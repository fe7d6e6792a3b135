import { createPrivateKey, createPublicKey, generateKeyPairSync } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { capsRegistryOf } from '@nexus/chain/generations'
import type { Manifest } from '@nexus/chain/manifest'
import type { Hex } from '@nexus/kit/canonical'
import { readLimited } from '@nexus/kit/read-file'
import { openStore } from '@nexus/runtime/database/sqlite'
import { newFolder } from '@nexus/runtime/files/new-folder'
import { addressIn, type KeystoreFiles } from '@nexus/runtime/keys/keystore'
import { createAccountFiles } from '@nexus/runtime/keys/new-account'
import { toKeyTexts } from '@nexus/runtime/signer/open'
import type { Signer } from '@nexus/runtime/signer/schema'
import { type CoversManifest, coverContractsOf } from '@nexus/runtime/unpaid/config'
import { pqKeyHashOf } from '../../aep/receipt.ts'
import { listOutboxes } from '../../mirror/outbox.ts'
import type { NewNetworkSettings } from '../../network/settings.ts'
import { DEFAULT_MAX_PACKS_PER_DAY } from '../../scope/config.ts'
import { readRelayerConfig } from '../config.ts'
import type { BucketConfig, PublishConfig } from '../publish/config.ts'
import { markFirst } from '../recovery.ts'
import { migrations } from '../state.ts'
import { selfSigned } from './certificate.ts'
import { operatorFiles } from './files.ts'
import { type Registration, readRegistrations } from './registration.ts'

export interface NewOperator {
  /** Must not exist, or be empty. */
  folder: string
  /** Where the other operators reach the relayer. */
  url: string
  listen: { host: string; port: number }
  rpcUrls: readonly string[]
  /** Where it learns of new contracts and operators. */
  network?: NewNetworkSettings | undefined
  manifest: Pick<
    Manifest,
    'chainId' | 'registry' | 'earlier' | 'registries' | 'deployedAtBlock' | 'disputeBond' | 'mirrors'
  > &
    CoversManifest
  /** To attest; left out, every feed that can be recomputed here. */
  feeds?: readonly Hex[] | undefined
  /** Own copies of datasets, by name, as the configuration has them; left out, data come from where the catalogue says. */
  sources?: Readonly<Record<string, object>> | undefined
  /** Left out: a new key. */
  signer?: Signer | undefined
  /** Folder of the same operator on another chain, whose keys it takes. */
  keysOf?: string | undefined
  /** Where strangers read this operator's packs. */
  publicUrl?: string | undefined
  /** Where the relayer copies them for that. */
  publish?: PublishConfig | undefined
  /** The bucket for its own packs. Left out, they stay in its folder. */
  packsS3?: BucketConfig | undefined
}

/**
 * Makes the keys, the configuration and the empty database of a new operator: all of it, or nothing.
 * @throws NexusError `folder-not-empty`: no key is ever overwritten
 */
export async function createOperator(options: NewOperator): Promise<Registration> {
  const [, registration] = await newFolder(options.folder, temporary => fill(temporary, options))
  return registration
}

async function fill(folder: string, options: NewOperator): Promise<Registration> {
  const write = (name: string, text: string, mode = 0o600) =>
    writeFileSync(path.join(folder, name), text, { mode, flag: 'wx' })
  const writeJson = (name: string, document: unknown) => write(name, `${JSON.stringify(document, null, 2)}\n`, 0o640)

  const elsewhere = options.keysOf ? knownOperator(options.keysOf) : undefined
  const known = elsewhere?.operator
  const { address: operator, files } = await (known ? copyKey(known) : createAccountFiles(options.signer))
  for (const [name, text] of Object.entries(files)) write(name, text)

  const pqKey = known
    ? createPrivateKey(readLimited(known.pqKeyFile).toString())
    : generateKeyPairSync('ml-dsa-65').privateKey
  write(operatorFiles.pqKey, pqKey.export({ type: 'pkcs8', format: 'pem' }).toString())
  const { pub = '' } = createPublicKey(pqKey).export({ format: 'jwk' }) as { pub?: string }
  const pqPublicKey = Buffer.from(pub, 'base64url')

  const isSecure = options.url.startsWith('https:')
  // operators trust a certificate at any address
  const own = isSecure ? (elsewhere?.own ?? selfSigned(new URL(options.url).hostname, operator, new Date())) : undefined
  if (own) {
    write(operatorFiles.certificate, own.certificate, 0o644)
    write(operatorFiles.certificateKey, own.key)
    write(operatorFiles.authorities, own.certificate, 0o644)
  }
  const database = openStore(path.join(folder, operatorFiles.database), migrations)
  markFirst(database)
  database.close()
  writeJson(operatorFiles.config, {
    ...configurationOf(options, isSecure),
    packs: options.packsS3 && { s3: options.packsS3 },
    publish: options.publish,
    network: options.network,
    ...(elsewhere ? { ownRelayers: [elsewhere.url] } : {}),
  })
  const registration: Registration = {
    version: 1,
    operator: operator.toLowerCase() as Hex, // still hex
    pqPublicKey: pqPublicKey.toString('base64'),
    pqPublicKeyHash: pqKeyHashOf(pqPublicKey),
    url: options.url,
    certificate: own?.certificate ?? null,
    ...(options.publicUrl === undefined ? {} : { publicUrl: options.publicUrl }),
  }
  writeJson(operatorFiles.registration, registration)
  return registration
}

/** The same operator on another chain. */
function knownOperator(folder: string) {
  const { operator, tls } = readRelayerConfig(path.join(folder, operatorFiles.config))
  const [registration] = readRegistrations([path.join(folder, operatorFiles.registration)])
  const read = (file: string) => readLimited(file).toString()
  return {
    operator,
    url: registration?.url ?? '',
    own: tls && { certificate: read(tls.certFile), key: read(tls.keyFile) },
  }
}

async function copyKey(known: KeystoreFiles) {
  const { keystore, passphrase } = toKeyTexts(known)
  const files = { [operatorFiles.keystore]: keystore, [operatorFiles.passphrase]: `${passphrase}\n` }
  return { address: await addressIn(known), files }
}

/** Returns the settings of a relayer that name the contracts of the operators' layer. */
export const describeOracleContracts = (manifest: NewOperator['manifest']) => ({
  chain: coverContractsOf(manifest),
  disputes: manifest.disputeBond ? { contract: manifest.disputeBond } : undefined,
})

const configurationOf = ({ listen, rpcUrls, manifest, feeds, sources }: NewOperator, isSecure: boolean) => ({
  operator: {
    keystoreFile: operatorFiles.keystore,
    passphraseFile: operatorFiles.passphrase,
    pqKeyFile: operatorFiles.pqKey,
  },
  chain: {
    chainId: manifest.chainId,
    rpcUrls,
    registry: manifest.registry,
    capsRegistry: manifest.earlier && capsRegistryOf(manifest),
    components: manifest.registries?.component,
    outboxes: listOutboxes(manifest),
    fromBlock: manifest.deployedAtBlock,
    ...describeOracleContracts(manifest).chain,
  },
  listen,
  tls: isSecure
    ? { certFile: operatorFiles.certificate, keyFile: operatorFiles.certificateKey, caFile: operatorFiles.authorities }
    : undefined,
  peers: [],
  feeds,
  sources,
  scope: { maxPacksPerDay: DEFAULT_MAX_PACKS_PER_DAY },
  storeDir: operatorFiles.packs,
  disputes: describeOracleContracts(manifest).disputes,
  databaseFile: operatorFiles.database,
  expectDatabase: true,
})
