import { hashReason } from '@nexus/actions/reasons'
import { readSigningCommittee } from '@nexus/governance/disputes/committee-holds'
import { readDisputeReport } from '@nexus/governance/disputes/report'
import { liftHold, overrule, rule as ruleAction } from '@nexus/governance/disputes/ruling-actions'
import { toFinding } from '@nexus/governance/disputes/ruling-calls'
import { inputError, NexusError } from '@nexus/kit/errors'
import { messageText } from '@nexus/kit/message'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { Hex } from 'viem'
import { planAction } from '../shared/declared.ts'
import { flag, type Input, optional } from '../shared/fields.ts'
import type { RoleOptions } from '../shared/named-calls.ts'
import { type CommandNetwork, withChainErrors } from '../shared/network.ts'
import type { Row } from '../shared/output.ts'
import { reasonTextOf } from '../shared/reason.ts'
import { parseAddress } from '../shared/suite.ts'
import { transaction } from '../shared/transaction.ts'
import { disputedPackArgument, EXAMPLE_PACK, publicReasonOptions } from './options.ts'
import { slashingRows } from './slashing-text.ts'
import { withSubject } from './subject.ts'
import { disputeRows } from './words.ts'

const FAULT: Row = [
  'fault',
  'the committee is closed, and a keeper or `nexus operator accuse` takes the signers’ bonds',
]

/** The actions' own last words speak of a seat's proposal. */
const after = async () => 'The ruling was sent.'

const rulingNames = { uphold: 'upheld', void: 'void', voidAndSlash: 'void', slash: 'fault' } as const

const options = {
  void: flag('the evidence is false: it does not count, and its period can be measured again'),
  uphold: flag('the evidence is right: covers are settled on it from now on'),
  fault: flag(
    'signing it was a fault, which costs the bonds and all open packs; with --dismiss-hold, the hold was one',
  ),
  dismissHold: optional('address', 'Lift this operator’s hold on the pack’s committee', parseAddress),
  overrule: flag('the panel’s finding is wrong: the signers keep their bonds, and the pack stays void'),
  all: flag('with --overrule: all findings that wait against the pack’s committee'),
  ...publicReasonOptions,
}

/** @throws NexusError `usage` */
function requireOneRuling(input: Input<typeof options> & RoleOptions): void {
  const { void: isVoid, uphold, fault, dismissHold, overrule, all } = input
  const problem = [
    overrule && (isVoid || fault || uphold || dismissHold) && '--overrule is a ruling of its own: leave out the others',
    all && !overrule && '--all needs --overrule',
    dismissHold && (isVoid || uphold) && '--dismiss-hold is a ruling of its own: leave out --void and --uphold',
    fault && uphold && 'evidence that is upheld is no fault: give --fault or --uphold',
    !(overrule || dismissHold || fault) &&
      isVoid === uphold &&
      'say how the dispute is decided: give either --void or --uphold',
    input.publishReason &&
      input.asCalls &&
      '--as-calls sends nothing: leave out --publish-reason, and give the same text to `nexus nvm open --reason`, which publishes it',
  ].find(Boolean)
  if (problem) throw inputError('usage', problem)
}

export const rule = transaction({
  description:
    'Decide a dispute or overrule a panel’s finding, as the seats. They can void one report for each window of a feed; a panel decides on what operators sign again.',
  example: `${EXAMPLE_PACK} --void --reason "Two other stations agree with the complaint" --as-calls --rpc $RPC_URL`,
  args: disputedPackArgument,
  options,
  sender: 'role',
  actions: [ruleAction, overrule, liftHold],
  async plan(input, deps) {
    const [{ network }, reason] = [deps, await reasonTextOf(input)]
    requireOneRuling(input)
    const { aepId, all: isAll = false, fault: isFault = false, dismissHold: operator } = input
    const context = { isForRole: true, isForLater: input.asCalls && input.later }
    const given = { context, hasRoleOptions: true, isReasonPrivate: !input.publishReason }
    const effects = { aepId, reasonHash: hashReason(reason) }
    if (input.overrule)
      return planAction(deps, input, overrule, {
        ...given,
        values: { aepId, isAll, reason },
        show: ({ finding: { configVersion, executableAt } }) => ({
          after,
          effects: { ...effects, ruling: isAll ? 'all overruled' : 'overruled', configVersion },
          rows: [
            ['effect', messageText(overrule.about)],
            [
              'possible',
              `until somebody executes the finding, which anyone can from ${formatUtcSeconds(executableAt)}`,
            ],
          ],
        }),
      })
    if (operator) {
      const { configVersion } = await withChainErrors(() => readSigningCommittee(network, aepId))
      return planAction(deps, input, liftHold, {
        ...given,
        values: { committee: configVersion, operator, isFault, reason },
        show: () => ({ effects: { ...effects, ruling: 'hold dismissed', configVersion, operator, isFault }, after }),
      })
    }
    const finding = toFinding({ isVoid: input.void === true, isFault })
    return planAction(deps, input, ruleAction, {
      ...given,
      values: { aepId, finding, reason },
      async show({ dispute }) {
        const rows: Row[] = dispute ? disputeRows(await withSubject(network, dispute)) : [['pack', aepId]]
        if (isFault) rows.push(FAULT, ...(await readSlashingRows(network, aepId)))
        return { effects: { ...effects, ruling: rulingNames[finding] }, rows, after }
      },
    })
  },
})

/** An unknown pack has no forecast. The contract refuses it, unless `--later` asks for the calls all the same. */
async function readSlashingRows(network: CommandNetwork, aepId: Hex): Promise<Row[]> {
  try {
    return slashingRows(await withChainErrors(() => readDisputeReport(network, aepId)))
  } catch (error) {
    if (error instanceof NexusError && error.code === 'no-such-evidence') return []
    throw error
  }
}
