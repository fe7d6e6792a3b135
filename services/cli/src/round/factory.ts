import type { ActionPlan } from '@nexus/actions/action'
import { assetAt } from '@nexus/actions/asset'
import { hashReason } from '@nexus/actions/reasons'
import { cancelRound, endHold as endHoldAction, holdPayouts, prepareOpening } from '@nexus/funding/actions/powers'
import { tokensOf } from '@nexus/funding/chain/terms'
import { formatUtcSeconds, parseUtcSeconds } from '@nexus/kit/time'
import type { Address } from 'viem'
import { required } from '../shared/fields.ts'
import type { NamedPlan } from '../shared/named-calls.ts'
import { publishOption, reasonOptions, reasonTextOf } from '../shared/reason.ts'
import { transaction } from '../shared/transaction.ts'
import type { Deps } from '../shared/write.ts'
import { contextOf, namedCalls, parseProject, tokensAt, withPublication } from './chain.ts'
import { EXAMPLE_ROUND, projectArgument, roundArgument } from './fields.ts'
import { readTermsFile } from './terms-file.ts'
import { termsRows } from './text.ts'

export const open = transaction({
  description: 'Open a round. Needs the role FUNDING_ROUNDS, which the governance Safe holds.',
  example: 'terms.json --rpc $RPC_URL --as-calls',
  args: {
    terms: required(
      'terms',
      'Terms of the round (JSON), described in docs/how-to/rounds.md; they cannot be changed later',
    ),
  },
  sender: 'role',
  async plan(input, deps) {
    const { network } = deps
    const terms = await readTermsFile(network, input.terms)
    const tokens = await Promise.all(tokensOf(terms).map(token => assetAt(network, token)))
    return {
      title: 'Open a round',
      calls: namedCalls(prepareOpening(contextOf(deps), terms)),
      effects: { terms },
      rows: termsRows({ address: terms.asset, terms, tokens }),
      result: round => ({ effects: { round }, rows: [['round', `${round}`]] }),
      // The simulation's address is wrong if another round was opened in between.
      after: async sent => {
        const opened = sent.flatMap(({ events }) => events).find(({ event }) => event === 'RoundOpened')
        if (!opened) throw new Error('the transaction opened no round')
        return `round: ${opened.args['round']}`
      },
    } satisfies NamedPlan
  },
})

/** Plans a call by which a role acts on a round through the factory. */
async function planPower(
  deps: Deps,
  input: { round: Address } & Parameters<typeof withPublication>[2],
  power: Pick<NamedPlan, 'title' | 'effects' | 'rows'> & { prepare(): Promise<ActionPlan> },
): Promise<NamedPlan> {
  const { round } = input
  await tokensAt(deps.network, round) // fails if there is no such round
  return {
    title: power.title,
    calls: await withPublication(deps, await power.prepare(), input),
    effects: { round, ...power.effects },
    rows: [['round', round], ...power.rows],
  }
}

export const cancel = transaction({
  description:
    'Cancel a round before its result is final, so that all money can be refunded. Needs the role FUNDING_CANCELLING, which the governance Safe holds.',
  example: `${EXAMPLE_ROUND} --reason "the city lost its budget" --rpc $RPC_URL --as-calls`,
  args: { round: roundArgument },
  options: { ...reasonOptions, ...publishOption },
  sender: 'role',
  async plan(input, deps) {
    const reason = await reasonTextOf(input)
    const reasonHash = hashReason(reason)
    return planPower(deps, input, {
      title: 'Cancel a round; all money can be refunded',
      prepare: () => cancelRound.prepare(contextOf(deps), { round: input.round, reason }),
      effects: { reasonHash },
      rows: [['reason hash', reasonHash]],
    })
  },
})

export const hold = transaction({
  description:
    'Suspend the payouts of a project for up to 30 days (180 in rounds of earlier versions). Possible once per project. Needs the role FUNDING_COMPLIANCE, which the governance Safe holds.',
  example: `${EXAMPLE_ROUND} 0 --until 2026-06-30T00:00:00Z --reason "sanctions check" --rpc $RPC_URL --as-calls`,
  args: { round: roundArgument, project: projectArgument },
  options: {
    until: required('time', 'When payouts resume, in UTC, such as 2026-06-30T00:00:00Z'),
    ...reasonOptions,
    ...publishOption,
  },
  sender: 'role',
  async plan(input, deps) {
    const reason = await reasonTextOf(input)
    const reasonHash = hashReason(reason)
    const until = parseUtcSeconds(input.until)
    const projectId = parseProject(input.project)
    return planPower(deps, input, {
      title: 'Suspend the payouts of a project; possible once',
      prepare: () => holdPayouts.prepare(contextOf(deps), { round: input.round, project: projectId, until, reason }),
      effects: { projectId, until: formatUtcSeconds(until), reasonHash },
      rows: [
        ['project', `${projectId}`],
        ['until', `${formatUtcSeconds(until)}; then they go to the same recipient`],
        ['reason hash', reasonHash],
      ],
    })
  },
})

export const endHold = transaction({
  description:
    'Resume the suspended payouts of a project early. Needs the role FUNDING_COMPLIANCE, which the governance Safe holds.',
  example: `${EXAMPLE_ROUND} 0 --reason "check passed" --rpc $RPC_URL --as-calls`,
  args: { round: roundArgument, project: projectArgument },
  options: { ...reasonOptions, ...publishOption },
  sender: 'role',
  async plan(input, deps) {
    const reason = await reasonTextOf(input)
    const reasonHash = hashReason(reason)
    const projectId = parseProject(input.project)
    return planPower(deps, input, {
      title: 'Resume the payouts of a project',
      prepare: () => endHoldAction.prepare(contextOf(deps), { round: input.round, project: projectId, reason }),
      effects: { projectId, reasonHash },
      rows: [
        ['project', `${projectId}`],
        ['reason hash', reasonHash],
      ],
    })
  },
})
