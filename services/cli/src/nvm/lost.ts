import { lostSeatsAbi } from '@nexus/chain/abi/LostSeats'
import { eventsAndErrorsAbi } from '@nexus/governance/contracts'
import { requireLostSeats, standInTypedData, stopTypedData } from '@nexus/governance/lost-seats'
import { replacementDocument } from '@nexus/governance/replacement-file'
import { inputError } from '@nexus/kit/errors'
import { parseUtcSeconds } from '@nexus/kit/time'
import { hashTypedData, isHex, size, zeroAddress } from 'viem'
import { toAccount } from 'viem/accounts'
import type { WriteOptions } from '../shared/act.ts'
import { openNetwork, reading } from '../shared/network.ts'
import { emit, rows } from '../shared/output.ts'
import { asVerdict } from '../shared/refusal.ts'
import { parseAddress } from '../shared/suite.ts'
import { type Deps, type Plan, simulate } from '../shared/write.ts'
import { act, actAsAnyone } from './acting.ts'
import { seatAt } from './actions.ts'
import { type HolderOptions, holderOf, requireHolder, seatSignature } from './holder.ts'
import { parseSeatId } from './options.ts'
import {
  onLostSeats,
  planAnnounce,
  planComplete,
  prepare,
  replacementIn,
  replacementText,
  sign,
  underway,
  viewDocument,
  viewText,
} from './replacement.ts'

export interface ReplaceOptions extends WriteOptions, HolderOptions {
  seat?: string
  owner?: string
  signer?: string
  termEnds?: string
  sign?: string
  announce?: true
  complete?: true
}

export async function replaceLost(file: string | undefined, options: ReplaceOptions): Promise<void> {
  const { seat, sign: signing, announce, complete } = options
  if ([seat, signing, announce, complete].filter(Boolean).length > 1)
    throw inputError('usage', 'use only one of --seat, --sign, --announce and --complete at a time')
  if (complete) return actAsAnyone(options, planComplete)
  if (file === undefined) throw inputError('usage', 'no file given: only --complete works without one')
  if (announce) return actAsAnyone(options, async deps => planAnnounce(deps, await replacementIn(file)))
  await asVerdict(async () => {
    const made = signing
      ? await sign(file, parseSeatId(signing), options)
      : seat
        ? await prepared(file, seat, options)
        : await replacementIn(file)
    emit(options.json === true, { replacement: replacementDocument(made) }, () => replacementText(made))
  })
}

async function prepared(file: string, seat: string, { owner, signer, termEnds, ...options }: ReplaceOptions) {
  if (owner === undefined || termEnds === undefined)
    throw inputError('usage', 'to prepare the file, give --seat N, --owner ADDRESS and --term-ends TIME')
  if (signer !== undefined && (!isHex(signer) || signer.length % 2 !== 0 || size(signer) < 20))
    throw inputError('bad-signer', 'invalid --signer: expected the bytes of an ERC-7913 signer, at least 20', {
      signer,
    })
  const successor = {
    seatId: parseSeatId(seat),
    owner: parseAddress(owner),
    signer: (signer ?? owner).toLowerCase() as `0x${string}`,
    termEndsAt: parseUtcSeconds(termEnds),
  }
  const network = await openNetwork(options)
  return prepare({ network, account: toAccount(zeroAddress), abi: eventsAndErrorsAbi }, successor, file)
}

export interface StillHereOptions extends WriteOptions, HolderOptions {
  seat: string
}

const NOT_BY_FOUR = 'four seats cannot replace a holder here. Only a decision of five seats can, and you can veto it'

export const stillHere = (options: StillHereOptions): Promise<void> =>
  act(options, async deps => planStop(deps, options))

/** Stops a replacement: by a transaction of the holder or its stand-in, or by a signature of either. */
async function planStop(deps: Deps, options: StillHereOptions): Promise<Plan> {
  const { network, account } = deps
  const seatId = parseSeatId(options.seat)
  const lostSeats = await reading(() => requireLostSeats(network, NOT_BY_FOUR))
  const replacement = await underway(network)
  if (replacement.successor.seatId !== seatId)
    throw inputError(
      'no-replacement',
      `seat ${seatId} is not being replaced, but seat ${replacement.successor.seatId}`,
      {
        seatId,
      },
    )
  const { owner, standIn } = replacement
  const maySend = !options.pem && (account.address === owner || account.address === standIn)
  const call = maySend
    ? onLostSeats(lostSeats, 'stop', 'stop', [seatId])
    : onLostSeats(lostSeats, 'stop', 'stopFor', [seatId, await stopSignature()])
  await simulate(deps, call)
  return {
    calls: [call],
    effects: { replacement: viewDocument(replacement) },
    text: `Stop this replacement\n${viewText(replacement)}`,
  }

  async function stopSignature() {
    const { by, sign: signed } = await holderOf(options)
    if (!('address' in by && by.address === standIn)) requireHolder(await seatAt(network, seatId), by)
    const number = await reading(() =>
      network.client.readContract({ address: lostSeats, abi: lostSeatsAbi, functionName: 'announcementCount' }),
    )
    return signed(hashTypedData(stopTypedData({ chainId: network.manifest.chainId, lostSeats }, { seatId, number })))
  }
}

export interface StandInOptions extends WriteOptions, HolderOptions {
  seat: string
  name: string
}

export const standIn = (options: StandInOptions): Promise<void> => act(options, deps => planStandIn(deps, options))

async function planStandIn(deps: Deps, options: StandInOptions): Promise<Plan> {
  const { network, account } = deps
  const seatId = parseSeatId(options.seat)
  const named = options.name === 'none' ? zeroAddress : parseAddress(options.name)
  const lostSeats = await reading(() => requireLostSeats(network, `${NOT_BY_FOUR}, so you need no stand-in`))
  const seat = await seatAt(network, seatId)
  const nonce = await reading(() =>
    network.client.readContract({ address: lostSeats, abi: lostSeatsAbi, functionName: 'nonceOf', args: [seatId] }),
  )
  const at = { chainId: network.manifest.chainId, lostSeats }
  const digest = hashTypedData(standInTypedData(at, { seatId, seatEpoch: seat.epoch, standIn: named, nonce }))
  const signature = await seatSignature(account.address, seat, options, digest)
  const call = onLostSeats(lostSeats, 'name the stand-in', 'nameStandIn', [seatId, named, signature])
  await simulate(deps, call)
  const stands = named === zeroAddress ? null : named
  return {
    calls: [call],
    effects: { seatId, standIn: stands },
    text: rows(`Name who can say that the holder of seat ${seatId} is still there`, [
      ['seat', `${seatId}, owned by ${seat.owner}`],
      ['stand-in', stands ?? 'nobody'],
      ['can', 'stop a replacement of this seat, and nothing else'],
    ]),
  }
}
