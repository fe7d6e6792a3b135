/** The steps by which four seats replace the holder of a lost seat, and by which that holder stops them. */

import type { PlannedCall } from '@nexus/actions/planned-call'
import { lostSeatsAbi } from '@nexus/chain/abi/LostSeats'
import { inputError } from '@nexus/kit/errors'
import { refusal } from '@nexus/kit/refusal'
import { byInput } from '@nexus/kit/remedies'
import type { Address } from 'viem'
import type { GovernedNetwork } from '../contracts.ts'
import {
  type ReplacementView,
  readReplacement,
  requireLostSeats,
  SEATS_NEEDED,
  type Successor,
  standInTypedData,
  stopTypedData,
} from '../lost-seats.ts'
import { type Replacement, replacementDigest } from '../replacement-file.ts'
import { requireSeat, type SeatView } from '../seats.ts'
import { requireHolder, type SeatHolder, signForSeat, signTyped } from './holder.ts'
import { moduleCall } from './module.ts'

const FIVE_SEATS =
  'five seats can replace the key by a decision that calls `replaceSeat` of the NexusValidationModule (`nexus nvm open`)'
const NOT_BY_FOUR = 'four seats cannot replace a holder here. Only a decision of five seats can, and you can veto it'

export const lostSeatsCall = (
  address: Address,
  label: string,
  functionName: string,
  args: readonly unknown[],
): PlannedCall => ({ label, address, abi: lostSeatsAbi, functionName, args })

const countAnnouncements = ({ client }: GovernedNetwork, address: Address): Promise<bigint> =>
  client.readContract({ address, abi: lostSeatsAbi, functionName: 'announcementCount' })

/** @returns the replacement for seats to sign, and the call that LostSeats would make for it, to simulate first */
export async function draftReplacement(
  network: GovernedNetwork,
  successor: Successor,
): Promise<{ replacement: Replacement; trial: PlannedCall }> {
  const { seatId, signer, owner, termEndsAt } = successor
  const lostSeats = await requireLostSeats(network, FIVE_SEATS)
  const { epoch } = await requireSeat(network, seatId)
  return {
    replacement: {
      chainId: network.manifest.chainId,
      lostSeats,
      successor,
      seatEpoch: epoch,
      number: Number(await countAnnouncements(network, lostSeats)),
      signatures: [],
    },
    trial: moduleCall(network, 'begin', 'beginReplacement', [seatId, signer, owner, termEndsAt]),
  }
}

/** Adds the signature of a seat. It needs no chain. @throws NexusError `already-signed`, `own-seat` */
export async function signReplacement(
  replacement: Replacement,
  seatId: number,
  openHolder: () => Promise<SeatHolder>,
  file: string,
): Promise<Replacement> {
  const details = { file, seatId }
  if (seatId === replacement.successor.seatId)
    throw inputError('own-seat', `seat ${seatId} is the one to replace: only other seats can sign`, details)
  if (replacement.signatures.some(one => one.seatId === seatId))
    throw inputError(
      'already-signed',
      `seat ${seatId} has already signed ${file}: pass the file to the next seat`,
      details,
    )
  const { by, sign } = await openHolder()
  const added = { seatId, signer: by, signature: await sign(replacementDigest(replacement)) }
  return { ...replacement, signatures: [...replacement.signatures, added] }
}

/** @throws NexusError `another-chain`, `stale`, `too-few-signatures`, `not-the-seats-key` */
export async function planAnnouncement(network: GovernedNetwork, replacement: Replacement): Promise<PlannedCall> {
  const { successor, signatures } = replacement
  const lostSeats = await requireLostSeats(network, FIVE_SEATS)
  await requireCurrent(network, lostSeats, replacement)
  if (signatures.length < SEATS_NEEDED)
    throw refusal(
      'too-few-signatures',
      `${signatures.length} of ${SEATS_NEEDED} seats have signed`,
      { signed: signatures.map(({ seatId }) => seatId), needed: SEATS_NEEDED },
      [byInput('pass the file to the others, who add theirs with', 'sign')],
    )
  for (const { seatId, signer } of signatures) requireHolder(await requireSeat(network, seatId), signer)
  const sorted = signatures.map(({ seatId, signature }) => ({ seatId, signature })).sort((a, b) => a.seatId - b.seatId)
  return lostSeatsCall(lostSeats, 'announce', 'announce', [successor, sorted])
}

async function requireCurrent(network: GovernedNetwork, lostSeats: Address, replacement: Replacement): Promise<void> {
  const { chainId } = network.manifest
  const { successor, seatEpoch } = replacement
  if (replacement.chainId !== chainId || replacement.lostSeats !== lostSeats)
    throw refusal(
      'another-chain',
      'this replacement is for a different chain or NVM than the manifest',
      { expected: { chainId, lostSeats }, actual: { chainId: replacement.chainId, lostSeats: replacement.lostSeats } },
      [byInput('pass the', 'manifest', ' that it was prepared with')],
    )
  const { epoch } = await requireSeat(network, successor.seatId)
  const number = Number(await countAnnouncements(network, lostSeats))
  if (epoch === seatEpoch && number === replacement.number) return
  const change =
    epoch === seatEpoch ? 'another replacement was announced' : `seat ${successor.seatId} has a new holder or key`
  throw refusal(
    'stale',
    `${change} since this file was prepared`,
    { expected: { seatEpoch: epoch, number }, actual: { seatEpoch, number: replacement.number } },
    [byInput('prepare it again with', 'seat', ', and have it signed again')],
  )
}

/** Reads the replacement that is underway. @throws NexusError `no-replacement` */
export async function requireReplacement(network: GovernedNetwork): Promise<ReplacementView> {
  const found = await readReplacement(network)
  if (found) return found
  throw inputError(
    'no-replacement',
    'no seat is being replaced: no replacement was announced, or it was stopped, completed or is too old',
  )
}

export interface ReplacementStep {
  call: PlannedCall
  replacement: ReplacementView
}

export async function planCompletion(network: GovernedNetwork): Promise<ReplacementStep> {
  const lostSeats = await requireLostSeats(network, FIVE_SEATS)
  const replacement = await requireReplacement(network)
  return { call: lostSeatsCall(lostSeats, 'complete', 'complete', [replacement.successor]), replacement }
}

/**
 * Stops a replacement: by a transaction of the seat's owner or its stand-in, or else by a signature of the holder or the stand-in.
 * @param sender the account that sends; null to sign in any case
 */
export async function planStop(
  network: GovernedNetwork,
  seatId: number,
  sender: Address | null,
  openHolder: () => Promise<SeatHolder>,
): Promise<ReplacementStep> {
  const lostSeats = await requireLostSeats(network, NOT_BY_FOUR)
  const replacement = await requireReplacement(network)
  const { successor, owner, standIn } = replacement
  if (successor.seatId !== seatId)
    throw inputError('no-replacement', `seat ${seatId} is not being replaced, but seat ${successor.seatId}`, { seatId })
  if (sender !== null && (sender === owner || sender === standIn))
    return { call: lostSeatsCall(lostSeats, 'stop', 'stop', [seatId]), replacement }
  const { by, sign } = await openHolder()
  if (!('address' in by && by.address === standIn)) requireHolder(await requireSeat(network, seatId), by)
  const message = { seatId, number: await countAnnouncements(network, lostSeats) }
  const signature = await signTyped(
    { by, sign },
    stopTypedData({ chainId: network.manifest.chainId, lostSeats }, message),
  )
  return { call: lostSeatsCall(lostSeats, 'stop', 'stopFor', [seatId, signature]), replacement }
}

/** Names the account that can stop a replacement in place of the holder. The zero address removes it. */
export async function planStandIn(
  network: GovernedNetwork,
  seat: SeatView,
  standIn: Address,
  holder: SeatHolder | null,
): Promise<PlannedCall> {
  const { seatId, epoch: seatEpoch } = seat
  const lostSeats = await requireLostSeats(network, `${NOT_BY_FOUR}, so you need no stand-in`)
  const nonce = await network.client.readContract({
    address: lostSeats,
    abi: lostSeatsAbi,
    functionName: 'nonceOf',
    args: [seatId],
  })
  const at = { chainId: network.manifest.chainId, lostSeats }
  const typedData = standInTypedData(at, { seatId, seatEpoch, standIn, nonce })
  const args = [seatId, standIn, await signForSeat(seat, holder, typedData)]
  return lostSeatsCall(lostSeats, 'name the stand-in', 'nameStandIn', args)
}
