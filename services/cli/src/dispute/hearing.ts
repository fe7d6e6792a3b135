import { amountText, assetAt } from '@nexus/cover/onchain/asset'
import { viewDispute } from '@nexus/governance/disputes/view'
import { grievanceAssets } from '@nexus/governance/grievance/accounts'
import { grievanceAt } from '@nexus/governance/grievance/contracts'
import { commitmentOf } from '@nexus/governance/grievance/draw'
import {
  HEARING_INSTANCE,
  type HearingView,
  hearingsOf,
  hearingVotes,
  viewHearing,
} from '@nexus/governance/grievance/hearing'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { Command } from 'commander'
import { type Hex, keccak256, stringToBytes } from 'viem'
import { z } from 'zod'
import { approval, hex32, keep, newSalt, PACK, requireNew } from '../grievance/options.ts'
import { withWrite } from '../shared/act.ts'
import { act, type RecordCall, type RecordPlan, type WriteOptions } from '../shared/act-by-role.ts'
import { sending, withExample } from '../shared/example.ts'
import { readJson, readText } from '../shared/files.ts'
import type { Network } from '../shared/network.ts'
import { parseAepId } from '../shared/suite.ts'

/** Reasons go on chain. This many bytes cost less than a million gas. */
const MAX_REASONS_BYTES = 16_000

/** The steps of a hearing: anybody's, and those of the arbiters. */
export function hearingCommands(dispute: Command): void {
  const onPack = (name: string, description: string, example = ''): Command =>
    withExample(withWrite(dispute.command(name)), `dispute ${name} ${PACK} ${example && `${example} `}${sending}`)
      .description(description)
      .argument('<aep-id>', 'ID of the evidence pack')
  onPack(
    'hear',
    'Ask a drawn panel of arbiters to decide on disputed evidence that operators signed again. Anyone can do this, for a fee.',
  ).action(hear)
  onPack('advance', 'Draw the panel of a hearing, or have its votes counted. Anyone can do this.')
    .option(
      '--signature <hex>',
      'Where panels are drawn by time: the signature of the round of drand that the draw waits for',
    )
    .action(advance)
  onPack(
    'commit',
    'Vote in a hearing without showing the vote. Only arbiters of the panel can do this.',
    '--void --reasons-file reasons.md --file vote.json',
  )
    .option('--void', 'the evidence is false')
    .option('--uphold', 'the evidence is right')
    .requiredOption('--reasons-file <file>', 'Reasons for the vote (UTF-8). Their text goes on chain when you reveal')
    .requiredOption('--file <file>', 'New file to save the vote in. `nexus dispute reveal` needs it')
    .action(commit)
  onPack(
    'reveal',
    'Publish your vote in a hearing, with its reasons. An arbiter who does not reveal in time is penalised.',
    '--file vote.json',
  )
    .requiredOption('--file <file>', 'File that `nexus dispute commit` wrote')
    .action(reveal)
  onPack('recuse', 'Leave your seat in a hearing, before you vote. Only arbiters of the panel can do this.').action(
    recuse,
  )
}

const nextOf = (network: Network, aepId: Hex) => async () => (await viewHearing(network, aepId))?.next ?? ''

/** Calls about a hearing that exists. @throws NexusError `no-hearing` */
async function planOn(
  network: Network,
  aepId: Hex,
  title: string,
  callsOf: (hearing: HearingView) => RecordCall[],
): Promise<RecordPlan> {
  const hearing = await viewHearing(network, aepId)
  if (!hearing)
    throw inputError('no-hearing', `evidence pack ${aepId} has no hearing: see \`nexus dispute show\``, { aepId })
  return {
    title,
    calls: callsOf(hearing),
    effects: { aepId, state: hearing.state },
    rows: [
      ['pack', aepId],
      ['status now', hearing.next],
    ],
    after: nextOf(network, aepId),
  }
}

async function hear(text: string, options: WriteOptions): Promise<void> {
  const aepId = parseAepId(text)
  await act(options, async network => {
    const { client } = network
    const hearings = await hearingsOf(network)
    if (!hearings)
      throw inputError('no-hearings', 'this network has no hearings: its institutions rule on all evidence')
    // the approval is sent first, so the contract would refuse too late
    const { state, decidedBy, hearing, finalAt } = await viewDispute(network, aepId)
    const refuse = (why: string) => inputError('cannot-hear', `evidence pack ${aepId} ${why}`, { aepId })
    if (hearing) throw refuse(`has a hearing already. ${hearing.next}`)
    if (state !== 'disputed') throw refuse(`is not in dispute: it is ${state}`)
    if (decidedBy !== 'panel') throw refuse('was not signed again after a ruling: the institutions decide on it')
    const [seconds, feeAssets, { timestamp }, { asset, spender }] = await Promise.all([
      client.readContract({ ...hearings, functionName: 'HEARING_SECONDS' }),
      client.readContract({ ...hearings, functionName: 'feeAssets' }),
      client.getBlock(),
      grievanceAssets(network),
    ])
    const neededUntil = Number(timestamp) + seconds
    if (Date.parse(finalAt) / 1000 <= neededUntil)
      throw refuse(
        `is in dispute until ${finalAt}, but a hearing needs until ${formatUtcSeconds(neededUntil)}: make the dispute longer first, with \`nexus dispute hold\` or a decision of three seats`,
      )
    const fee = amountText(feeAssets, await assetAt(network, asset))
    return {
      title: 'Ask for a hearing',
      calls: [
        ...approval(asset, spender, feeAssets),
        { contract: 'EvidenceHearings', function: 'open', args: [aepId] },
      ],
      effects: { aepId, feeAssets },
      rows: [
        ['pack', aepId],
        [
          'fee',
          `${fee}, for the arbiters; their reserve pays it back if they find the evidence false and it has the money`,
        ],
      ],
      after: nextOf(network, aepId),
    }
  })
}

async function advance(text: string, options: WriteOptions & { signature?: string }): Promise<void> {
  const aepId = parseAepId(text)
  const publish = ({ beacon, round }: NonNullable<HearingView['awaited']>): RecordCall => {
    const digits = /^(?:0x)?([0-9a-f]{96})$/i.exec(options.signature ?? '')?.[1]
    if (!digits)
      throw inputError(
        'no-signature',
        `the draw needs the signature of round ${round} of drand: give its 96 hex digits with --signature (see docs/chains.md)`,
        { round: `${round}` },
      )
    return { contract: 'RandomBeacon', address: beacon, function: 'publish', args: [round, `0x${digits}`] }
  }
  await act(options, network =>
    planOn(network, aepId, 'Advance a hearing', ({ awaited }) => [
      ...(awaited ? [publish(awaited)] : []),
      { contract: 'EvidenceHearings', function: 'advance', args: [aepId] },
    ]),
  )
}

async function recuse(text: string, options: WriteOptions): Promise<void> {
  const aepId = parseAepId(text)
  await act(options, network =>
    planOn(network, aepId, 'Leave your seat on the panel', ({ caseId }) => [
      { contract: 'GrievancePanels', function: 'recuse', args: [caseId] },
    ]),
  )
}

const voteFile = z.strictObject({ aepId: hex32, vote: z.enum(['void', 'uphold']), reasons: z.string(), salt: hex32 })

interface CommitOptions extends WriteOptions {
  void?: true
  uphold?: true
  reasonsFile: string
  file: string
}

async function commit(text: string, options: CommitOptions): Promise<void> {
  const aepId = parseAepId(text)
  if (options.void === options.uphold) throw inputError('usage', 'the vote is missing: give either --void or --uphold')
  const vote = options.void ? 'void' : 'uphold'
  const reasons = await readText(options.reasonsFile)
  const bytes = stringToBytes(reasons)
  if (reasons.trim() === '' || bytes.length > MAX_REASONS_BYTES)
    throw inputError(
      'bad-reasons',
      `${options.reasonsFile} has ${bytes.length} bytes: expected a text of at most ${MAX_REASONS_BYTES}, and at least one word`,
    )
  requireNew(options.file)
  const salt = newSalt()
  await act(options, async (network, account) => {
    const court = { chainId: network.manifest.chainId, panels: grievanceAt(network.manifest).panels }
    const made = {
      instance: HEARING_INSTANCE,
      arbiter: await account(),
      ruling: hearingVotes[vote],
      reasonsHash: keccak256(bytes),
      salt,
    }
    const plan = await planOn(network, aepId, 'Commit to a vote', ({ caseId }) => [
      { contract: 'GrievancePanels', function: 'commit', args: [caseId, commitmentOf(court, { ...made, caseId })] },
    ])
    return {
      ...plan,
      rows: [...plan.rows, ['vote', vote], ['saved in', `${options.file}; keep it, you need it to reveal the vote`]],
      // a commitment that cannot be revealed costs a penalty
      before: () => keep(options.file, `${JSON.stringify({ aepId, vote, reasons, salt }, null, 2)}\n`),
    }
  })
}

async function reveal(text: string, options: WriteOptions & { file: string }): Promise<void> {
  const aepId = parseAepId(text)
  const parsed = voteFile.safeParse(await readJson(options.file))
  if (!parsed.success || parsed.data.aepId !== aepId)
    throw inputError(
      'bad-vote-file',
      `${options.file} has no vote on evidence pack ${aepId}: use the file that \`nexus dispute commit\` wrote`,
    )
  const { vote, reasons, salt } = parsed.data
  const [ruling, reasonsHash] = [hearingVotes[vote], keccak256(stringToBytes(reasons))]
  await act(options, async network => {
    // reasons first: after the last reveal, anybody can close the hearing
    const plan = await planOn(network, aepId, 'Publish a vote and its reasons', ({ caseId }) => [
      { contract: 'EvidenceHearings', function: 'explain', args: [aepId, ruling, reasons, salt] },
      { contract: 'GrievancePanels', function: 'reveal', args: [caseId, ruling, reasonsHash, salt] },
    ])
    return { ...plan, rows: [...plan.rows, ['vote', vote]] }
  })
}
