import { amountText } from '@nexus/actions/asset'
import { isFinal } from '@nexus/chain/states'
import { quoteHearing } from '@nexus/governance/disputes/ruling'
import type { DisputeView } from '@nexus/governance/disputes/view'
import {
  advanceHearing,
  commitVote,
  recuseFromHearing,
  requireHearing,
  requireReasons,
  revealVote,
} from '@nexus/governance/grievance/actions/hearing'
import { grievanceAt } from '@nexus/governance/grievance/contracts'
import { commitmentOf } from '@nexus/governance/grievance/draw'
import { HEARING_INSTANCE, type HearingView, hearingVotes, viewHearing } from '@nexus/governance/grievance/hearing'
import { requireAdvance, requireArbiterStep, requireOwnVote } from '@nexus/governance/grievance/hearing-steps'
import { inputError } from '@nexus/kit/errors'
import { type Hex, keccak256, stringToBytes } from 'viem'
import { z } from 'zod'
import { planAction } from '../grievance/declared.ts'
import { approval, hex32, keep, newSalt, requireNew } from '../grievance/options.ts'
import { flag, optional, required } from '../shared/fields.ts'
import { readJson, readText } from '../shared/files.ts'
import type { NamedPlan } from '../shared/named-calls.ts'
import { type CommandNetwork, withChainErrors } from '../shared/network.ts'
import { type Row, rows } from '../shared/output.ts'
import { namesKey } from '../shared/signer.ts'
import { transaction } from '../shared/transaction.ts'
import type { Plan } from '../shared/write.ts'
import { EXAMPLE_PACK, packArgument } from './options.ts'

const voteFile = z.strictObject({ aepId: hex32, vote: z.enum(['void', 'uphold']), reasons: z.string(), salt: hex32 })

const hear = transaction({
  description:
    'Ask a drawn panel of arbiters to decide whether evidence is false. Anyone can do this for a fee, while the bonds of its signers are liable.',
  example: EXAMPLE_PACK,
  args: packArgument,
  sender: 'anyone',
  async plan(input, { network }): Promise<NamedPlan | Plan> {
    const { aepId } = input
    const quote = await withChainErrors(() => quoteHearing(network, aepId))
    const { feeAssets, bondAssets, asset, spender, call, possibleUntil, findingEffect, dispute } = quote
    const fee = amountText(feeAssets, asset)
    const plan: NamedPlan = {
      title: 'Ask for a hearing',
      calls: [...approval(asset.address, spender, feeAssets + bondAssets), call],
      effects: { aepId, feeAssets, bondAssets, possibleUntil },
      rows: [
        ['pack', aepId],
        [
          'fee',
          `${fee}, for the arbiters; if their finding is the first to prove the committee a liar, their reserve pays it back as far as it can`,
        ],
        ...(bondAssets > 0n ? [['bond', `${amountText(bondAssets, asset)}, lost if they find it true`] as const] : []),
        [
          'possible',
          possibleUntil
            ? `until ${possibleUntil}`
            : 'as long as its committee serves, and for its liability after that',
        ],
        ['effect', findingEffect],
        ...payoutRows(dispute),
      ],
      after: () => readNextStep(network, aepId),
    }
    if (!input.dryRun || namesKey(input)) return plan
    // Without a key there is no account whose payment could be simulated.
    return { calls: [], effects: plan.effects, text: rows(plan.title, plan.rows) }
  },
})

/** Whoever asks for a hearing may believe that it stops payouts. */
function payoutRows({ aepId, state, finalAt, canBeDisputed }: DisputeView): Row[] {
  if (state === 'void') return []
  const since = isFinal(state) ? 'already' : `from ${finalAt}`
  const remedy = canBeDisputed ? `. A dispute delays them: nexus dispute open ${aepId}` : ''
  return [['payouts', `do not wait for a hearing: the pack pays ${since}${remedy}`]]
}

const advance = transaction({
  description:
    'Draw the panel of a hearing, have its votes counted, or execute a finding that nobody overruled in time. Anyone can do this.',
  example: EXAMPLE_PACK,
  args: packArgument,
  options: {
    signature: optional(
      'hex',
      'Where panels are drawn by time: the signature of the round of drand that the draw waits for',
    ),
  },
  plan: (input, deps) =>
    planHearingStep(deps.network, input.aepId, 'Advance a hearing', hearing => {
      requireAdvance(hearing)
      return planAction(deps, input, advanceHearing, { aepId: input.aepId, signature: input.signature })
    }),
})

const commit = transaction({
  description: 'Vote in a hearing without showing the vote. Only arbiters of the panel can do this.',
  example: `${EXAMPLE_PACK} --void --reasons-file reasons.md --file vote.json`,
  args: packArgument,
  options: {
    void: flag('the evidence is false'),
    uphold: flag('the evidence is right'),
    reasonsFile: required('file', 'Reasons for the vote (UTF-8). Their text goes on chain when you reveal'),
    file: required('file', 'New file to save the vote in. `nexus dispute reveal` needs it'),
  },
  async plan(input, deps): Promise<NamedPlan> {
    const { aepId, file } = input
    if (input.void === input.uphold) throw inputError('usage', 'the vote is missing: give either --void or --uphold')
    const vote = input.void ? 'void' : 'uphold'
    const reasons = requireReasons(await readText(input.reasonsFile))
    const salt = newSalt()
    const plan = await planHearingStep(deps.network, aepId, 'Commit to a vote', hearing => {
      requireArbiterStep(hearing, deps.account.address, 'commit')
      return planAction(deps, input, commitVote, { aepId, vote, reasons, salt })
    })
    requireNew(file)
    return {
      ...plan,
      rows: [...plan.rows, ['vote', vote], ['saved in', `${file}; keep it, you need it to reveal the vote`]],
      // A commitment that cannot be revealed costs a penalty, so the file is written first.
      before: () => keep(file, `${JSON.stringify({ aepId, vote, reasons, salt }, null, 2)}\n`),
    }
  },
})

const reveal = transaction({
  description: 'Publish your vote in a hearing, with its reasons. An arbiter who does not reveal in time is penalised.',
  example: `${EXAMPLE_PACK} --file vote.json`,
  args: packArgument,
  options: { file: required('file', 'File that `nexus dispute commit` wrote') },
  async plan(input, deps): Promise<NamedPlan> {
    const { aepId, file } = input
    const { network } = deps
    const parsed = voteFile.safeParse(await readJson(file))
    if (!parsed.success || parsed.data.aepId !== aepId)
      throw inputError(
        'bad-vote-file',
        `${file} has no vote on evidence pack ${aepId}: use the file that \`nexus dispute commit\` wrote`,
      )
    const { vote, reasons, salt } = parsed.data
    const [ruling, reasonsHash] = [hearingVotes[vote], keccak256(stringToBytes(reasons))]
    const plan = await planHearingStep(network, aepId, 'Publish a vote and its reasons', async hearing => {
      const [{ caseId }, arbiter] = [hearing, deps.account.address]
      requireArbiterStep(hearing, arbiter, 'reveal')
      const ballot = { caseId, instance: HEARING_INSTANCE, arbiter, ruling, reasonsHash, salt }
      const commitment = commitmentOf(courtOf(network), ballot)
      await withChainErrors(() => requireOwnVote(network, hearing, { arbiter, commitment, file }))
      return planAction(deps, input, revealVote, { aepId, vote, reasons, salt })
    })
    return { ...plan, rows: [...plan.rows, ['vote', vote]] }
  },
})

const recuse = transaction({
  description: 'Leave your seat in a hearing, before you vote. Only arbiters of the panel can do this.',
  example: EXAMPLE_PACK,
  args: packArgument,
  plan: (input, deps) =>
    planHearingStep(deps.network, input.aepId, 'Leave your seat on the panel', hearing => {
      requireArbiterStep(hearing, deps.account.address, 'recuse')
      return planAction(deps, input, recuseFromHearing, input)
    }),
})

export const hearingSteps = { hear, advance, commit, reveal, recuse }

const courtOf = ({ manifest }: CommandNetwork) => ({ chainId: manifest.chainId, panels: grievanceAt(manifest).panels })

const readNextStep = async (network: CommandNetwork, aepId: Hex) => (await viewHearing(network, aepId))?.next ?? ''

/** Plans calls about a hearing that exists. @throws NexusError `no-hearing` */
async function planHearingStep(
  network: CommandNetwork,
  aepId: Hex,
  title: string,
  plan: (hearing: HearingView) => Promise<Pick<NamedPlan, 'calls'>>,
): Promise<NamedPlan> {
  const { hearing } = await withChainErrors(() => requireHearing(network, aepId))
  return {
    title,
    calls: (await plan(hearing)).calls,
    effects: { aepId, state: hearing.state },
    rows: [
      ['pack', aepId],
      ['status now', hearing.next],
    ],
    after: () => readNextStep(network, aepId),
  }
}
