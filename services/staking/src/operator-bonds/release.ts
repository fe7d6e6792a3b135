import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { hasEvidenceBonds } from '@nexus/chain/frozen'
import { type Message, messageText } from '@nexus/kit/message'
import { refusal } from '@nexus/kit/refusal'
import { DAY } from '@nexus/kit/time'
import { type Address, type Hex, isAddressEqual } from 'viem'
import { readBondsFree } from './free-at.ts'
import type { HeldBond } from './held.ts'
import { say } from './messages.ts'
import { type BondTerms, readBondTerms, requireBonds } from './terms.ts'

/** As in EvidenceBonds: after this notice, a committee without a successor can be closed. */
const NOTICE_SECONDS = 180 * DAY

/** As in BondState. */
const bondStates = ['none', 'posted', 'slashed', 'returned'] as const

/** The next step towards getting a bond back. Times are unix seconds. */
export type BondRelease =
  | { kind: 'not-posted'; state: 'none' | 'slashed' | 'returned' }
  /** `keptBecause` says why that is later than usual. */
  | { kind: 'wait'; freeAt: number; keptBecause?: string; kept?: Message }
  | { kind: 'withdraw'; committeeId: Hex; freeAt: number; payer: Address; terms: BondTerms }
  | {
      kind: 'give-notice'
      committeeId: Hex
      freeAt: number
      /** The bond is free earlier if a new committee takes over during the notice. */
      canEndEarlier: boolean
      payer: Address
      terms: BondTerms
    }

/** @param version of the committee; by default the one in force, or else the oldest that still has a bond of the operator */
export async function readBondRelease(network: Readable, operator: Address, version?: number): Promise<BondRelease> {
  const terms = await readBondTerms(network)
  const { liabilitySeconds } = terms
  const { committeeId, configVersion, bond, free, now } = await withChainErrors(() =>
    readBond(network, operator, liabilitySeconds, version),
  )
  const { endsAt, kept } = free
  const state = bondStates[bond.state] ?? 'none'
  if (state !== 'posted') return { kind: 'not-posted', state }

  // In the frozen OperatorBonds, notice frees one bond. In EvidenceBonds, it ends the whole committee.
  const endsCommittee = hasEvidenceBonds(network.manifest)
  const ownFreeAt = endsCommittee || bond.freeAt === 0 ? null : bond.freeAt
  const freeAt = Math.min(free.freeAt, ownFreeAt ?? Number.POSITIVE_INFINITY)
  if (now >= freeAt) return { kind: 'withdraw', committeeId, freeAt: now, payer: bond.payer, terms }
  if (ownFreeAt !== null || now >= endsAt)
    return { kind: 'wait', freeAt, ...(kept && { kept, keptBecause: messageText(kept) }) }
  // The first notice of any member counts for all.
  const endsBy = endsCommittee ? (await readEndsBy(network, configVersion)) || now + NOTICE_SECONDS : now
  return {
    kind: 'give-notice',
    committeeId,
    freeAt: Math.max(now, endsBy) + liabilitySeconds,
    payer: bond.payer,
    canEndEarlier: endsCommittee,
    terms,
  }
}

/**
 * The next step for the oldest of an operator's bonds that back no announced committee.
 * @throws NexusError `not-payer`
 */
export async function readUnusedRelease(
  network: Readable,
  unused: readonly HeldBond[],
  sender: Address,
): Promise<BondRelease> {
  const [first] = unused
  if (!first) return { kind: 'not-posted', state: 'none' }
  const bond = unused.find(({ payer }) => isAddressEqual(payer, sender))
  if (!bond) throw refusal('not-payer', say('notPayer', { payer: { account: first.payer } }), { payer: first.payer })
  const { committeeId, payer, freeAt } = bond
  const now = Number((await withChainErrors(() => network.client.getBlock())).timestamp)
  if (now < freeAt) return { kind: 'wait', freeAt }
  return { kind: 'withdraw', committeeId, freeAt: now, payer, terms: await readBondTerms(network) }
}

async function readEndsBy(network: Readable, version: number): Promise<number> {
  const call = { ...requireBonds(network), functionName: 'accountOf', args: [version] } as const
  return (await withChainErrors(() => network.client.readContract(call))).endsBy
}

async function findBondedCommittee(network: Readable, operator: Address): Promise<number> {
  const { client, manifest } = network
  const bonds = requireBonds(network)
  const current = await client.readContract({
    address: manifest.registry,
    abi: evidenceRegistryAbi,
    functionName: 'currentConfigVersion',
  })
  const earlier = Array.from({ length: Math.max(0, current - 1) }, (_, n) => n + 1)
  for (const version of [current, ...earlier]) {
    const committeeId = await client.readContract({ ...bonds, functionName: 'committeeOf', args: [version] })
    const { state } = await client.readContract({ ...bonds, functionName: 'bondOf', args: [committeeId, operator] })
    if (bondStates[state] === 'posted') return version
  }
  return current
}

async function readBond(network: Readable, operator: Address, liabilitySeconds: number, version?: number) {
  const { client, manifest } = network
  const bonds = requireBonds(network)
  const registry = { address: manifest.registry, abi: evidenceRegistryAbi } as const
  const configVersion = version ?? (await findBondedCommittee(network, operator))
  const committeeId = await client.readContract({ ...bonds, functionName: 'committeeOf', args: [configVersion] })
  const [bond, [, , , activeUntil], block, free] = await Promise.all([
    client.readContract({ ...bonds, functionName: 'bondOf', args: [committeeId, operator] }),
    client.readContract({ ...registry, functionName: 'configuration', args: [configVersion] }),
    client.getBlock(),
    hasEvidenceBonds(manifest) ? readBondsFree(network, bonds.address, configVersion) : null,
  ])
  const frozen = { endsAt: activeUntil, freeAt: activeUntil + liabilitySeconds, kept: null }
  return { committeeId, configVersion, bond, free: free ?? frozen, now: Number(block.timestamp) }
}
