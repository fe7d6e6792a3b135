import type { Manifest } from '@nexus/chain/manifest'
import { type Asset, assetAt } from '@nexus/cover/onchain/asset'
import { type RoundOnChain, readRound } from '@nexus/funding/chain/round'
import { type RoundsOnChain, type RoundTerms, readTerms, tokensOf } from '@nexus/funding/chain/terms'
import { inputError } from '@nexus/kit/errors'
import type { Address } from 'viem'
import type { RecordCall } from '../shared/act-by-role.ts'
import type { Network } from '../shared/network.ts'
import { parseAddress } from '../shared/suite.ts'

export { personAt } from '@nexus/funding/chain/person'

type Funding = NonNullable<Manifest['funding']>

/** @throws NexusError `no-funding` */
export function fundingOf({ funding }: Manifest): Funding {
  if (funding) return funding
  throw inputError('no-funding', 'funding rounds are not available on this chain: its manifest has no round factory')
}

/** The gate of rounds whose terms name none: `nexus round gate --save` writes it. */
export const defaultGate = ({ contracts }: Manifest): Address | undefined => contracts?.['AttestationGate']

export const roundsOn = ({ client, manifest }: Network): RoundsOnChain => ({
  client,
  factory: fundingOf(manifest).factory,
  fromBlock: BigInt(manifest.deployedAtBlock),
})

/** A round's terms, and its tokens by number. A name for what it is in, where a token gives one. */
export interface RoundTokens {
  address: Address
  terms: RoundTerms
  tokens: readonly Asset[]
}

const describe = (network: Network, address: Address): Promise<Asset> =>
  assetAt(network, address).catch(() => ({ address, symbol: 'units', decimals: 0 }))

export async function tokensAt(network: Network, text: string): Promise<RoundTokens> {
  const address = parseAddress(text)
  const terms = await readTerms(roundsOn(network), address)
  return { address, terms, tokens: await Promise.all(tokensOf(terms).map(token => describe(network, token))) }
}

export type RoundView = RoundTokens & { round: RoundOnChain }

export async function roundAt(network: Network, text: string): Promise<RoundView> {
  const known = await tokensAt(network, text)
  return { ...known, round: await readRound(roundsOn(network), known.address) }
}

export const onRound = (address: Address, functionName: string, args: readonly unknown[] = []): RecordCall => ({
  ...{ contract: 'QuadraticRound', address, function: functionName, args },
})

/** @throws NexusError `bad-project`, `no-such-project` */
export function projectOf({ round }: RoundView, text: string) {
  const projectId = parseProject(text)
  const project = round.projects[projectId]
  if (project) return project
  throw inputError(
    'no-such-project',
    `project ${projectId} does not exist: ${round.projects.length === 0 ? 'the round has no projects yet' : `the round has projects 0 to ${round.projects.length - 1}`}`,
    {
      projectId,
    },
  )
}

/** @throws NexusError `bad-project` */
export function parseProject(text: string): number {
  if (/^\d{1,5}$/.test(text)) return Number(text)
  throw inputError('bad-project', `invalid project "${text}": expected its number, starting at 0`, { text })
}

/** By number or symbol; the asset where nothing is said. @throws NexusError `no-such-token` */
export function tokenNamed({ tokens }: RoundTokens, text = '0'): number {
  const index = /^\d$/.test(text) ? Number(text) : tokens.findIndex(({ symbol }) => symbol === text)
  if (tokens[index]) return index
  throw inputError(
    'no-such-token',
    `the round does not accept "${text}"; use one of: ${tokens.map(({ symbol }) => symbol).join(', ')}`,
    {
      text,
    },
  )
}

/** @throws NexusError for a number that the round has no token of */
export function tokenOf({ tokens }: RoundTokens, index: number): Asset {
  const token = tokens[index]
  if (token) return token
  throw inputError(
    'no-such-token',
    `token ${index} does not exist: the round accepts tokens 0 to ${tokens.length - 1}`,
    { index },
  )
}
