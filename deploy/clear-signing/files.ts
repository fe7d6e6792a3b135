import { distributionAbi } from '@nexus/chain/abi/Distribution'
import { distributionFactoryAbi } from '@nexus/chain/abi/DistributionFactory'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { railFactoryAbi } from '@nexus/chain/abi/RailFactory'
import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import { railMembershipAbi } from '@nexus/chain/abi/RailMembership'
import { roundFactoryAbi } from '@nexus/chain/abi/RoundFactory'
import { listRailFactories } from '@nexus/chain/generations'
import type { Manifest } from '@nexus/chain/manifest'
import { coverQuoteTypedData } from '@nexus/cover/legacy/cover/quote'
import { quoteTypedData } from '@nexus/cover/legacy/policy/quote'
import { RUN_DOMAIN, runTypes } from '@nexus/cover/runs/run'
import { giftBallotTypedData } from '@nexus/funding/chain/ballot'
import { contractsOf } from '@nexus/governance/contracts'
import { ballotTypedData, datedBallotTypedData, openTypedData, withdrawalTypedData } from '@nexus/governance/decision'
import { settlementData } from '@nexus/governance/grievance/settlement'
import { type Abi, type AbiFunction, type AbiParameter, type Address, zeroAddress, zeroHash } from 'viem'
import { enums, type Field, fieldsOf } from './fields.ts'
import { intents, messageIntents, unsigned } from './intents.ts'

interface Format {
  intent: string
  fields: readonly Field[]
}

/** An ERC-7730 file, version 2. */
export interface ClearSigning {
  $schema: string
  context: { $id: string; contract?: unknown; eip712?: unknown }
  metadata: { owner: string; contractName: string; enums: typeof enums }
  /** By signature, with the names of all parameters. */
  display: { formats: Record<string, Format> }
}

const SCHEMA = 'https://eips.ethereum.org/assets/eip-7730/erc7730-v2.schema.json'

/** The functions of a contract that people sign. */
export const signedFunctions = (contract: string, abi: Abi): AbiFunction[] =>
  abi.filter(
    (item): item is AbiFunction =>
      item.type === 'function' &&
      item.stateMutability !== 'view' &&
      item.stateMutability !== 'pure' &&
      !unsigned[contract]?.includes(item.name),
  )

/** `bind((bytes32 termsHash, address holder) quote, bytes signature)` */
export const signatureOf = ({ name, inputs }: Pick<AbiFunction, 'name' | 'inputs'>): string =>
  `${name}(${inputs.map(parameterText).join(',')})`

function parameterText(parameter: AbiParameter): string {
  const { name, type } = parameter
  if (!('components' in parameter)) return `${type} ${name}`
  return `(${parameter.components.map(parameterText).join(',')})${type.slice('tuple'.length)} ${name}`
}

type MessageTypes = Readonly<Record<string, readonly { name: string; type: string }[]>>

/** The fields of a message, with those of the structures in it. */
const parametersOf = (types: MessageTypes, primaryType: string): AbiParameter[] =>
  (types[primaryType] ?? []).map(({ name, type }) => {
    const [, structure = '', list = ''] = /^(\w+)(.*)$/.exec(type) ?? []
    return types[structure]
      ? { name, type: `tuple${list}`, components: parametersOf(types, structure) }
      : { name, type }
  })

/** As `encodeType` of EIP-712 has it: the structures in a message follow it. */
function encodedType(types: MessageTypes, primaryType: string): string {
  const inner = new Set(
    (types[primaryType] ?? []).map(({ type }) => type.replace(/\W.*$/, '')).filter(type => types[type]),
  )
  return [primaryType, ...[...inner].sort()].map(name => signatureOf({ name, inputs: types[name] ?? [] })).join('')
}

/** Those that the formats name. */
function enumsIn(formats: Record<string, Format>, known: typeof enums): typeof enums {
  const text = JSON.stringify(formats)
  return Object.fromEntries(Object.entries(known).filter(([name]) => text.includes(`.enums.${name}"`)))
}

/**
 * Makes the files with which wallets say in words what people sign on a chain.
 * @param covers what each cover of a pool is and costs, by its ID
 * @returns them by name, as the public registry wants it
 */
export function clearSigningFiles(
  manifest: Manifest,
  covers: Readonly<Record<string, string>> = {},
): Map<string, ClearSigning> {
  const hasCovers = Object.keys(covers).length > 0
  const { chainId, funding, distributions, rails, governance, grievance, policyBook } = manifest
  const [asset = null, ...otherAssets] = Object.values(manifest.assets)
  const known = otherAssets.length === 0 ? asset : null
  const at = (address: Address) => [{ chainId, address }]
  const fileOf = (contract: string, context: object, formats: Record<string, Format>): ClearSigning => ({
    $schema: SCHEMA,
    context: { $id: `Nexus ${contract}`, ...context },
    metadata: {
      owner: 'Nexus',
      contractName: contract,
      enums: enumsIn(formats, { ...enums, ...(hasCovers ? { coverId: covers } : {}) }),
    },
    display: { formats },
  })
  const formatsOf = (contract: string, abi: Abi) =>
    Object.fromEntries(
      signedFunctions(contract, abi).map(item => [
        signatureOf(item),
        {
          intent: intents[contract]?.[item.name] ?? '',
          fields: item.inputs.flatMap(one =>
            fieldsOf(one, { path: '', asset: known, isCall: true, contract, hasCovers }),
          ),
        },
      ]),
    )
  const files = new Map<string, ClearSigning>()

  for (const { name, address, abi } of contractsOf(manifest)) {
    const [contract = '', which] = name.split(':')
    if (!intents[contract]) continue
    const file = fileOf(contract, { contract: { deployments: at(address) } }, formatsOf(contract, abi))
    files.set(`calldata-${contract}${which ? `-${which}` : ''}.json`, file)
  }

  // contracts of which a factory makes many
  const made = [
    ['QuadraticRound', quadraticRoundAbi, funding?.factory, roundFactoryAbi, 'RoundOpened'],
    ['Distribution', distributionAbi, distributions, distributionFactoryAbi, 'DistributionOpened'],
    ['RailGovernor', railGovernorAbi, listRailFactories(rails), railFactoryAbi, 'RailOpened'],
    ['RailMembership', railMembershipAbi, listRailFactories(rails), railFactoryAbi, 'RailOpened'],
  ] as const
  for (const [contract, abi, factory, factoryAbi, eventName] of made) {
    const event = (factoryAbi as Abi).find(item => item.type === 'event' && item.name === eventName)
    const deployments = [factory ?? []].flat().flatMap(address => at(address))
    if (deployments.length === 0 || event?.type !== 'event') continue
    const deployEvent = signatureOf(event)
    const context = { contract: { factory: { deployments, deployEvent } } }
    files.set(`calldata-${contract}.json`, fileOf(contract, context, formatsOf(contract, abi)))
  }

  for (const [contract, address, messages] of [
    ['PolicyBook', policyBook, [quoteTypedData(chainId, zeroAddress, { ...quote, termsHash: zeroHash })]],
    [
      'CoverBook',
      manifest.covers?.book,
      [coverQuoteTypedData(chainId, zeroAddress, { ...quote, coverHash: zeroHash })],
    ],
    ['NexusValidationModule', governance?.nvm, ballots],
    ['GrievanceRail', grievance?.rail, [settlementData(chainId, zeroAddress, settlement)]],
    ['PayoutRuns', manifest.payoutRuns, [{ domain: RUN_DOMAIN, types: runTypes, primaryType: 'Run' }]],
    ['QuadraticRound', funding && ANY_ROUND, [giftBallotTypedData({ chainId, round: zeroAddress, ...roundBallot })]],
  ] as const) {
    if (!address) continue
    const formats = messages.map(({ primaryType, types }) => {
      const inputs = parametersOf(types, primaryType)
      const fields = inputs.flatMap(one => fieldsOf(one, { path: '', asset: known, isCall: false, contract }))
      const intent = messageIntents[contract]?.[primaryType] ?? ''
      return [encodedType(types, primaryType), { intent, fields }] as const
    })
    const { name, version } = messages[0].domain
    // a factory makes rounds, and messages can only be bound to addresses
    const where =
      address === ANY_ROUND
        ? { domain: { name, version, chainId } }
        : { domain: { name, version }, deployments: at(address) }
    files.set(`eip712-${contract}.json`, fileOf(contract, { eip712: where }, Object.fromEntries(formats)))
  }
  return files
}

// of messages only their types are read
const quote = { holder: zeroAddress, premium: 0n, pool: zeroAddress, nonce: 0n, expiry: 0 }
const ANY_ROUND = 'any round'
const settlement = { caseId: 0n, assets: 0n, apology: false, textHash: zeroHash, expiresAt: 0 }
const roundBallot = {
  ballot: { contributor: zeroAddress, deadline: 0, payer: zeroAddress, attestation: zeroHash, nonce: 0n },
  gifts: [],
}
const module = { chainId: 1, module: zeroAddress }
const ballot = { decisionId: zeroHash, seatId: 0, seatEpoch: 0, choice: 'yes', rationaleHash: zeroHash } as const
const ballots = [
  openTypedData(module, ballot),
  ballotTypedData(module, ballot),
  datedBallotTypedData(module, ballot, { deadline: 0, withdrawals: 0 }),
  withdrawalTypedData(module, { ...ballot, withdrawals: 0 }),
] as const
