import { amountText } from '@nexus/actions/asset'
import { hashReason } from '@nexus/actions/reasons'
import { hold as holdAction, holdCommittee, open as openAction } from '@nexus/governance/disputes/actions'
import { declaredCommand, planAction } from '../shared/declared.ts'
import { flag } from '../shared/fields.ts'
import { reasonTextOf } from '../shared/reason.ts'
import { transaction } from '../shared/transaction.ts'
import { disputedPackArgument, EXAMPLE_PACK, packArgument, publicReasonOptions } from './options.ts'
import { withSubject } from './subject.ts'
import { costText, subjectRows } from './words.ts'

export const open = declaredCommand(openAction, {
  description:
    'Dispute evidence. Anyone can do this for a bond. You get the bond back if the evidence is ruled void or proved false, and lose it otherwise.',
  example: `${EXAMPLE_PACK} --reason "The station reported 64 mm, not 0" --publish-reason`,
  args: ['aepId'],
  inputs: { ...packArgument, ...publicReasonOptions },
  sender: 'anyone',
  async show({ planned: { dispute }, values: { aepId, reason } }, { network }) {
    const { state, finalAt, cost } = dispute
    const reasonHash = hashReason(reason)
    return {
      effects: { aepId, state, reasonHash, bondAssets: cost?.bondAssets ?? 0n, disputableUntil: finalAt },
      rows: [
        ['pack', aepId],
        ...subjectRows(await withSubject(network, dispute)),
        ['bond', costText(dispute)],
        [
          'effect',
          'payouts wait for a ruling, or until the time for one is over, unless their pool pays during a dispute',
        ],
        ['possible', `until ${finalAt}`],
        ['reason', `${reasonHash} (hash): with --publish-reason, those who rule can read the text`],
      ],
    }
  },
})

export const hold = transaction({
  description:
    'Make the dispute of somebody else last 14 days longer, so that there is time for a ruling. This is possible once, and not if an operator opened it. Operators pay nothing. Anybody else pays a larger bond, and gets it back if the evidence is ruled void or proved false.',
  example: `${EXAMPLE_PACK} --reason "My own computation gives 64 mm"`,
  args: disputedPackArgument,
  options: {
    committee: flag(
      'as an operator, hold all open packs of this pack’s committee instead: once, at the risk of your bond',
    ),
    ...publicReasonOptions,
  },
  sender: 'anyone',
  actions: [holdAction, holdCommittee],
  async plan(input, deps) {
    const [{ aepId }, reason] = [input, await reasonTextOf(input)]
    const given = { values: { aepId, reason }, isReasonPrivate: !input.publishReason }
    const effects = { aepId, reasonHash: hashReason(reason) }
    if (input.committee)
      return planAction(deps, input, holdCommittee, {
        ...given,
        show: ({ configVersion }) => ({
          effects: { ...effects, configVersion },
          rows: [
            [
              'effect',
              'none of its open packs becomes final for 14 days, unless the seats lift the hold; you can do this once',
            ],
            ['risk', 'your operator’s bond, if the seats find that the hold had no grounds'],
            ['next', `dispute a false pack, so that they can rule on it: nexus dispute open ${aepId}`],
          ],
        }),
      })
    return planAction(deps, input, holdAction, {
      ...given,
      show: ({ dispute: { finalAt }, cost: { bondAssets, asset }, isOperator }) => ({
        title: 'Hold a dispute',
        effects: { ...effects, bondAssets, until: finalAt },
        rows: [
          [
            'bond',
            isOperator
              ? 'nothing, since you are an operator'
              : `${amountText(bondAssets, asset)}, returned if the evidence is ruled void or proved false`,
          ],
          ['effect', `without a ruling, the dispute ends 14 days later than ${finalAt}`],
        ],
      }),
    })
  },
})
