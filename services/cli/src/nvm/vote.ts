import { type BallotFile, ballotDocument, readBallot } from '@nexus/governance/ballot-file'
import { eventsAndErrorsAbi } from '@nexus/governance/contracts'
import { ballotDigest, ballotTypedData, datedBallotTypedData, shortId } from '@nexus/governance/decision'
import { safeBatch } from '@nexus/governance/safe-batch'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { toAccount } from 'viem/accounts'
import type { WriteOptions } from '../shared/act.ts'
import { readJson, requireAbsent, writeJson } from '../shared/files.ts'
import { openNetwork, reading } from '../shared/network.ts'
import { emit } from '../shared/output.ts'
import { asVerdict } from '../shared/refusal.ts'
import { act, actAsAnyone } from './acting.ts'
import { planCast, planRelay, seatAt } from './actions.ts'
import { type BallotOptions, ballotOf, completeBallot, exportBallot, signedBy, withEnd } from './ballot.ts'

export interface VoteOptions extends WriteOptions, Partial<BallotOptions> {
  export?: string
  forSafe?: string
  digestOnly?: true
  ballot?: string
  signature?: string
}

export async function vote(options: VoteOptions): Promise<void> {
  if ((options.ballot === undefined) !== (options.signature === undefined))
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
  if (options.forSafe !== undefined) return exportForSafe(options.forSafe, unsigned, options)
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
  await act(options, async deps => {
    const { owner } = await seatAt(deps.network, unsigned.seatId)
    // an owner's own transaction needs no signature beside it; any other key signs, and is carried
    if (owner !== deps.account.address || options.pem) {
      const ballot = await signedBy(await withEnd(unsigned, wanted), wanted)
      return planRelay(deps, [{ ballot, where: 'the ballot' }])
    }
    if (options.until !== undefined)
      throw inputError(
        'usage',
        'your vote counts as soon as you send it, so it takes no end: leave out --until, or add --export FILE',
      )
    return planCast(deps, unsigned)
  })
}

/** The vote of a seat whose owner is a Safe: its own owners sign and send it in Safe's app. */
async function exportForSafe(file: string, ballot: BallotFile, options: VoteOptions): Promise<void> {
  const { seatId, choice, decisionId, rationale } = ballot
  await requireAbsent(file)
  const network = await openNetwork(options)
  const { owner } = await seatAt(network, seatId)
  if (!(await reading(() => network.client.getCode({ address: owner }))))
    throw inputError(
      'not-a-safe',
      `seat ${seatId} belongs to ${owner}, which is a key and not a Safe: leave out --for-safe, and vote with that key`,
      { seatId, owner },
    )
  const { calls, effects, text } = await asVerdict(() =>
    planCast({ network, account: toAccount(owner), abi: eventsAndErrorsAbi }, ballot),
  )
  const about = { name: `Vote ${choice} on ${shortId(decisionId)}`, description: `${rationale}` }
  const { chainId } = network.manifest
  await writeJson(file, safeBatch({ chainId, safe: owner, createdAtMs: Date.now(), ...about }, calls))
  emit(options.json === true, { effects, file }, () =>
    [text, `Wrote ${file}. In Safe's app, open ${owner}, then the Transaction Builder, and drop the file there.`].join(
      '\n',
    ),
  )
}

function exportedText(file: string, { seatId, choice, end }: BallotFile): string {
  const until = end ? ` until ${formatUtcSeconds(end.deadline)}` : ''
  const again = end?.withdrawals ? ` The ballots that this seat signed before are withdrawn; this one counts.` : ''
  return `Wrote ${file}: seat ${seatId} votes ${choice}. Send it with \`nexus nvm relay ${file}\`${until}.${again}`
}

function tell({ json }: VoteOptions, ballot: BallotFile, text: string): void {
  const toSign = ballot.end ? datedBallotTypedData(ballot, ballot, ballot.end) : ballotTypedData(ballot, ballot)
  const typedData = ballot.signature === null ? { typedData: toSign } : {}
  emit(json === true, { ballot: ballotDocument(ballot), ...typedData }, () => text)
}

export async function relay(files: string[], options: WriteOptions): Promise<void> {
  const ballots: { ballot: BallotFile; where: string }[] = []
  for (const file of files) ballots.push({ ballot: await readBallot(await readJson(file), file), where: file })
  await actAsAnyone(options, deps => planRelay(deps, ballots))
}
