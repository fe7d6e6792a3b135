import { planParsed } from '@nexus/actions/action'
import { eventsAndErrorsAbi } from '@nexus/governance/contracts'
import { type SeatHolder, signingOnce } from '@nexus/governance/nvm/holder'
import {
  completeReplacementAction,
  type KeepingContext,
  keepSeatAction,
  nameStandInAction,
} from '@nexus/governance/nvm/seat-actions'
import { replacementDocument, typedDataOfReplacement } from '@nexus/governance/replacement-file'
import { inputError } from '@nexus/kit/errors'
import { parseUtcSeconds } from '@nexus/kit/time'
import { type Address, isHex, size, zeroAddress } from 'viem'
import { action } from '../shared/define.ts'
import { flag, optional, required } from '../shared/fields.ts'
import { openNetwork, withChainErrors } from '../shared/network.ts'
import { emit, rows } from '../shared/output.ts'
import { asVerdict } from '../shared/refusal.ts'
import { parseAddress } from '../shared/suite.ts'
import { transact, type WriteOptions } from '../shared/transact.ts'
import { isExport } from '../shared/unsigned.ts'
import { type Deps, type Plan, simulate } from '../shared/write.ts'
import { exportTypedData, planForSeat, seatOptions, seatTransaction } from './as-seat.ts'
import { type HolderOptions, holderOf, signsApart } from './holder.ts'
import { parseSeatId } from './options.ts'
import {
  planAnnounce,
  planComplete,
  prepare,
  replacementIn,
  replacementText,
  sign,
  viewDocument,
  viewText,
} from './replacement.ts'
import { byAnyone } from './settings.ts'

export const replaceLostCommand = action({
  description:
    'Replace the holder of a seat who has lost the key. Prepare the file (--seat), collect signatures of four other seats (--sign), then announce it (--announce). After 60 days, anyone can complete it (--complete), unless the holder or its stand-in has stopped it. Without any of these, show what is missing.',
  example: 'seat3.json --sign 1 --key-env PRIVATE_KEY',
  args: { file: optional('file', 'File that holds the new holder and the signatures; pass it from seat to seat') },
  options: {
    seat: optional('n', 'Create the file, to replace the holder of this seat'),
    owner: optional('address', 'With --seat: account of the new holder, which also becomes an owner of the Safe'),
    signer: optional(
      'hex',
      'With --seat: key of the new holder if it is not the account: an ERC-7913 signer, such as a verifier and a P-256 key',
    ),
    termEnds: optional(
      'time',
      'With --seat: end of the new term, such as 2028-03-20. At least 90 days after the announcement',
    ),
    sign: optional('n', 'Add the signature of this seat to the file. A key needs no --rpc'),
    announce: flag('Announce the replacement on chain, with the signatures in the file. Anyone can do this'),
    complete: flag('Give the seat to its new holder, from 60 to 90 days after the announcement. Anyone can do this'),
    ...seatOptions,
  },
  actions: [completeReplacementAction],
  run: input => replaceLost(input.file, input),
})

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
  if (complete) return transact(options, planComplete, byAnyone)
  if (file === undefined) throw inputError('usage', 'no file given: only --complete works without one')
  if (announce) return transact(options, async deps => planAnnounce(deps, await replacementIn(file)), byAnyone)
  if (isExport(options)) {
    if (!signing) throw inputError('usage', 'name the step to export: --sign N, --announce or --complete')
    const replacement = await replacementIn(file)
    return exportTypedData(
      options,
      typedDataOfReplacement(replacement),
      replacementText(replacement),
      parseSeatId(signing),
    )
  }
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
  return prepare({ network, abi: eventsAndErrorsAbi }, successor, file)
}

export const stillHere = seatTransaction({
  description:
    'Stop the replacement of a seat, because its holder is still there. Only the holder and its stand-in can do this.',
  example: '--seat 3',
  options: { seat: required('n', 'Number of the seat that is being replaced', parseSeatId) },
  actions: [keepSeatAction],
  plan: (input, deps, keys) => planStillHere(deps, input.seat, keys),
})

export async function planStillHere(deps: Deps, seatId: number, keys: HolderOptions): Promise<Plan> {
  const sender = signsApart(keys) ? null : deps.account.address
  let holder: Promise<SeatHolder> | undefined
  const openHolder = () => (holder ??= holderOf(keys, seatId).then(signingOnce))
  const context: KeepingContext = {
    chain: deps.network,
    account: deps.account.address,
    kept: { seatId, sender, openHolder },
  }
  const { calls, replacement } = await withChainErrors(() => planParsed(context, keepSeatAction, {}))
  for (const call of calls) await simulate(deps, call)
  return {
    calls,
    effects: { replacement: viewDocument(replacement) },
    text: `Stop this replacement\n${viewText(replacement)}`,
  }
}

export const parseStandIn = (text: string): Address => (text === 'none' ? zeroAddress : parseAddress(text))

export const standIn = seatTransaction({
  description:
    'Name an account that can stop a replacement of your seat while you are away. It cannot vote. Only the holder of the seat can do this.',
  example: '--seat 3 --name 0x90F79bf6EB2c4f870365E785982E1f101E93b906',
  options: {
    seat: required('n', 'Number of your seat', parseSeatId),
    name: required('address', 'Account of the stand-in, or none', parseStandIn),
  },
  actions: [nameStandInAction],
  plan: (input, deps, keys) => planNaming(deps, input.seat, input.name, keys),
})

export async function planNaming(deps: Deps, seatId: number, name: Address, keys: HolderOptions): Promise<Plan> {
  const named = name === zeroAddress ? null : name
  const { calls, seat } = await planForSeat(deps, { seatId, keys }, nameStandInAction, { standIn: named ?? undefined })
  return {
    calls,
    effects: { seatId, standIn: named },
    text: rows(`Name who can say that the holder of seat ${seatId} is still there`, [
      ['seat', `${seatId}, owned by ${seat.owner}`],
      ['stand-in', named ?? 'nobody'],
      ['can', 'stop a replacement of this seat, and nothing else'],
    ]),
  }
}
