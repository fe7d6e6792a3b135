import { hashReason } from '@nexus/actions/reasons'
import { isFinal } from '@nexus/chain/states'
import { hear as hearAction } from '@nexus/governance/disputes/actions'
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
import type { Refusal } from '@nexus/kit/refusal'
import type { Hex } from 'viem'
import { z } from 'zod'
import { hex32, keep, newSalt, requireNew } from '../grievance/options.ts'
import { declaredCommand, type Shown } from '../shared/declared.ts'
import { flag, required } from '../shared/fields.ts'
import { readJson, readText } from '../shared/files.ts'
import type { Row } from '../shared/output.ts'
import type { Deps } from '../shared/write.ts'
import { EXAMPLE_PACK, packArgument } from './options.ts'

const voteFile = z.strictObject({ aepId: hex32, vote: z.enum(['void', 'uphold']), reasons: z.string(), salt: hex32 })

const onPack = { example: EXAMPLE_PACK, args: ['aepId'], inputs: packArgument }

const readNextStep = async ({ network }: Deps, aepId: Hex) => (await viewHearing(network, aepId))?.next ?? ''

const hear = declaredCommand(hearAction, {
  ...onPack,
  description:
    'Ask a drawn panel of arbiters to decide whether evidence is false. Anyone can do this for a fee, while the bonds of its signers are liable.',
  sender: 'anyone',
  show: (
    {
      planned: {
        quote: { possibleUntil, findingEffect, dispute },
      },
      values: { aepId },
    },
    deps,
  ) => ({
    effects: { possibleUntil },
    rows: [
      [
        'fee',
        'if the finding is the first to prove the committee a liar, the arbiters’ reserve pays it back as far as it can',
      ],
      [
        'possible',
        possibleUntil ? `until ${possibleUntil}` : 'as long as its committee serves, and for its liability after that',
      ],
      ['effect', findingEffect],
      ...payoutRows(dispute),
    ],
    after: () => readNextStep(deps, aepId),
  }),
})

/** Whoever asks for a hearing may believe that it stops payouts. */
function payoutRows({ aepId, state, finalAt, canBeDisputed }: DisputeView): Row[] {
  if (state === 'void') return []
  const since = isFinal(state) ? 'already' : `from ${finalAt}`
  const remedy = canBeDisputed ? `. A dispute delays them: nexus dispute open ${aepId}` : ''
  return [['payouts', `do not wait for a hearing: the pack pays ${since}${remedy}`]]
}

async function showHearing(deps: Deps, aepId: Hex, ...more: Row[]): Promise<Shown> {
  const { hearing } = await requireHearing(deps.network, aepId)
  return {
    effects: { aepId, state: hearing.state },
    rows: [['status now', hearing.next], ...more],
    after: () => readNextStep(deps, aepId),
  }
}

interface OnHearing {
  input: { aepId: Hex }
}

const onHearing = { ...onPack, show: ({ input }: OnHearing, deps: Deps) => showHearing(deps, input.aepId) }

/** Adds the deadline and the next command to a contract's refusal. */
const advising =
  <Facts extends OnHearing>(advise: (hearing: HearingView, deps: Deps, facts: Facts) => unknown) =>
  async ({ code }: Refusal, facts: Facts, deps: Deps): Promise<undefined> => {
    if (code === 'would-revert')
      await advise((await requireHearing(deps.network, facts.input.aepId)).hearing, deps, facts)
  }

const advance = declaredCommand(advanceHearing, {
  ...onHearing,
  description:
    'Draw the panel of a hearing, have its votes counted, or execute a finding that nobody overruled in time. Anyone can do this.',
  sender: 'anyone',
  onRefusal: advising(requireAdvance),
})

const commit = declaredCommand(commitVote, {
  ...onPack,
  description: 'Vote in a hearing without showing the vote. Only arbiters of the panel can do this.',
  example: `${EXAMPLE_PACK} --void --reasons-file reasons.md --file vote.json`,
  keys: { vote: null, reasons: null, salt: null },
  inputs: {
    ...packArgument,
    void: flag('the evidence is false'),
    uphold: flag('the evidence is right'),
    reasonsFile: required('file', 'Reasons for the vote (UTF-8). Their text goes on chain when you reveal'),
    file: required('file', 'New file to save the vote in. `nexus dispute reveal` needs it'),
  },
  async read(input) {
    if (input.void === input.uphold) throw inputError('usage', 'the vote is missing: give either --void or --uphold')
    const reasons = requireReasons(await readText(input.reasonsFile))
    return { vote: input.void ? 'void' : 'uphold', reasons, salt: newSalt() }
  },
  onRefusal: advising((hearing, { account }) => requireArbiterStep(hearing, account.address, 'commit')),
  async show({ values, input: { file } }, deps) {
    requireNew(file)
    return {
      ...(await showHearing(deps, values.aepId, ['saved in', `${file}; keep it, you need it to reveal the vote`])),
      // A commitment that cannot be revealed costs a penalty, so the file is written first.
      before: () => keep(file, `${JSON.stringify(values, null, 2)}\n`),
    }
  },
})

const reveal = declaredCommand(revealVote, {
  ...onHearing,
  description: 'Publish your vote in a hearing, with its reasons. An arbiter who does not reveal in time is penalised.',
  example: `${EXAMPLE_PACK} --file vote.json`,
  keys: { vote: null, reasons: null, salt: null },
  inputs: { ...packArgument, file: required('file', 'File that `nexus dispute commit` wrote') },
  async read({ aepId, file }) {
    const parsed = voteFile.safeParse(await readJson(file))
    if (parsed.success && parsed.data.aepId === aepId) return parsed.data
    throw inputError(
      'bad-vote-file',
      `${file} has no vote on evidence pack ${aepId}: use the file that \`nexus dispute commit\` wrote`,
    )
  },
  onRefusal: advising(
    (
      hearing,
      { network, account },
      { input, read }: OnHearing & { input: { file: string }; read: z.infer<typeof voteFile> },
    ) => {
      const [{ caseId }, arbiter, { vote, reasons, salt }] = [hearing, account.address, read]
      requireArbiterStep(hearing, arbiter, 'reveal')
      const commitment = commitmentOf(
        { chainId: network.manifest.chainId, panels: grievanceAt(network.manifest).panels },
        {
          caseId,
          instance: HEARING_INSTANCE,
          arbiter,
          ruling: hearingVotes[vote],
          reasonsHash: hashReason(reasons),
          salt,
        },
      )
      return requireOwnVote(network, hearing, { arbiter, commitment, file: input.file })
    },
  ),
})

const recuse = declaredCommand(recuseFromHearing, {
  ...onHearing,
  description: 'Leave your seat in a hearing, before you vote. Only arbiters of the panel can do this.',
  onRefusal: advising((hearing, { account }) => requireArbiterStep(hearing, account.address, 'recuse')),
})

export const hearingSteps = { hear, advance, commit, reveal, recuse }
