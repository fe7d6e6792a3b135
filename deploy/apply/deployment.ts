/** The contracts of a network file: those on chain, or the plan for them. */

import { type Asset, amountText, assetAt, parseAmount } from '@nexus/actions/asset'
import { inputError, NexusError } from '@nexus/kit/errors'
import { type Address, zeroAddress } from 'viem'
import { type ContractsPlan, planContracts, unfinished } from '../network/contracts.ts'
import type { Network } from '../network/network.ts'
import { testToken } from '../network/test-token.ts'
import { listEverAdmins, listRecordedAdmins } from './admins.ts'
import { type Folder, names } from './folder.ts'
import { badNetwork } from './network-file.ts'
import { listDifferences } from './overlay.ts'
import type { NetworkFile } from './schema.ts'
import { tryToken } from './try-token.ts'

export interface Given {
  file: NetworkFile
  fileName: string
  folder: Folder
}

export interface Deployment extends Network {
  /** Undefined once the deployment is complete. */
  contracts: ContractsPlan | undefined
  /** The first admin. The contracts' addresses follow from it. */
  deployer: Address
  asset: Asset
  /** What the trial of the token has left open. */
  tokenWarning?: string | undefined
  bondAssets: bigint
  disputeAssets: bigint
}

export const listFixed = ({ chain, token, admin, rules }: NetworkFile) => ({
  chain: { id: chain.id },
  token,
  admin,
  rules,
})

/** The test token has no address yet. @throws NexusError `no-such-asset` */
export async function readToken(client: Network['client'], token: NetworkFile['token']): Promise<Asset> {
  if (token === 'test token') return { ...testToken, address: zeroAddress }
  if (await client.getCode({ address: token })) return assetAt({ client }, token)
  throw inputError('no-such-asset', `token: there is no contract at ${token} on chain ${client.chain.id}`)
}

export async function readDeployment(
  deps: { client: Network['client']; maxFee?: number | undefined; openNetwork(manifestFile: string): Promise<Network> },
  given: Given,
  /** Deploys a new network. */
  payer = given.file.admin,
): Promise<Deployment> {
  const { file, fileName, folder } = given
  const { id } = deps.client.chain
  if (id !== file.chain.id)
    throw inputError(
      'wrong-chain',
      `the endpoint serves chain ${id}, but ${fileName} is for chain ${file.chain.id}: check --rpc`,
    )
  const deployed = folder.has(names.manifest) ? await deps.openNetwork(folder.at(names.manifest)) : undefined
  const isBegun = deployed !== undefined || folder.has(unfinished(names.manifest))
  if (isBegun) requireFixed(given)
  else if (Object.keys(folder.lock.keys).length > 0) throw missingManifest()
  const [recorded] = isBegun ? listRecordedAdmins(folder) : []
  const deployer = recorded ?? (deployed && (await listEverAdmins(deployed))[0]) ?? payer
  const token = await readToken(deps.client, file.token)
  const isTried = !deployed && file.token !== 'test token'
  const tokenWarning = isTried ? await tryToken(deps.client, token, file.admin) : undefined
  const amounts = parseBonds(given, token)
  const complete = ({ client, manifest }: Network, contracts?: ContractsPlan): Deployment => {
    const asset = { ...token, address: manifest.assets[token.symbol] ?? token.address }
    return { ...amounts, client, manifest, contracts, deployer, asset, tokenWarning }
  }
  // A later package has other bytecode, and so other addresses: a recorded deployment is never planned again.
  if (deployed && folder.lock.fixed) return complete(deployed)
  const contracts = await planContracts(deps.client, {
    deployer,
    parameters: { ...file.rules, version: 2, preset: 'public', asset: file.token, postedResults: {} },
    manifestFile: folder.at(names.manifest),
    maxFee: deps.maxFee,
  })
  if (deployed) return complete(deployed)
  if (!isBegun && !contracts.isNew) throw missingManifest()
  // The plan has a balance check of its own, which counts the services too.
  const problems = contracts.findings.filter(({ name, problem }) => problem && name !== 'balance')
  if (problems.length > 0)
    throw inputError('unfit-chain', `this cannot be deployed: ${problems.map(one => one.problem).join('; ')}`, {
      problems,
    })
  return complete({ client: deps.client, manifest: contracts.manifest }, contracts)
}

const missingManifest = () =>
  inputError(
    'manifest-missing',
    `this network was deployed before, but ${names.manifest} is missing: use the folder of the first apply, or copy the file from the site's ${names.published}/. A second network needs a new folder and another rules.name`,
  )

function requireFixed({ file, fileName, folder }: Given): void {
  const { fixed } = folder.lock
  const changed = fixed ? listDifferences(fixed, listFixed(file)).filter(name => name !== 'admin') : []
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
      return parseAmount(file.rules[name], token)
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
