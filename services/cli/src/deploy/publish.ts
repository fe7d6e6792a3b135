/** `nexus deploy publish`. */
import { constructorArguments } from '@nexus/deploy/network/creation'
import { createEtherscan, ETHERSCAN_URL, type EtherscanDeps } from '@nexus/deploy/publish/etherscan'
import {
  describeHome,
  describeSecondChain,
  listRecordedMirrors,
  nameAddress,
  type Site,
} from '@nexus/deploy/publish/network'
import { publishAll } from '@nexus/deploy/publish/publish'
import { createSourcify, SOURCIFY_URL } from '@nexus/deploy/publish/sourcify'
import { listTargets, type Place, type Target } from '@nexus/deploy/publish/targets'
import type { Progress, Verifier } from '@nexus/deploy/publish/verifier'
import { ExitCode, inputError, NexusError, tryAgainError, verificationError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import { isDevelopmentChain } from '@nexus/runtime/chain/profiles'
import { systemClock } from '@nexus/runtime/service/clock'
import { isAddress, type PublicClient } from 'viem'
import { type NetworkOptions, openNetwork, withChainErrors } from '../shared/network.ts'
import { emit, type Row, rows } from '../shared/output.ts'
import { openMirrorChain } from './mirrors.ts'

interface PublishOptions extends NetworkOptions {
  contracts?: string[]
  verifier: 'sourcify' | 'etherscan'
  verifierUrl?: string
  json?: true
}

interface Result extends Place {
  state: Progress['kind'] | 'left-out'
  cause?: string
}

interface OpenSite extends Site {
  client: PublicClient
  targets: Target[]
}

/** @throws NexusError `usage`, `no-api-key` */
function openVerifier(options: PublishOptions, chainId: number, deps: EtherscanDeps): Verifier {
  const { verifier, verifierUrl } = options
  if (verifierUrl === undefined && isDevelopmentChain(chainId))
    throw inputError('usage', `no public service sees the local chain ${chainId}: name your own with --verifier-url`)
  if (verifierUrl !== undefined && !/^https?:$/.test(URL.parse(verifierUrl)?.protocol ?? ''))
    throw inputError('usage', 'invalid --verifier-url: expected an http:// or https:// URL')
  if (verifier === 'sourcify') return createSourcify(deps.clock, verifierUrl ?? SOURCIFY_URL)
  const apiKey = process.env['ETHERSCAN_API_KEY']?.trim()
  if (!apiKey) throw inputError('no-api-key', 'Etherscan needs a key: set the variable ETHERSCAN_API_KEY')
  return createEtherscan(deps, verifierUrl ?? ETHERSCAN_URL, apiKey)
}

/** Searches a chain once for the arguments of all its contracts, when the first of them are needed. */
function createArgumentsReader(sites: ReadonlyMap<number, OpenSite>): EtherscanDeps['readArguments'] {
  const searches = new Map<OpenSite, Awaited<ReturnType<typeof constructorArguments>>>()
  return async ({ chainId, address }) => {
    const site = sites.get(chainId)
    if (!site) return undefined
    const contracts = site.targets.flatMap(({ address, artifact }) => (artifact ? { address, artifact } : []))
    if (!searches.has(site))
      searches.set(site, await withChainErrors(() => constructorArguments(site.client, contracts, site.starts)))
    return searches.get(site)?.get(address)?.encoded
  }
}

/** A word is an address, a name, or the part of a name before a colon. */
const isNamedBy = ({ name, address }: Place, word: string): boolean =>
  name === word || name.startsWith(`${word}:`) || address.toLowerCase() === word.toLowerCase()

const toResult = ({ name, chainId, address }: Place, state: Result['state'], cause?: string): Result => ({
  name,
  chainId,
  address,
  state,
  ...(cause !== undefined && { cause }),
})

const describeState = ({ state, cause }: Result) => `${state.replace('-', ' ')}${cause ? `: ${cause}` : ''}`

export async function publishSources(options: PublishOptions): Promise<void> {
  const { contracts: words = [] } = options
  const isWanted = (place: Place) => words.length === 0 || words.some(word => isNamedBy(place, word))
  const { client: homeClient, manifest } = await openNetwork(options)
  const sites = new Map<number, OpenSite>()
  const deps = { clock: systemClock, readArguments: createArgumentsReader(sites) }
  const verifier = openVerifier(options, manifest.chainId, deps)

  const others: Result[] = []
  const known: Place[] = []
  async function addSite(client: PublicClient, chainId: number, site: Site): Promise<void> {
    const { targets, leftOut } = await withChainErrors(() => listTargets(client, chainId, site.contracts))
    known.push(...targets, ...leftOut)
    sites.set(chainId, { ...site, client, targets: targets.filter(isWanted) })
    others.push(...leftOut.filter(isWanted).map(one => toResult(one, 'left-out', one.cause)))
  }
  for (const [chainId, mirrors] of Map.groupBy(listRecordedMirrors(manifest), one => one.chainId)) {
    const site = describeSecondChain(mirrors)
    try {
      const endpoints = { chainId, publicRpc: [...new Set(mirrors.flatMap(({ publicRpc }) => publicRpc))] }
      const client = await openMirrorChain(endpoints, options.manifest)
      if (client.chain.id !== chainId)
        throw tryAgainError('wrong-chain', `the mirror's endpoint serves chain ${client.chain.id}`)
      await addSite(client as PublicClient, chainId, site) // it only reads
    } catch (error) {
      if (!(error instanceof NexusError) || error.exitCode !== ExitCode.tryAgain) throw error
      const places = site.contracts.map(({ name, address }) => ({ name, chainId, address }))
      known.push(...places)
      others.push(...places.filter(isWanted).map(one => toResult(one, 'pending', error.message)))
    }
  }
  const client = homeClient as PublicClient // it only reads
  const home = await withChainErrors(() => describeHome(client, manifest, options.manifest))
  const isUnknown = (word: string) => !known.some(place => isNamedBy(place, word))
  for (const address of words.filter(isUnknown))
    if (isAddress(address) && (await withChainErrors(() => client.getCode({ address }))))
      home.contracts.push(nameAddress(address, address))
  await addSite(client, manifest.chainId, home)
  const unknown = words.find(isUnknown)
  if (unknown !== undefined)
    throw inputError(
      'usage',
      `the network has no contract "${unknown}"; give a contract's address, or one of: ${[...new Set(known.map(({ name }) => name))].join(', ')}`,
    )

  const fromProgress = (target: Target, progress: Progress) =>
    toResult(target, progress.kind, 'cause' in progress ? progress.cause : undefined)
  const onFinished = (target: Target, progress: Progress) =>
    process.stderr.write(`${printable(`${target.name}: ${describeState(fromProgress(target, progress))}`)}\n`)
  const targets = [...sites.values()].toReversed().flatMap(site => site.targets)
  const all = await publishAll({ verifier, clock: systemClock, onFinished }, targets)
  report([...[...all].map(([target, progress]) => fromProgress(target, progress)), ...others], options.json === true)
}

/** @throws NexusError `not-published`, `still-pending` */
function report(contracts: readonly Result[], json: boolean): void {
  const toRow = (one: Result): Row => [one.name, `${one.address} ${describeState(one)}`]
  emit(json, { contracts }, () =>
    [...Map.groupBy(contracts, one => one.chainId)]
      .map(([chainId, some]) => rows(`sources on chain ${chainId}`, some.map(toRow)))
      .join('\n'),
  )
  const listNames = (state: Result['state']) => contracts.filter(one => one.state === state).map(({ name }) => name)
  const [refused, pending] = [listNames('refused'), listNames('pending')]
  if (refused.length > 0)
    throw verificationError(
      'not-published',
      `the verifier has refused ${refused.join(', ')}: the list has each cause`,
      {
        refused,
        pending,
      },
    )
  if (pending.length > 0)
    throw tryAgainError('still-pending', `not published yet: ${pending.join(', ')}. Run the command again later`, {
      pending,
    })
}
