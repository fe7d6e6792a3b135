import { amountText, parseAmount } from '@nexus/actions/asset'
import { offerCredits, returnCredits as returnAction } from '@nexus/funding/actions/credits'
import { getToken, readRoundTokens } from '@nexus/funding/chain/tokens'
import type { CreditChoice } from '@nexus/funding/residents/ballot'
import type { Credits } from '@nexus/funding/residents/credits'
import { inputError } from '@nexus/kit/errors'
import { prepareSpendCredits } from '@nexus/lib/actions/spend-credits'
import { EXAMPLE_ROUND, roundArgument } from '../round/fields.ts'
import { flag, optional, required, requiredList } from '../shared/fields.ts'
import { rows } from '../shared/output.ts'
import { transaction } from '../shared/transaction.ts'
import { simulate } from '../shared/write.ts'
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

export const credits = transaction({
  description:
    "Offer every resident the city's credits in a round whose gate is your register. Voting starts once they are funded. Only the clerk can.",
  example: `${EXAMPLE_ROUND} --each 10 --worth "1 nxUSD"`,
  args: { round: roundArgument },
  options: {
    each: required('n', 'Credits for each resident', parseCount),
    worth: required('amount', 'What a project gets for one credit, such as "1 nxUSD"'),
    fund: flag('Pay what is missing from your own account'),
  },
  async plan({ round, each, worth, fund }, { network, account }) {
    const asset = getToken(await readRoundTokens(network, round), 0)
    const offer = { creditsEach: each, creditAssets: parseAmount(worth, asset) }
    const input = { round, each, worth: offer.creditAssets, fund }
    const plan = await offerCredits.prepare({ chain: network, account: account.address }, input)
    const { calls, register, credits: now, missingAssets } = plan
    return {
      calls,
      effects: { round, credits: now.address, ...offer, missingAssets },
      text: rows(calls.length > 0 ? 'Offer credits' : 'These credits are offered already', [
        ['residents', `${register.counts.residents}`],
        ['each gets', `${each} credits of ${amountText(offer.creditAssets, now.asset)}`],
        [fund ? 'you pay' : 'still to fund', `${amountText(missingAssets, now.asset)}, to ${now.address}`],
        ['unused credits', `go back to ${register.treasury}`],
      ]),
      after: async () => `credits: ${now.address}`,
    }
  },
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

export const returnCredits = transaction({
  description: "Send a round's unused credits back to the treasury, once voting is over. Anyone can do this.",
  example: EXAMPLE_ROUND,
  args: { round: roundArgument },
  sender: 'anyone',
  async plan({ round }, deps) {
    const context = { chain: deps.network, account: deps.account.address }
    const { calls, register, credits: now } = await returnAction.prepare(context, { round })
    const [call] = calls
    const assets = (await simulate(deps, call)) as bigint // as it returns
    return {
      calls: [call],
      effects: { round, assets, treasury: register.treasury },
      text: rows('Return unused credits', [
        ['amount', amountText(assets, now.asset)],
        ['to', register.treasury],
      ]),
    }
  },
})
