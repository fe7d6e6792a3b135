import { componentRegistryAbi } from '@nexus/chain/abi/ComponentRegistry'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { cappingRegistryAbi } from '@nexus/chain/capping-registry'
import { capsRegistryOf } from '@nexus/chain/generations'
import { componentStatuses } from '@nexus/chain/states'
import { hasCappingRegistry } from '@nexus/evidence/recall/stops'
import { inputError } from '@nexus/kit/errors'
import { blockTimes, type ChainReader } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, encodeAbiParameters, type Hex, isHash, keccak256, stringToBytes } from 'viem'
import type { GovernedNetwork } from '../contracts.ts'
import { registryAt } from './contracts.ts'
import { versionText } from './version.ts'

/** As in ComponentKind. */
export const componentKinds = ['pack', 'node', 'model', 'agent', 'data-source', 'template'] as const
export type ComponentKind = (typeof componentKinds)[number]
export type ComponentStatus = (typeof componentStatuses)[number]
/** As in CaseState. */
export const caseStates = ['closed', 'open', 'urgent', 'suspended'] as const

const NO_ID = `0x${'00'.repeat(32)}`

/** What a suspension or a delisting does, for each kind. None of them changes what a sold cover pays. */
export const recallEffects: Readonly<Record<ComponentKind, string>> = {
  model: 'no cover that runs it is sold, and no rail can use it',
  'data-source': 'no cover is sold whose feed names it as its reader, by `source.codeHash`',
  pack: 'no cover on it is sold, if it is a pack of the marketplace. No rail can use it',
  template: 'a suspension has none. After a delisting, no cover with its formula is sold',
  node: 'none: nothing in Nexus acts on the standing of a node',
  agent: 'none: nothing in Nexus acts on the standing of an agent. Its owner ends its permission',
}

export function parseKind(text: string): ComponentKind {
  const kind = componentKinds.find(known => known === text)
  if (kind) return kind
  throw inputError('bad-kind', `unknown kind "${text}"; use one of: ${componentKinds.join(', ')}`, {
    text,
    known: componentKinds,
  })
}

/** The registry's ID of a component's version, computed here: what is about to be sent can be compared with it. */
export function componentIdOf(kind: ComponentKind, publisher: Address, name: string, version: number): Hex {
  const lineageId = keccak256(
    encodeAbiParameters(
      [{ type: 'uint8' }, { type: 'address' }, { type: 'bytes32' }],
      [componentKinds.indexOf(kind), publisher, keccak256(stringToBytes(name))],
    ),
  )
  return keccak256(encodeAbiParameters([{ type: 'bytes32' }, { type: 'uint48' }], [lineageId, version]))
}

/** The key of a template: a formula, for one feed or, with 0, for any. */
export const templateKey = (formulaId: Hex, feedId: Hex): Hex =>
  keccak256(encodeAbiParameters([{ type: 'bytes32' }, { type: 'bytes32' }], [formulaId, feedId]))

export interface Proposed {
  componentId: Hex
  lineageId: Hex
  publisher: Address
  kind: ComponentKind
  name: string
  version: string
  contentHash: Hex
  sbomHash: Hex
  uri: string
}

export interface Listed extends Proposed {
  /** At this moment. */
  status: ComponentStatus
  conformanceLevel: number
  eql: number
  /** Unix seconds; 0 when it was never certified. */
  expiresAt: number
}

/** Everything that was ever proposed, oldest first, as it was proposed. */
export async function proposedComponents({ client, manifest }: GovernedNetwork): Promise<Proposed[]> {
  const logs = await readEvents(client, {
    ...{ address: registryAt(manifest, 'component'), abi: componentRegistryAbi, eventName: 'ComponentProposed' },
    ...{ fromBlock: BigInt(manifest.deployedAtBlock), strict: true },
  } as const)
  return logs.map(({ args: { componentId, lineageId, publisher, kind, release } }) => ({
    ...{ componentId, lineageId, publisher, kind: componentKinds[kind] ?? 'pack' },
    ...{ name: release.name, version: versionText(release.version) },
    ...{ contentHash: release.contentHash, sbomHash: release.sbomHash, uri: release.uri },
  }))
}

export async function listComponents(chain: GovernedNetwork): Promise<Listed[]> {
  const proposed = await proposedComponents(chain)
  return Promise.all(proposed.map(one => withStanding(chain, one)))
}

export async function withStanding({ client, manifest }: GovernedNetwork, proposed: Proposed): Promise<Listed> {
  const registry = { address: registryAt(manifest, 'component'), abi: componentRegistryAbi } as const
  const args = [proposed.componentId] as const
  const [component, status] = await Promise.all([
    client.readContract({ ...registry, functionName: 'componentOf', args }),
    client.readContract({ ...registry, functionName: 'statusOf', args }),
  ])
  const { conformanceLevel, eql, expiresAt } = component
  return { ...proposed, status: componentStatuses[status] ?? 'none', conformanceLevel, eql, expiresAt }
}

/**
 * A component by its id, or by `NAME` or `NAME@VERSION` where only one is called so. Of a name alone its latest version, but only where
 * that was asked for: whoever is about to certify one must not get another that was proposed meanwhile.
 * @throws NexusError `no-such-component`, `ambiguous-component` with the ids there are
 */
export async function findComponent(
  chain: ChainReader,
  text: string,
  { latest = false, preferCertified = false }: { latest?: boolean; preferCertified?: boolean } = {},
): Promise<Proposed> {
  const all = await proposedComponents(chain)
  const [name = '', version] = text.split('@')
  const found = isHash(text)
    ? all.filter(({ componentId }) => componentId === text.toLowerCase())
    : all.filter(one => one.name === name && (version === undefined || one.version === version))
  const several = latest ? new Set(found.map(({ lineageId }) => lineageId)).size : found.length
  if (several > 1 && preferCertified && version !== undefined) {
    const [only, other] = await keepEverCertified(chain, found)
    if (only && !other) return only
  }
  if (several > 1)
    throw inputError(
      'ambiguous-component',
      `several components are called "${text}"; use ${version === undefined ? 'NAME@VERSION or ' : ''}an id from \`nexus registry list\``,
      {
        text,
        known: found.map(({ componentId, kind, publisher, version }) => ({ componentId, kind, publisher, version })),
      },
    )
  const last = found.at(-1) // the versions of a lineage rise
  if (last) return last
  throw inputError('no-such-component', `there is no component "${text}": \`nexus registry list\` lists them`, {
    text,
    known: all.map(one => `${one.name}@${one.version}`),
  })
}

async function keepEverCertified({ client, manifest }: GovernedNetwork, components: Proposed[]): Promise<Proposed[]> {
  const logs = await readEvents(client, {
    address: registryAt(manifest, 'component'),
    abi: componentRegistryAbi,
    eventName: 'ComponentCertified',
    fromBlock: BigInt(manifest.deployedAtBlock),
    strict: true,
  } as const)
  const certified = new Set(logs.map(({ args }) => args.componentId))
  return components.filter(({ componentId }) => certified.has(componentId))
}

export interface LinkedFeed {
  feedId: Hex
  /** The highest level of its reports, as the evidence registry enforces it; 4 is no cap. */
  cap: number
  /** False where a registry before 0.6.0 still caps the feed below its model's certificate. Anyone can lift such a cap. */
  inLine: boolean
}

export interface ComponentEvent {
  event: string
  at: number
  by: Address | null
  reasonHash: Hex | null
  tx?: Hex
}

export interface ComponentView extends Listed {
  maintainer: Address | null
  certifier: Address | null
  certifiedAt: number
  /** Whether it is the one component that its content is certified as. */
  holdsContent: boolean
  /** The evidence level of its certificate, or 1 while it has none in force. */
  mostEql: number
  case: {
    state: (typeof caseStates)[number]
    answered: boolean
    openedAt: number
    suspendedUntil: number
    nextUrgentAt: number
  } | null
  feeds: LinkedFeed[]
  history: ComponentEvent[]
}

const levelInForce = ({ status, eql }: Listed): number => (status === 'certified' ? eql : 1)

export async function listLinkedFeeds({ client, manifest }: GovernedNetwork, model: Listed): Promise<LinkedFeed[]> {
  const address = registryAt(manifest, 'component')
  const links = await readEvents(client, {
    address,
    abi: componentRegistryAbi,
    eventName: 'FeedLinked',
    args: { componentId: model.componentId },
    fromBlock: BigInt(manifest.deployedAtBlock),
    strict: true,
  })
  if (links.length === 0) return []
  const capsByStanding = await hasCappingRegistry({ client, manifest })
  const caps = { address: capsRegistryOf(manifest), abi: evidenceRegistryAbi, functionName: 'capOf' } as const
  const feeds = links.map(async ({ args: { feedId } }) => {
    const cap = await client.readContract({ ...caps, args: [feedId] })
    return { feedId, cap, inLine: !capsByStanding || cap >= levelInForce(model) }
  })
  return Promise.all(feeds)
}

export async function viewComponent(chain: ChainReader, proposed: Proposed): Promise<ComponentView> {
  const { client, manifest } = chain
  const registry = { address: registryAt(manifest, 'component'), abi: componentRegistryAbi } as const
  const args = [proposed.componentId] as const
  const [listed, component, found, holder] = await Promise.all([
    withStanding(chain, proposed),
    client.readContract({ ...registry, functionName: 'componentOf', args }),
    client.readContract({ ...registry, functionName: 'caseOf', args }),
    client.readContract({
      ...{ ...registry, functionName: 'holderOf' },
      args: [componentKinds.indexOf(proposed.kind), proposed.contentHash],
    } as const),
  ])
  const { openedAt, suspendedUntil, nextUrgentAt, answered, state } = found
  return {
    ...listed,
    maintainer: someone(component.maintainer),
    certifier: someone(component.certifier),
    certifiedAt: component.certifiedAt,
    holdsContent: holder === proposed.componentId,
    mostEql: levelInForce(listed),
    case: openedAt ? { state: caseStates[state] ?? 'closed', answered, openedAt, suspendedUntil, nextUrgentAt } : null,
    feeds: await listLinkedFeeds(chain, listed),
    history: await historyOf(chain, proposed.componentId),
  }
}

const someone = (address: Address): Address | null => (/^0x0{40}$/.test(address) ? null : address)

async function historyOf(chain: ChainReader, componentId: Hex): Promise<ComponentEvent[]> {
  const { client, manifest } = chain
  const timeOf = blockTimes(chain)
  const logs = await readEvents(client, {
    address: registryAt(manifest, 'component'),
    abi: [...componentRegistryAbi, ...cappingRegistryAbi],
    fromBlock: BigInt(manifest.deployedAtBlock),
    strict: true,
  } as const)
  const own = logs.filter(({ args }) => 'componentId' in args && args.componentId === componentId)
  return Promise.all(
    own.map(async ({ eventName, args, blockNumber, transactionHash }) => {
      const said = args as Partial<Record<'by' | 'certifier' | 'publisher', Address>> &
        Partial<Record<'reasonHash' | 'answerHash', Hex>> // each event has some of these
      return {
        event: eventName,
        at: await timeOf(blockNumber),
        by: said.by ?? said.certifier ?? said.publisher ?? null,
        reasonHash: said.reasonHash ?? said.answerHash ?? null,
        tx: transactionHash,
      }
    }),
  )
}

/** The component that a feed is linked to; null for none. */
export async function modelOfFeed({ client, manifest }: ChainReader, feedId: Hex): Promise<Hex | null> {
  const id = await client.readContract({
    ...{ address: registryAt(manifest, 'component'), abi: componentRegistryAbi, functionName: 'modelOf' },
    args: [feedId],
  } as const)
  return id === NO_ID ? null : id
}
