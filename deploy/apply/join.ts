/** A partner's node: its own keys, a card for the network file, and services that follow the network's site. */

import { mkdirSync, statSync } from 'node:fs'
import path from 'node:path'
import { type Manifest, manifestSchema, readManifest } from '@nexus/chain/manifest'
import { createObservatory } from '@nexus/evidence/observatory/create'
import { issueCard } from '@nexus/evidence/relayer/operator/card'
import { createOperator, type NewOperator } from '@nexus/evidence/relayer/operator/create'
import { operatorFiles } from '@nexus/evidence/relayer/operator/files'
import { inputError, tryAgainError } from '@nexus/kit/errors'
import { readTemplate } from '@nexus/payments/formats/template'
import { checkMemberAccess } from '@nexus/payments/transfers/connections/capabilities'
import { readConnection } from '@nexus/payments/transfers/connections/connection'
import { isInside, readSettings } from '@nexus/runtime/backup/named-files'
import { isChainOf } from '@nexus/runtime/chain/identity'
import { ignoreInGit } from '@nexus/runtime/files/gitignore'
import { httpTransport, jsonOf } from '@nexus/runtime/http/transport'
import { NODE_FILE, parseConfig } from '@nexus/runtime/service/config'
import { z } from 'zod'
import type { DeployedNetwork } from '../network/network.ts'
import { listConsent, listenFor, listenForSite, portOffsets, siteRole } from './addresses.ts'
import { findEndpointCopies, removeEndpoints } from './endpoints.ts'
import { names, openFolder, toJson } from './folder.ts'
import { placeGeneration } from './generations/partner.ts'
import { isSecret, listNamedFiles } from './named-files.ts'
import { applyOverlay, mergeSettings, readPath, type Settings } from './overlay.ts'
import { describeChain, describeMember, listSignedElsewhere, type Provider, providerSchema } from './payments/member.ts'
import { networkSchema, operatorUrl } from './schema.ts'
import { configName, getCommand } from './service.ts'
import { planSignerUpdate } from './signers.ts'

export interface JoinOptions
  extends Pick<NewOperator, 'url' | 'rpcUrls' | 'sources' | 'publish' | 'packsS3' | 'signer'> {
  siteUrl: string
  organisation: string
  publicUrl: string
  /** The node's folder. */
  dir: string
  /** Of its status page. */
  port: number
  /** Private hosts of other operators that its services may reach. */
  consent: readonly string[]
  /** Also confirms the network's payments, with its own access to the provider. Files have absolute paths. */
  member?: { url: string; connection: string; template?: string | undefined } | undefined
}

const MAX_MANIFEST_BYTES = 1_000_000
const RELAYER = `relayer/${operatorFiles.config}`
const MEMBER = { name: 'member', role: 'payment-member' } as const
const PUBLIC_FOLDER = 'public'
const claimSchema = z.object({ organisation: networkSchema.shape.organisation, url: operatorUrl })

/** Repeating it keeps the keys, and signs a new card if the name or a URL has changed. */
export async function joinNetwork(client: DeployedNetwork['client'], options: JoinOptions) {
  const { siteUrl, publicUrl, rpcUrls, sources, packsS3, signer } = options
  const { organisation, url } = parseConfig(options, claimSchema, 'the options')
  const source = `${siteUrl}/${names.published}`
  const manifest = await fetchManifest(`${source}/${names.manifest}`)
  const isThere =
    client.chain.id === manifest.chainId &&
    (await isChainOf(client, manifest)) &&
    (await client.getCode({ address: manifest.registry }))
  if (!isThere)
    throw inputError(
      'wrong-chain',
      `the endpoint does not have the network of ${siteUrl}, which is on chain ${manifest.chainId}: check --rpc`,
    )

  const provider = await fetchProvider(`${source}/${names.provider}`)
  const root = openFolder(options.dir)
  const { place, suffix, portOffset } = await placeGeneration(root, manifest, options)
  const port = options.port + portOffset
  const member = await planMember({ ...options, port }, manifest, provider)

  const folder = openFolder(root.at(place))
  const read = (name: string): Settings => (folder.has(name) ? readSettings(folder.at(name)) : {})
  const joined = folder.has(names.manifest) ? readManifest(folder.at(names.manifest)) : undefined
  const pins = (one: Manifest) => `${one.chainId} ${one.registry} ${one.accessManager}`
  const isTaken = joined ? pins(joined) !== pins(manifest) : folder.has(NODE_FILE) || folder.has('relayer')
  if (isTaken) throw inputError('folder-not-empty', `${folder.at()} has another node: choose a new folder with --dir`)
  if (folder.has(NODE_FILE) && !folder.has('relayer', operatorFiles.keystore))
    throw inputError(
      'key-missing',
      `the keys in ${folder.at('relayer')} are missing: restore them from your backup, or join anew with another --dir`,
    )

  if (signer && folder.has(RELAYER)) {
    const update = await planSignerUpdate(folder.at('relayer'), signer, 'a new key joins with another --dir')
    await update?.()
  }

  const allowed = z
    .array(z.string())
    .default([])
    .parse(readPath(read(RELAYER), ['network', 'consent']))
  const hosts = [...listConsent([siteUrl]), new URL(url), new URL(publicUrl)].map(({ hostname }) => hostname)
  const network = {
    source,
    accessManager: manifest.accessManager,
    consent: [...new Set([...allowed, ...hosts, ...options.consent])],
  }
  const publish = findPublish(options)
  const listen = listenFor(url)
  mkdirSync(folder.at(PUBLIC_FOLDER), { recursive: true, mode: 0o700 })
  ignoreSecrets(root.at(), options)
  if (!joined) await folder.write(names.manifest, toJson(manifest))
  if (folder.has(RELAYER))
    await folder.write(
      RELAYER,
      toJson({ ...mergeSettings(read(RELAYER), { listen, sources, network }), publish }),
      0o640,
    )
  else
    await createOperator({
      folder: folder.at('relayer'),
      url,
      listen,
      rpcUrls,
      manifest,
      sources,
      publicUrl,
      publish,
      packsS3,
      signer,
      network,
    })
  const signedElsewhere = provider && listSignedElsewhere(manifest, provider.address, read(RELAYER))
  if (signedElsewhere) await folder.write(RELAYER, toJson({ ...read(RELAYER), signedElsewhere }), 0o640)
  if (member) {
    // A bucket replaces a folder, and is not merged with it.
    const present = applyOverlay(read(configName(MEMBER)), [['lists', 'publish']], {})
    const settings = mergeSettings({ databaseFile: 'payments.db' }, present, member)
    await folder.write(configName(MEMBER), toJson(settings), 0o640)
  }
  const card = await issueCard(folder.at(RELAYER), { organisation, url, publicUrl })
  if (!folder.has('observatory'))
    await createObservatory({
      folder: folder.at('observatory'),
      rpcUrls,
      manifest,
      port: port + portOffsets.observatories,
      relayerConfig: folder.at(RELAYER),
      operators: [],
      sources: {},
    })
  const storeListen = options.publish ? undefined : listenForSite(publicUrl, port)
  const roles = {
    site: storeListen && siteRole(`${place}${PUBLIC_FOLDER}`, storeListen),
    relayer: ['relayer', '--config', `${place}${RELAYER}`],
    observatory: ['observatory', '--config', `${place}observatory/observatory.json`],
    member: member && getCommand(MEMBER).with(-1, `${place}${configName(MEMBER)}`),
  }
  // A running relayer must know the feed before its member signs.
  const revision = `${Date.now()}`
  const revisions = { relayer: revision, observatory: revision, member: member && revision }
  const rename = (named: object) => Object.fromEntries(Object.entries(named).map(([name, one]) => [name + suffix, one]))
  const node = mergeSettings(read(root.at(NODE_FILE)), {
    listen: { port: options.port },
    endpoints: { [manifest.chainId]: rpcUrls },
    roles: rename(roles),
    revisions: rename(revisions),
  })
  await root.write(NODE_FILE, toJson(node), 0o600)
  await removeEndpoints(findEndpointCopies(folder.at(), manifest.chainId))
  return {
    operator: card.operator,
    chainId: manifest.chainId,
    registry: manifest.registry,
    accessManager: manifest.accessManager,
    cardFile: folder.at('relayer', operatorFiles.card),
    manifestFile: folder.at(names.manifest),
    storeListen,
    memberListen: member?.listen,
  }
}

/** A partner has no network file, but may keep the folder around its node in Git. */
function ignoreSecrets(node: string, { member, signer, sources, publish, packsS3 }: JoinOptions): void {
  ignoreInGit(node, ['*'])
  const named = listNamedFiles({ payments: member, signer, sources, publish, packsS3 }, path.join(node, 'relayer'))
  const around = path.dirname(node)
  const secrets = named.filter(one => isSecret(one) && isInside(around, one.file))
  // Another owner's folder, such as /srv, is no repository of the partner's.
  if (statSync(around).uid !== statSync(node).uid) return
  ignoreInGit(
    around,
    secrets.map(({ file }) => path.relative(around, file)),
  )
}

const findPublish = ({ publish, publicUrl }: JoinOptions) => publish ?? { publicUrl, folder: `../${PUBLIC_FOLDER}` }

/** The site must not send a member to private hosts that its operator has not chosen. */
function listAllowedStores({ siteUrl, consent }: JoinOptions, { publicStores = [] }: Manifest): string[] {
  const allowed = [new URL(siteUrl).hostname, ...consent]
  return publicStores.filter(url =>
    listConsent([url]).every(({ host, hostname }) => allowed.includes(host) || allowed.includes(hostname)),
  )
}

async function planMember(options: JoinOptions, manifest: Manifest, provider?: Provider) {
  const { member, siteUrl, rpcUrls, port } = options
  if (!member) return undefined
  if (!provider) throw inputError('usage', `${siteUrl} publishes no payments to confirm: leave out --payments`)
  const { url, connection, template = provider.template } = member
  if (!template)
    throw inputError(
      'usage',
      'the network has its own template: get its file from the admin, and add --payments-template',
    )
  readTemplate(template)
  const doubt = await checkMemberAccess(readConnection(connection))
  if (doubt) throw inputError('bad-config', `${connection} cannot confirm payments: ${doubt}`, { file: connection })
  const listen = listenForSite(url, port, portOffsets.members)
  const chain = describeChain(manifest, rpcUrls)
  const lists = {
    publish: findPublish(options),
    stores: listAllowedStores(options, manifest),
    publishers: provider.listKey ? [provider.listKey] : [],
  }
  return describeMember({
    operator: 'relayer',
    chain,
    listen,
    provider: provider.address,
    formerAccounts: manifest.formerProviders,
    template,
    connection,
    lists,
  })
}

/** Undefined for a network without payments. Web servers answer a missing file in many ways. */
async function fetchProvider(url: string): Promise<Provider | undefined> {
  const answer = await download(url)
  if (answer.status >= 429) throw tryAgainError('no-site', `${url} answered ${answer.status}: try again`)
  return providerSchema.safeParse(jsonOf(answer)).data
}

function download(url: string) {
  const transport = httpTransport()
  return transport
    .request({ method: 'GET', url, timeoutMs: 30_000, mostBytes: MAX_MANIFEST_BYTES })
    .catch((cause: Error) => {
      throw tryAgainError('no-site', `${url} does not answer: ${cause.message}`, {}, cause)
    })
    .finally(() => transport.close())
}

async function fetchManifest(url: string): Promise<Manifest> {
  const { status, bytes } = await download(url)
  try {
    return manifestSchema.parse(JSON.parse(new TextDecoder().decode(bytes)))
  } catch (cause) {
    throw inputError(
      'manifest-invalid',
      `${url} is not the manifest of a network (HTTP ${status}): check the address of the site`,
      {},
      cause,
    )
  }
}
