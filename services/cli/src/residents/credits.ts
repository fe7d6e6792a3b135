import { amountText } from '@nexus/actions/asset'
import { offerCredits, returnCredits as returnAction } from '@nexus/funding/actions/credits'
import type { CreditChoice } from '@nexus/funding/residents/ballot'
import type { Credits } from '@nexus/funding/residents/credits'
import { inputError } from '@nexus/kit/errors'
import { prepareSpendCredits } from '@nexus/lib/actions/spend-credits'
import { commandContext, showAssets } from '../round/declared.ts'
import { EXAMPLE_ROUND, roundArgument } from '../round/fields.ts'
import { declaredCommand } from '../shared/declared.ts'
import { optional, required, requiredList } from '../shared/fields.ts'
import { rows } from '../shared/output.ts'
import { transaction } from '../shared/transaction.ts'
import { parseCount } from './files.ts'

export function creditsText(credits: Credits): string {
  const amount = (assets: bigint) => amountText(assets, credits.asset)
  return rows(`Round ${credits.round} (${credits.phase})`, [
    ['each resident', `${credits.creditsEach} credits of ${amount(credits.creditAssets)}`],
    ['ballots', `${credits.ballots}, which give ${amount(credits.spentAssets)}`],
    ['unused', `${amount(credits.heldAssets)} at ${credits.address}`],
    ['still to fund', amount(credits.missingAssets)],
  ])
}

export const credits = declaredCommand(offerCredits, {
  description:
    "Offer every resident the city's credits in a round whose gate is your register. Voting starts once they are funded. Only the clerk can.",
  example: `${EXAMPLE_ROUND} --each 10 --worth "1 nxUSD"`,
  args: ['round'],
  inputs: {
    round: roundArgument,
    each: required('n', 'Credits for each resident', parseCount),
    worth: required('amount', 'What a project gets for one credit, such as "1 nxUSD"'),
  },
  context: commandContext,
  show: ({
    planned: { calls, register, credits: now, missingAssets },
    values: { each, worth, fund },
    input: { round },
  }) => ({
    title: calls.length > 0 ? 'Offer credits' : 'These credits are offered already',
    effects: { round, credits: now.address, creditsEach: each, creditAssets: worth, missingAssets },
    rows: [
      ['residents', `${register.counts.residents}`],
      ['each gets', `${each} credits of ${amountText(worth, now.asset)}`],
      [fund ? 'you pay' : 'still to fund', `${amountText(missingAssets, now.asset)}, to ${now.address}`],
      ['unused credits', `go back to ${register.treasury}`],
    ],
    after: async () => `credits: ${now.address}`,
  }),
})

function parseChoice(text: string): CreditChoice {
  const [, project, count] = /^(\d+)=(\d+)$/.exec(text) ?? []
  if (project === undefined)
    throw inputError('bad-ballot', `invalid choice "${text}": expected PROJECT=CREDITS, such as 0=3`)
  return { projectId: Number(project), credits: Number(count) }
}

export const vote = transaction({
  description:
    "Spread your credits over projects, with a key instead of the letter's web page. It replaces your earlier ballot.",
  example: `${EXAMPLE_ROUND} 0=7 3=3 --code 0001-7Q2M-XK4D-9TBW-5HRC-E8ZN`,
  args: {
    round: roundArgument,
    choices: requiredList('choices', 'PROJECT=CREDITS; 0=0 withdraws the ballot', parseChoice),
  },
  options: { code: optional('code', 'The code in your letter; only the first time') },
  async plan({ round, choices, code }, { network: { client, manifest }, account }) {
    const { calls } = await prepareSpendCredits(client, { manifest, account, round, choices, code })
    const lines = choices.map(one => [`project ${one.projectId}`, `${one.credits} credits`] as const)
    return { calls, effects: { round, choices }, text: rows('Cast your ballot', lines) }
  },
})

export const returnCredits = declaredCommand(returnAction, {
  description: "Send a round's unused credits back to the treasury, once voting is over. Anyone can do this.",
  example: EXAMPLE_ROUND,
  args: ['round'],
  inputs: { round: roundArgument },
  sender: 'anyone',
  context: commandContext,
  show: ({ planned: { register, credits: now }, input: { round } }) => ({
    effects: { round, treasury: register.treasury },
    result: showAssets('amount', now.asset),
  }),
})
