import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { policyBookAbi } from '@nexus/chain/abi/PolicyBook'
import { policyStatusOf } from '@nexus/chain/states'
import { inputError } from '@nexus/kit/errors'
import type { ChainReader } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import { type AbiFunction, type Address, type Hex, isAddressEqual, isHash, keccak256, stringToBytes } from 'viem'
import { toFunctionSelector } from 'viem/utils'
import { type Contract, gateOf, holdersOf, titleOf } from '../../powers/powers.ts'
import { roleName } from '../../powers/roles.ts'
import { modelOfFeed } from '../../registry/component.ts'
import { type Carrier, charterOf, charterRegistryOf, openedCharters, readClauses } from './clauses.ts'

/** As in CarrierKind. */
export const carrierKinds = ['function', 'policy', 'feed'] as const

export const charterIdOf = (name: string): Hex => keccak256(stringToBytes(name))

export interface Holder {
  address: Address
  /** Of a contract of the suite, or of the Safe that the institutions decide through. */
  name: string | null
}

/** Who may call a function. */
export type Guard =
  | { kind: 'role'; role: string; roleId: number; holders: Holder[] }
  /** By the contract's own rule, in words. */
  | { kind: 'only'; who: string }
  | { kind: 'anyone' }
  /** The target or the function is none of the suite's: nothing can be said of it. */
  | { kind: 'unknown' }

export type CarrierView =
  | {
      kind: 'function'
      target: Address
      contract: string | null
      selector: Hex
      function: string | null
      guard: Guard
    }
  | { kind: 'policy'; target: Address; contract: string | null; policyId: bigint; status: string }
  | { kind: 'feed'; feedId: Hex; cap: number; modelComponent: Hex | null }

export interface ClauseView {
  label: string
  clauseId: Hex
  /** null when it is repealed. */
  text: string | null
  textHash: Hex
  sinceVersion: number
  carriers: CarrierView[]
}

export interface CharterView {
  charterId: Hex
  name: string
  keeper: Holder
  /** The one that is shown. */
  version: number
  latestVersion: number
  charterHash: Hex
  amendedAt: number
  clauses: ClauseView[]
}

export interface CharterDeps extends ChainReader {
  /** Every contract that can be called by its name. */
  contracts: readonly Contract[]
  /** Others that hold something: the Safe, say. */
  holders?: readonly { name: string; address: Address }[]
}

export interface CharterSummary {
  charterId: Hex
  name: string
  keeper: Holder
  version: number
  /** That were ever in it, repealed ones too. */
  clauses: number
  charterHash: Hex
}

export async function listCharters(deps: CharterDeps): Promise<CharterSummary[]> {
  return Promise.all(
    (await openedCharters(deps)).map(async ({ charterId, name }) => {
      const { keeper, version, clauses, charterHash } = await charterOf(deps, charterId)
      return { charterId, name, keeper: holderOf(deps, keeper), version, clauses, charterHash }
    }),
  )
}

/** By its name or its id. @throws NexusError `no-such-charter` with the names there are */
export async function findCharter(chain: ChainReader, text: string): Promise<{ charterId: Hex; name: string }> {
  const all = await openedCharters(chain)
  const found = all.find(({ charterId, name }) => name === text || (isHash(text) && charterId === text.toLowerCase()))
  if (found) return found
  throw inputError('no-such-charter', `there is no charter "${text}": \`nexus charter list\` lists them`, {
    text,
    known: all.map(({ name }) => name),
  })
}

/**
 * A charter as it stands, or as it stood in a version of it: each clause with its words and what carries it out. What guards a function, and
 * who holds what it needs, is as of now, also for an old version.
 * @throws NexusError `no-such-version`; `text-differs` when the words on record are not those that were committed to
 */
export async function viewCharter(
  deps: CharterDeps,
  { charterId, name }: { charterId: Hex; name: string },
  version?: number,
): Promise<CharterView> {
  const { client, manifest } = deps
  const charter = await charterOf(deps, charterId)
  const shown = version ?? charter.version
  if (shown > charter.version || (version !== undefined && version < 1))
    throw inputError('no-such-version', `unknown version: charter "${name}" has versions 1 to ${charter.version}`, {
      version: shown,
      latest: charter.version,
    })
  const fromBlock = BigInt(manifest.deployedAtBlock)
  const [said, amended, holders] = await Promise.all([
    readClauses(deps, charterId, shown),
    readEvents(client, {
      ...{ ...charterRegistryOf(deps), eventName: 'CharterAmended', fromBlock, strict: true, args: { charterId } },
    } as const),
    holdersOf(client, manifest.accessManager, fromBlock),
  ])
  const clauses = await Promise.all(
    said.map(async clause => ({
      ...clause,
      carriers: await Promise.all(clause.carriers.map(one => carrierView(deps, holders, one))),
    })),
  )
  const last = amended.find(({ args }) => args.version === shown)
  return {
    ...{ charterId, name, keeper: holderOf(deps, charter.keeper), version: shown, latestVersion: charter.version },
    ...{ charterHash: last?.args.charterHash ?? charter.charterHash, amendedAt: charter.amendedAt, clauses },
  }
}

const contractAt = ({ contracts }: CharterDeps, address: Address): Contract | undefined =>
  contracts.find(one => isAddressEqual(one.address, address))

function holderOf(deps: CharterDeps, address: Address): Holder {
  const named = [...(deps.holders ?? []), ...deps.contracts].find(one => isAddressEqual(one.address, address))
  return { address, name: named?.name ?? null }
}

async function carrierView(
  deps: CharterDeps,
  holders: Map<bigint, Address[]>,
  { kind, target, selector, id }: Carrier,
): Promise<CarrierView> {
  const { client, manifest } = deps
  const named = carrierKinds[kind]
  if (named === 'feed') {
    const cap = await client.readContract({
      ...{ address: manifest.registry, abi: evidenceRegistryAbi, functionName: 'capOf', args: [id] },
    } as const)
    return { kind: 'feed', feedId: id, cap, modelComponent: await modelOfFeed(deps, id) }
  }
  const contract = contractAt(deps, target)
  if (named === 'policy') {
    const policyId = BigInt(id)
    const { status } = await client.readContract({
      ...{ address: target, abi: policyBookAbi, functionName: 'policyOf', args: [policyId] },
    } as const)
    return { kind: 'policy', target, contract: contract?.name ?? null, policyId, status: policyStatusOf(status) }
  }
  const item = contract?.abi.find(
    (one): one is AbiFunction => one.type === 'function' && toFunctionSelector(one) === selector,
  )
  return {
    ...{ kind: 'function', target, contract: contract?.name ?? null, selector },
    ...{ function: item ? titleOf(item) : null },
    guard: contract && item ? await guardOf(deps, holders, contract, item) : { kind: 'unknown' },
  }
}

async function guardOf(
  deps: CharterDeps,
  holders: Map<bigint, Address[]>,
  contract: Contract,
  item: AbiFunction,
): Promise<Guard> {
  if (item.stateMutability === 'view' || item.stateMutability === 'pure') return { kind: 'anyone' }
  const gate = await gateOf(deps.client, deps.manifest.accessManager, contract, item)
  if (!gate) return { kind: 'anyone' }
  if ('only' in gate) return { kind: 'only', who: gate.only }
  return {
    ...{ kind: 'role', role: roleName(gate.role), roleId: Number(gate.role) },
    holders: (holders.get(gate.role) ?? []).map(address => holderOf(deps, address)),
  }
}

/** @throws NexusError `which-charter` unless there is exactly one */
export async function onlyCharterName(deps: CharterDeps): Promise<string> {
  const all = await listCharters(deps)
  const [only] = all
  if (only && all.length === 1) return only.name
  const known = all.map(({ name }) => name)
  throw inputError(
    'which-charter',
    known.length === 0 ? 'this network has no charters' : `several charters exist; name one of: ${known.join(', ')}`,
    { known },
  )
}
