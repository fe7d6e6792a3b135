import { type Asset, assetAt } from '@nexus/actions/asset'
import { unlessRefused } from '@nexus/actions/unless-refused'
import { disputeBondAbi } from '@nexus/chain/abi/DisputeBond'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { type AnchorState, anchorStateOf, isUpheldButHeld } from '@nexus/chain/states'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { ChainReader } from '@nexus/runtime/chain/reader'
import { type Address, type Hex, zeroAddress } from 'viem'
import { deciderOf, type HearingView, viewHearing } from '../grievance/hearing.ts'
import { type BondOutcome, readBondOutcome } from './outcome.ts'

/** As in AnchorFlags. */
const DISPUTED = 4
const UPHELD = 8

/** The contract that takes a bond for each dispute. */
export interface DisputeCost {
  contract: Address
  asset: Asset
  bondAssets: bigint
}

export interface DisputeView {
  aepId: Hex
  feedId: Hex
  /** Scaled by the feed's decimals. */
  value: bigint
  from: string
  to: string
  state: AnchorState
  /** When it becomes final, or a dispute ends without a ruling. */
  finalAt: string
  /** A ruling upheld it, but a hold keeps it `disputed` until `finalAt`. */
  isStillHeld: boolean
  canBeDisputed: boolean
  wasDisputed: boolean
  /** Who paid the bond, until it is settled. */
  disputer: Address | null
  /** Null until a dispute for a bond has ended. */
  bondOutcome: BondOutcome | null
  /** Null where only holders of a role can dispute. */
  cost: DisputeCost | null
  /** The price for anyone but an operator of making an open dispute last 14 days longer. Null if it cannot be extended. */
  holdAssets: bigint | null
  /** Who can void it. Null unless its dispute waits for a ruling. */
  decidedBy: 'institutions' | 'panel' | null
  hearing: HearingView | null
  /** Whom a complaint about the ruling goes against. Null without a ruling, or without institutions. */
  respondent: Address | null
}

/** @throws NexusError `no-such-evidence` */
export async function viewDispute(network: ChainReader, aepId: Hex): Promise<DisputeView> {
  const { client, manifest } = network
  const registry = { address: manifest.registry, abi: evidenceRegistryAbi } as const
  const evidence = await unlessRefused(() =>
    client.readContract({ ...registry, functionName: 'evidenceOf', args: [aepId] }),
  )
  if ('refusal' in evidence)
    throw inputError('no-such-evidence', `this chain has no evidence pack ${aepId}: check the ID and the chain`, {
      aepId,
    })
  const [feedId, anchor, stateNumber] = evidence.value
  const state = anchorStateOf(stateNumber)
  const isStillHeld = isUpheldButHeld(state, anchor.flags)
  const isOpen = state === 'disputed' && !isStillHeld
  const cost = await readCost(network)
  const disputer = cost ? await readDisputer(network, cost.contract, aepId) : zeroAddress
  const holdAssets = cost && isOpen ? await readHoldAssets(network, cost.contract, aepId) : null
  const wasDisputed = (anchor.flags & DISPUTED) !== 0
  const hearing = await viewHearing(network, aepId)
  const wasRuled = wasDisputed && (state === 'void' || (anchor.flags & UPHELD) !== 0)
  return {
    aepId,
    feedId,
    value: anchor.value,
    from: formatUtcSeconds(anchor.from),
    to: formatUtcSeconds(anchor.to),
    state,
    finalAt: formatUtcSeconds(anchor.finalAt),
    isStillHeld,
    canBeDisputed: state === 'anchored' && !wasDisputed,
    wasDisputed,
    disputer: disputer === zeroAddress ? null : disputer,
    bondOutcome: cost && wasDisputed ? await readBondOutcome(network, cost.contract, { aepId, state }) : null,
    cost,
    holdAssets,
    decidedBy: isOpen ? await deciderOf(network, aepId, hearing) : null,
    hearing,
    respondent: wasRuled ? (manifest.governance?.safe ?? null) : null,
  }
}

/** Contracts of earlier versions have no such function. */
async function readHoldAssets({ client }: ChainReader, address: Address, aepId: Hex): Promise<bigint | null> {
  const bond = { address, abi: disputeBondAbi } as const
  const isBrief = await unlessRefused(() => client.readContract({ ...bond, functionName: 'isBrief', args: [aepId] }))
  if ('refusal' in isBrief || !isBrief.value) return null
  return client.readContract({ ...bond, functionName: 'holdAssets' })
}

async function readCost(network: ChainReader): Promise<DisputeCost | null> {
  const { client, manifest } = network
  if (!manifest.disputeBond) return null
  const bond = { address: manifest.disputeBond, abi: disputeBondAbi } as const
  const [token, bondAssets] = await Promise.all([
    client.readContract({ ...bond, functionName: 'asset' }),
    client.readContract({ ...bond, functionName: 'bondAssets' }),
  ])
  return { contract: manifest.disputeBond, asset: await assetAt(network, token), bondAssets }
}

const readDisputer = ({ client }: ChainReader, address: Address, aepId: Hex): Promise<Address> =>
  client.readContract({ address, abi: disputeBondAbi, functionName: 'disputerOf', args: [aepId] })
