/** The contracts of a network file: those on chain, or the plan for them. */

import { type Asset, amountText, assetAt, parseStoredAmount } from '@nexus/actions/asset'
import { withChainErrors } from '@nexus/actions/reading'
import { type Manifest, readManifest } from '@nexus/chain/manifest'
import { explainMirrorChain } from '@nexus/chain/mirrors'
import { resolveSystems } from '@nexus/chain/system-choice'
import { listSystems } from '@nexus/chain/systems'
import { inputError, NexusError } from '@nexus/kit/errors'
import { isDevelopmentChain } from '@nexus/runtime/chain/profiles'
import { type Address, zeroAddress } from 'viem'
import { type Layer, listLayers } from '../modules/layers.ts'
import { type ContractsPlan, planContracts, unfinished } from '../network/contracts.ts'
import type { DeployedNetwork } from '../network/network.ts'
import type { Finding } from '../network/requirements.ts'
import { readRules } from '../network/rules.ts'
import { testToken } from '../network/test-token.ts'
import { planRailSuccessor, type RailSuccessor } from '../upgrade/rail-factory.ts'
import { listEverAdmins, listRecordedAdmins } from './admins.ts'
import { type Folder, names } from './folder.ts'
import { badNetwork } from './network-file.ts'
import { listDifferences } from './overlay.ts'
import type { NetworkFile } from './schema.ts'
import { listWantedSystems, toParameters } from './systems.ts'
import { tryToken } from './try-token.ts'

export interface Given {
  file: NetworkFile
  fileName: string
  folder: Folder
}

export interface Deployment extends DeployedNetwork {
  /** Undefined once the deployment is complete. */
  contracts: ContractsPlan | undefined
  /** The first admin. The contracts' addresses follow from it. */
  deployer: Address
  asset: Asset
  /** What the trial of the token has left open. */
  tokenWarning?: string | undefined
  bondAssets: bigint
  disputeAssets: bigint
  /** The successor of an earlier release's rail factory, until it has its role. */
  railSuccessor?: RailSuccessor
}

export const listFixed = ({ chain, token, admin, rules }: NetworkFile) => ({
  chain: { id: chain.id },
  token,
  admin,
  rules,
})

/** The test token has no address yet. @throws NexusError `no-such-asset` */
export async function readToken(client: DeployedNetwork['client'], token: NetworkFile['token']): Promise<Asset> {
  if (token === 'test token') return { ...testToken, address: zeroAddress }
  if (await client.getCode({ address: token })) return assetAt({ client }, token)
  throw inputError('no-such-asset', `token: there is no contract at ${token} on chain ${client.chain.id}`)
}

export async function readDeployment(
  deps: {
    client: DeployedNetwork['client']
    maxFee?: number | undefined
    openNetwork(manifestFile: string): Promise<DeployedNetwork>
  },
  given: Given,
  /** Deploys a new network. */
  payer = given.file.admin,
): Promise<Deployment> {
  const { file, fileName, folder } = given
  const { id } = deps.client.chain
  if (id !== file.chain.id)
    throw inputError(
      'wrong-chain',
      `the endpoint serves chain ${id}, but ${fileName} is for chain ${file.chain.id}: check --rpc${folder.has(names.manifest) ? explainMirrorChain(readManifest(folder.at(names.manifest)), id) : ''}`,
    )
  if (isDevelopmentChain(id)) await requireNotRestarted(deps.client, folder)
  const deployed = folder.has(names.manifest) ? await deps.openNetwork(folder.at(names.manifest)) : undefined
  const isBegun = deployed !== undefined || folder.has(unfinished(names.manifest))
  if (isBegun && !deployed) requireBegunSystems(given)
  if (isBegun) requireFixed(given, deployed?.manifest)
  else if (Object.keys(folder.lock.keys).length > 0) throw missingManifest()
  const [recorded] = isBegun ? listRecordedAdmins(folder) : []
  const deployer = recorded ?? (deployed && (await listEverAdmins(deployed))[0]) ?? payer
  const token = await readToken(deps.client, file.token)
  const isTried = !deployed && file.token !== 'test token'
  const tokenWarning = isTried ? await tryToken(deps.client, token, file.admin) : undefined
  const amounts = parseBonds(given, token)
  const complete = ({ client, manifest }: DeployedNetwork, contracts?: ContractsPlan): Deployment => {
    const asset = { ...token, address: manifest.assets[token.symbol] ?? token.address }
    return { ...amounts, client, manifest, contracts, deployer, asset, tokenWarning }
  }
  // A later package has other bytecode, and so other addresses: a recorded deployment is never planned again.
  if (deployed && folder.lock.fixed) return complete(deployed)
  // The addresses of a network that can have grown do not follow from its file.
  if (deployed && (file.systems ?? deployed.manifest.systems)) {
    await requireRulesOnChain(given, complete(deployed))
    return complete(deployed)
  }
  const contracts = await planContracts(deps.client, {
    deployer,
    parameters: toParameters(file),
    manifestFile: folder.at(names.manifest),
    maxFee: deps.maxFee,
  })
  if (deployed) return complete(deployed)
  if (!isBegun && !contracts.isNew) throw missingManifest()
  requireFitChain(contracts.findings)
  return complete({ client: deps.client, manifest: contracts.manifest }, contracts)
}

/** A development chain forgets everything when it stops. For no other chain is anybody told to remove keys. */
async function requireNotRestarted(client: DeployedNetwork['client'], folder: Folder): Promise<void> {
  if (!folder.has(names.manifest)) return
  const { chainId, accessManager } = readManifest(folder.at(names.manifest))
  if (chainId !== client.chain.id || (await withChainErrors(() => client.getCode({ address: accessManager })))) return
  const files = [names.manifest, names.lock, names.node, names.site].filter(name => folder.has(name))
  throw inputError(
    'wrong-chain',
    `this development chain does not have the contracts of ${names.manifest}. If you have restarted it, they are gone: stop the node if one runs, remove ${files.join(', ')} from the network's folder, and apply again. Otherwise, check --rpc`,
    { files },
  )
}

/** @returns the deployment with the second rail factory once that has its role */
export async function withRailSuccessor(deployment: Deployment): Promise<Deployment> {
  const railSuccessor = deployment.contracts ? undefined : await planRailSuccessor(deployment)
  if (!railSuccessor) return deployment
  return railSuccessor.state === 'active'
    ? { ...deployment, manifest: railSuccessor.manifest }
    : { ...deployment, railSuccessor }
}

/** @throws NexusError `unfit-chain` */
export function requireFitChain(findings: readonly Finding[]): void {
  // The plan has a balance check of its own, which counts the services too.
  const problems = findings.filter(({ name, problem }) => problem && name !== 'balance')
  if (problems.length > 0)
    throw inputError('unfit-chain', `this cannot be deployed: ${problems.map(one => one.problem).join('; ')}`, {
      problems,
    })
}

const missingManifest = () =>
  inputError(
    'manifest-missing',
    `this network was deployed before, but ${names.manifest} is missing: use the folder of the first apply, or copy the file from the site's ${names.published}/. A second network needs a new folder and another rules.name`,
  )

function requireBegunSystems({ file, fileName, folder }: Given): void {
  const { systems } = readManifest(folder.at(unfinished(names.manifest)))
  if (`${systems}` !== `${toParameters(file).systems}`)
    throw inputError(
      'cannot-change',
      `${fileName}: the deployment began with other systems (${resolveSystems(systems).join(', ') || 'nvm'}). Put them back and apply; then add more`,
    )
}

/** Stands in for a missing lock file. */
async function requireRulesOnChain({ file, fileName }: Given, deployment: Deployment): Promise<void> {
  const { asset, manifest } = deployment
  const rules = await readRules(deployment)
  const problems = (['operatorBond', 'accuserReward', 'disputeBond'] as const).flatMap(name => {
    const fixed = rules[name] && `${rules[name]} ${asset.symbol}`
    const isOther = fixed && parseStoredAmount(fixed, asset) !== parseStoredAmount(file.rules[name] ?? fixed, asset)
    return isOther ? [`rules.${name} is ${fixed}`] : []
  })
  if (rules.challengeSeconds !== file.rules.challengeWindow)
    problems.push(`rules.challengeWindow is ${rules.challengeSeconds} seconds`)
  const tokens = Object.values(manifest.assets)
  if (!tokens.includes(file.token === 'test token' ? asset.address : file.token)) problems.push(`token is ${tokens[0]}`)
  if (problems.length > 0)
    throw inputError('cannot-change', `${fileName}: on chain, ${problems.join(', and ')}. Write that into the file`)
}

function findFixingLayer(field: string): Layer {
  if (field === 'rules.attestations') return 'rounds'
  return /^(chain|token|rules\.(name|challengeWindow|commons))\b/.test(field) ? 'base' : 'operators'
}

/** Lists the fields that differ from the lock file, among those that a manifest's contracts have fixed. @param manifest default: a whole one */
export function listChanged({ file, folder }: Given, manifest?: Manifest): string[] {
  const { fixed } = folder.lock
  const layers = listLayers(manifest?.systems)
  const differences = fixed ? listDifferences(fixed, listFixed(file)) : []
  return differences.filter(field => field !== 'admin' && layers.has(findFixingLayer(field)))
}

/** Refuses a file that drops a deployed system, or changes a fixed field. @throws NexusError `cannot-change` */
export function requireFixed(given: Given, manifest?: Manifest): void {
  const { file, fileName } = given
  const wanted = listWantedSystems(file)
  const removed = (manifest ? listSystems(manifest) : []).filter(one => one !== 'nvm' && !wanted.includes(one))
  if (removed.length > 0)
    throw inputError(
      'cannot-change',
      `${fileName}: the network has "${removed.join('" and "')}", and cannot lose a system, because its contracts may hold people's money. Put it back into "systems", with its fields. To stop using it, open nothing new there; for a network without it, start in a new folder with another rules.name`,
      { removed },
    )
  const changed = listChanged(given, manifest)
  if (changed.length === 0) return
  throw inputError(
    'cannot-change',
    `${fileName}: the deployment has fixed ${changed.join(', ')}. Put back what ${names.lock} has under "fixed" (times are in seconds there), or start another network in a new folder`,
    { changed },
  )
}

function parseBonds({ file, fileName }: Given, token: Asset) {
  function parse(name: 'operatorBond' | 'accuserReward' | 'disputeBond'): bigint {
    try {
      const text = file.rules[name]
      return text === undefined ? 0n : parseStoredAmount(text, token)
    } catch (error) {
      throw error instanceof NexusError ? badNetwork(fileName, `rules.${name}: ${error.message}`) : error
    }
  }
  const bondAssets = parse('operatorBond')
  if (bondAssets > 0n && parse('accuserReward') > bondAssets / 10n)
    throw badNetwork(
      fileName,
      `rules.accuserReward must be at most a tenth of the bond: ${amountText(bondAssets / 10n, token)}`,
    )
  return { bondAssets, disputeAssets: parse('disputeBond') }
}
