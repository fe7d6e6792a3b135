import { type BallotFile, ballotDocument } from '@nexus/governance/ballot-file'
import { ballotDigest, typedDataOfBallot } from '@nexus/governance/decision'
import { voteAction } from '@nexus/governance/nvm/ballot-actions'
import { requireSeat } from '@nexus/governance/seats'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds, parseUtcSeconds } from '@nexus/kit/time'
import { type PrepareVoteOnDecisionReturnType, prepareVoteOnDecision } from '@nexus/lib/actions/vote-on-decision'
import { action } from '../shared/define.ts'
import { sending } from '../shared/example.ts'
import { flag, optional, orName } from '../shared/fields.ts'
import { withChainErrors } from '../shared/network.ts'
import { emit, rows } from '../shared/output.ts'
import { withProjectNames } from '../shared/project-names.ts'
import type { WriteOptions } from '../shared/transact.ts'
import { isExport } from '../shared/unsigned.ts'
import type { Deps, Plan } from '../shared/write.ts'
import { actAsSeat, seatOptions } from './as-seat.ts'
import { type BallotOptions, ballotOf, completeBallot, exportBallot, signedBy, withEnd } from './ballot.ts'
import { type HolderOptions, holderUnlessOwner } from './holder.ts'
import { DECISION, rationaleOptions } from './options.ts'
import { showRelays } from './relay.ts'
import { decisionRows } from './rows.ts'

export const voteCommand = action({
  description:
    'Vote on a decision on behalf of a seat, on chain or into a signed ballot file that anyone can send later. Only the holder of the seat can do this.',
  example: `--decision ${DECISION} --seat 2 --choice yes --reason "The evidence is final" ${sending}`,
  options: {
    decision: orName(optional('id', 'ID of the decision'), 'decision'),
    seat: optional('n', 'Number of the seat that votes, as listed by `nexus nvm seats`'),
    choice: optional('choice', 'yes, no, abstain, veto or recuse'),
    ...rationaleOptions,
    publishReason: flag('Also publish the text of the reason, for ever, in a second transaction after the vote'),
    export: optional(
      'file',
      'Write a signed ballot to this new file and send nothing. Works offline with --chain-id, --module and --epoch',
    ),
    until: optional(
      'time',
      'End of a signed ballot, such as 2026-03-20T00:00:00Z. Nobody can send it after that (default: the end of the decision)',
    ),
    chainId: optional('n', 'Chain ID, if there is no manifest'),
    module: optional('address', 'Address of the NVM module, if there is no manifest'),
    epoch: optional('n', 'Epoch of the seat, if there is no --rpc; `nexus nvm seats` shows it'),
    withdrawals: optional(
      'n',
      'With --until: how often the seat has withdrawn ballots of this decision, if there is no --rpc (default: 0)',
    ),
    digestOnly: flag(
      'Print the digest instead of signing it, for a wallet or device that signs elsewhere. Add --export to keep the unsigned ballot',
    ),
    ballot: optional('file', 'Unsigned ballot file to complete with --signature'),
    ...seatOptions,
  },
  actions: [voteAction],
  run: vote,
})

export interface VoteOptions extends WriteOptions, Partial<BallotOptions> {
  publishReason?: true
  export?: string
  forSafe?: string
  digestOnly?: true
  ballot?: string
  signature?: string
}

export async function vote(options: VoteOptions): Promise<void> {
  if (options.publishReason && !isExport(options) && (options.export ?? options.digestOnly ?? options.ballot))
    throw inputError(
      'usage',
      'a ballot file sends nothing: leave out --publish-reason, and give it to `nexus nvm relay`',
    )
  if (options.ballot !== undefined && options.signature === undefined)
    throw inputError('usage', '--ballot and --signature belong together: give both to complete a ballot')
  if (options.ballot !== undefined && options.signature !== undefined) {
    const completed = await completeBallot(options.ballot, options.signature)
    return tell(options, completed, `Signed ${options.ballot}. Send it with \`nexus nvm relay ${options.ballot}\`.`)
  }
  const { decision, seat, choice } = options
  if (decision === undefined || seat === undefined || choice === undefined)
    throw inputError('usage', 'a vote needs --decision ID, --seat N and --choice CHOICE')
  const wanted: BallotOptions = { ...options, decision, seat, choice }
  const unsigned = await ballotOf(wanted)
  const act = () => actAsSeat(options, unsigned.seatId, (deps, keys) => planVote(deps, unsigned, options, keys))
  if (isExport(options)) return act()
  if (options.digestOnly) {
    const ballot = await withEnd(unsigned, wanted)
    if (options.export) await exportBallot(options.export, ballot)
    return tell(options, ballot, ballotDigest(ballot, ballot))
  }
  if (options.export) {
    const ballot = await signedBy(await withEnd(unsigned, wanted), wanted)
    await exportBallot(options.export, ballot)
    return tell(options, ballot, exportedText(options.export, ballot))
  }
  await act()
}

const toVote = ({ decisionId, seatId, choice, rationale }: BallotFile) => ({
  decisionId,
  seatId,
  choice,
  rationale: rationale ?? '',
})

async function planVote(
  { network, account }: Deps,
  unsigned: BallotFile,
  options: VoteOptions,
  keys: HolderOptions,
): Promise<Plan> {
  const { client, manifest } = network
  const seat = await withChainErrors(() => requireSeat(network, unsigned.seatId))
  const holder = (await holderUnlessOwner(account.address, seat, keys)) ?? undefined
  if (!holder && options.until !== undefined && !isExport(options))
    throw inputError(
      'usage',
      'your vote counts as soon as you send it, so it takes no end: leave out --until, or add --export FILE',
    )
  const deadlineAt = !holder || options.until === undefined ? undefined : parseUtcSeconds(options.until)
  const { publishReason } = options
  const prepared = await withChainErrors(() =>
    prepareVoteOnDecision(client, { manifest, account, ...toVote(unsigned), holder, deadlineAt, publishReason }),
  )
  const { calls, decision, ballot } = prepared
  const plan = holder ? showRelays([{ calls, decision, ballots: [ballot] }]) : showCast(prepared)
  const notes = publishReason ? (prepared.warnings ?? ['The reason becomes public for ever.']) : []
  return { ...plan, text: [await withProjectNames(network, decision.calls, plan.text), ...notes].join('\n') }
}

type Cast = Omit<PrepareVoteOnDecisionReturnType, 'ballot'> & { ballot: Pick<BallotFile, 'choice' | 'rationaleHash'> }

export function showCast({ calls, decision, seat: { seatId, owner }, ballot: { choice, rationaleHash } }: Cast): Plan {
  return {
    calls,
    effects: {
      decisionId: decision.decisionId,
      class: decision.class,
      state: decision.state,
      calls: decision.calls,
      ballots: [{ seatId, choice, rationaleHash }],
    },
    text: rows(`Vote ${choice} for seat ${seatId}`, [
      ...decisionRows(decision),
      ['seat', `${seatId}, owned by ${owner}`],
      ['rationale', rationaleHash],
    ]),
  }
}

function exportedText(file: string, { seatId, choice, end }: BallotFile): string {
  const until = end ? ` until ${formatUtcSeconds(end.deadline)}` : ''
  const again = end?.withdrawals ? ` The ballots that this seat signed before are withdrawn; this one counts.` : ''
  return `Wrote ${file}: seat ${seatId} votes ${choice}. Send it with \`nexus nvm relay ${file}\`${until}.${again}`
}

function tell({ json }: VoteOptions, ballot: BallotFile, text: string): void {
  const typedData = ballot.signature === null ? { typedData: typedDataOfBallot(ballot, ballot) } : {}
  emit(json === true, { ballot: ballotDocument(ballot), ...typedData }, () => text)
}
