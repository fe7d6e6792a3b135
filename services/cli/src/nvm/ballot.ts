import { type BallotFile, ballotDocument, readBallot } from '@nexus/governance/ballot-file'
import { MAX_WITHDRAWALS, type ModuleAt } from '@nexus/governance/decision'
import { moduleAt, parseDecisionId } from '@nexus/governance/nvm/module'
import { parseChoice, signBallot, withCheckedDeadline, withDeadline } from '@nexus/governance/nvm/vote'
import { requireSeat } from '@nexus/governance/seats'
import { parseSignatures } from '@nexus/governance/signing/signature'
import { inputError } from '@nexus/kit/errors'
import { parseUtcSeconds } from '@nexus/kit/time'
import { getAddress, isAddress } from 'viem'
import { readJson, requireAbsent, writeJson } from '../shared/files.ts'
import { manifestOf, type NetworkOptions, openNetwork, withChainErrors } from '../shared/network.ts'
import { type HolderOptions, holderOf } from './holder.ts'
import { parseSeatId, parseWhole, type RationaleOptions, rationaleOf } from './options.ts'

export interface BallotOptions extends NetworkOptions, HolderOptions, RationaleOptions {
  decision: string
  seat: string
  choice: string
  chainId?: string
  module?: string
  epoch?: string
  until?: string
  withdrawals?: string
}

/** Chain and module from flags, so that nothing else is needed on a machine without network; else from the manifest. */
function moduleIn(options: BallotOptions): ModuleAt {
  const { chainId, module } = options
  if ((chainId === undefined) !== (module === undefined))
    throw inputError('usage', '--chain-id and --module belong together: give both, or neither to use the manifest')
  if (chainId !== undefined && module !== undefined) {
    if (!isAddress(module))
      throw inputError('bad-address', `invalid --module "${module}": expected 0x and 40 hex digits`, { text: module })
    const id = Number(parseWhole(chainId, '--chain-id', BigInt(Number.MAX_SAFE_INTEGER)))
    return { chainId: id, module: getAddress(module) }
  }
  return moduleAt({ manifest: manifestOf(options) })
}

/** A seat's answer, in a form that can be signed here or elsewhere. */
export async function ballotOf(options: BallotOptions): Promise<BallotFile> {
  const seatId = parseSeatId(options.seat)
  const at = moduleIn(options)
  const { text, hash } = await rationaleOf(options)
  const network = options.rpc ? await openNetwork(options) : null
  const seat = network && (await withChainErrors(() => requireSeat(network, seatId)))
  if (!seat && options.epoch === undefined)
    throw inputError(
      'no-epoch',
      'the epoch of the seat is unknown: give --rpc URL, or --epoch N as shown by `nexus nvm seats`',
    )
  const epoch = options.epoch === undefined ? null : Number(parseWhole(options.epoch, '--epoch', 2n ** 32n - 1n))
  if (seat && epoch !== null && epoch !== seat.epoch)
    throw inputError(
      'another-epoch',
      `seat ${seatId} is in epoch ${seat.epoch}, not ${epoch}: correct --epoch or leave it out`,
      { seatId, expected: seat.epoch, actual: epoch },
    )
  return {
    ...at,
    decisionId: parseDecisionId(options.decision),
    seatId,
    seatEpoch: seat?.epoch ?? epoch ?? 0,
    choice: parseChoice(options.choice),
    rationale: text,
    rationaleHash: hash,
    signer: { kind: 'other' },
    signature: null,
  }
}

/** Adds the deadline of `--until`. @throws NexusError `needs-until`, `older-nvm`, `until-past` */
export async function withEnd(ballot: BallotFile, options: BallotOptions): Promise<BallotFile> {
  const deadline = options.until === undefined ? undefined : parseUtcSeconds(options.until)
  const network = options.rpc ? await openNetwork(options) : null
  return withChainErrors(async () => {
    if (network) return withCheckedDeadline(network, ballot, deadline)
    const withdrawals = parseWhole(options.withdrawals ?? '0', '--withdrawals', BigInt(MAX_WITHDRAWALS))
    return withDeadline(ballot, deadline, Number(withdrawals))
  })
}

/** Signs with the key that the options name. */
export const signedBy = async (ballot: BallotFile, options: HolderOptions): Promise<BallotFile> =>
  signBallot(ballot, await holderOf(options, ballot.seatId))

/** A ballot that was signed before is not written over. @throws NexusError `file-exists` */
export async function exportBallot(file: string, ballot: BallotFile): Promise<void> {
  await requireAbsent(file)
  await writeBallot(file, ballot)
}

const writeBallot = (file: string, ballot: BallotFile) => writeJson(file, ballotDocument(ballot))

/** Puts a signature that was made elsewhere into a ballot. @throws NexusError `bad-ballot`, `bad-signature`, `already-signed` */
export async function completeBallot(file: string, signature: string): Promise<BallotFile> {
  const ballot = await readBallot(await readJson(file), file)
  if (ballot.signature !== null)
    throw inputError('already-signed', `${file} is already signed: send it with \`nexus nvm relay ${file}\``, { file })
  const signed: BallotFile = { ...ballot, signature: parseSignatures(signature) }
  // read again as a relayer will: a signature by another key must not wait until then
  await readBallot(ballotDocument(signed), file)
  await writeBallot(file, signed)
  return signed
}
