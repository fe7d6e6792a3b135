import { planApprovalOf } from '@nexus/actions/action'
import { amountText, assetAt, parseAmount } from '@nexus/actions/asset'
import { sendPlan, simulateCall } from '@nexus/actions/send-calls'
import {
  cancelRound,
  endHold as endHoldAction,
  holdPayouts,
  prepareOpening,
  requireOpenable,
} from '@nexus/funding/actions/powers'
import { createFundingCalls, createVacancyCheck } from '@nexus/funding/chain/first-funding'
import { findRoundWithTerms } from '@nexus/funding/chain/same-terms'
import { type RoundTerms, tokensOf } from '@nexus/funding/chain/terms'
import { findMissingResults, requireResults } from '@nexus/funding/cocm/deploy'
import { ensureResults } from '@nexus/funding/cocm/ensure'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { draftNotes, findMadeFrom } from '@nexus/runtime/files/own-names'
import { type Address, getAddress } from 'viem'
import { flag, optional, required } from '../shared/fields.ts'
import type { NamedPlan } from '../shared/named-calls.ts'
import { listed } from '../shared/output.ts'
import { sentText, type TransactOptions } from '../shared/transact.ts'
import { transaction } from '../shared/transaction.ts'
import { isExport, isKeyless } from '../shared/unsigned.ts'
import type { Deps, SentCall } from '../shared/write.ts'
import { contextOf } from './chain.ts'
import { decisionOptions, roundCommand } from './declared.ts'
import { EXAMPLE_ROUND, projectArgument } from './fields.ts'
import { readTermsFile } from './terms-file.ts'
import { termsRows } from './text.ts'

export const open = transaction({
  description: 'Open a round. Needs the role FUNDING_ROUNDS, which the admin holds, or the Safe of the seats.',
  example: 'terms.json --rpc $RPC_URL --as-calls',
  args: {
    terms: required(
      'terms',
      'Terms of the round (JSON), described in docs/how-to/rounds.md; they cannot be changed later',
    ),
  },
  options: {
    fund: optional('amount', 'Also pay this into the matching pool, such as "5000 USDC"'),
    again: flag('Open and fund another round, although one was opened on the same terms'),
  },
  sender: 'role',
  async plan(input, deps) {
    const { network } = deps
    const terms = await readTermsFile(network, input.terms)
    if (!input.again && !input.safe) await checkRepetition(deps, terms, input)
    const tokens = await Promise.all(tokensOf(terms).map(token => assetAt(network, token)))
    if (input.safe || input.asCalls || isExport(input)) await requireResults(network, terms)
    const missing = await findMissingResults(network, terms)
    if (missing && !isKeyless(deps.account)) await requireOpenable(contextOf(deps), terms)
    const plan: NamedPlan = {
      ...(missing && { before: () => ensureResults(deps, missing), skipsSimulation: true }),
      title: 'Open a round',
      calls: prepareOpening(contextOf(deps), terms).calls.map(call => ({ ...call, label: call.functionName })),
      effects: { terms },
      rows: [
        ...termsRows({ address: terms.asset, terms, tokens }),
        ...listed('deploys first', missing ? [`the contract of the teller and the guard, at ${terms.results}`] : []),
      ],
      result: round => ({ effects: { round }, rows: [['round', `${round}`]] }),
      after: async sent => `round: ${findOpened(sent)}`,
      notes: sent =>
        draftNotes(network.manifest, [
          { kind: 'round', id: findOpened(sent), owner: `reviewed by ${terms.reviewer}`, file: input.terms },
        ]),
    }
    return input.fund === undefined ? plan : addFunding(deps, plan, terms, { ...input, fund: input.fund })
  },
})

/** A repeated command must not pay twice. Without `--fund`, a second round takes no money, and can be cancelled. */
async function checkRepetition(
  { network, sending }: Deps,
  terms: RoundTerms,
  { terms: file, fund }: { terms: string; fund?: string },
): Promise<void> {
  if (sending?.done.length) return // a resumed run would find its own round
  const round = fund === undefined ? undefined : await findRoundWithTerms(network, terms)
  if (round)
    throw inputError(
      'already-opened',
      `the round ${round} has the terms of ${file} already. If a command was interrupted, repeat it as it was. To add money to the round, run \`nexus round fund\`. To open and fund a second round, add --again`,
      { round },
    )
  const earlier = findMadeFrom(file, 'round', network.manifest)
  if (earlier)
    process.stderr.write(
      `warning: ${file} has opened the round ${earlier.id} already, and this opens another. If that one was a mistake, \`nexus round cancel\` frees its money.\n`,
    )
}

/** The simulation's address is wrong if another round was opened in between. */
function findOpened(sent: readonly SentCall[]): Address {
  const opened = sent.flatMap(({ events }) => events).find(({ event }) => event === 'RoundOpened')
  if (!opened) throw new Error('the transaction opened no round')
  return getAddress(`${opened.args['round']}`)
}

/** A Safe opens and funds in one transaction. A key funds the round that its first transaction has opened. */
async function addFunding(
  deps: Deps,
  opening: NamedPlan,
  terms: RoundTerms,
  input: TransactOptions & { fund: string },
): Promise<NamedPlan> {
  if (!input.safe && (input.asCalls || isExport(input)))
    throw inputError('usage', '--fund needs a key or --safe: otherwise, run `nexus round fund` once the round is open')
  const asset = await assetAt(deps.network, terms.asset)
  const assets = parseAmount(input.fund, asset)
  if (assets === 0n) throw inputError('usage', '--fund needs an amount above 0')
  // Only a Safe needs the round's address in advance, and its teller's contract is there by now.
  const [predicted] = opening.skipsSimulation
    ? [terms.results]
    : await Promise.all(prepareOpening(contextOf(deps), terms).calls.map(call => simulateCall(deps, call)))
  const round = getAddress(`${predicted}`)
  // This refuses an account that lacks the money. A resumed run may have paid it already.
  if (!deps.sending?.done.length) await planApprovalOf(contextOf(deps), { asset, spender: round, assets })
  const plan: NamedPlan = {
    ...opening,
    effects: { ...opening.effects, poolAssets: assets },
    rows: [...opening.rows, ['you pay', `${amountText(assets, asset)} into the matching pool`]],
  }
  if (input.safe)
    return {
      ...plan,
      firstCalls: [createVacancyCheck(round)],
      lastCalls: createFundingCalls(round, asset.address, assets),
    }
  return {
    ...plan,
    async execute(sent) {
      const opened = findOpened(sent)
      const paid = await sendPlan(deps, createFundingCalls(opened, asset.address, assets))
      const json = { effects: { ...plan.effects, round: opened }, transactions: [...sent, ...paid] }
      return { json, text: sentText(true, paid) }
    },
  }
}

export const cancel = roundCommand(cancelRound, {
  description:
    'Cancel a round before its result is final, so that all money can be refunded. Needs the role FUNDING_CANCELLING, which the governance Safe holds.',
  example: `${EXAMPLE_ROUND} --reason "the city lost its budget" --rpc $RPC_URL --as-calls`,
  inputs: decisionOptions,
  sender: 'role',
})

export const hold = roundCommand(holdPayouts, {
  description:
    'Suspend the payouts of a project for up to 30 days. Possible once per project. Needs the role FUNDING_COMPLIANCE, which the governance Safe holds.',
  example: `${EXAMPLE_ROUND} 0 --until 2026-06-30T00:00:00Z --reason "sanctions check" --rpc $RPC_URL --as-calls`,
  args: ['project'],
  inputs: {
    project: projectArgument,
    until: required('time', 'When payouts resume, in UTC, such as 2026-06-30T00:00:00Z'),
    ...decisionOptions,
  },
  sender: 'role',
  show: ({ values }) => ({ effects: { until: formatUtcSeconds(values.until) } }),
})

export const endHold = roundCommand(endHoldAction, {
  description:
    'Resume the suspended payouts of a project early. Needs the role FUNDING_COMPLIANCE, which the governance Safe holds.',
  example: `${EXAMPLE_ROUND} 0 --reason "check passed" --rpc $RPC_URL --as-calls`,
  args: ['project'],
  inputs: { project: projectArgument, ...decisionOptions },
  sender: 'role',
})
