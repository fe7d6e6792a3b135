/** The rail of a new demo: the institutions open it, the city funds it, and its members decide three proposals. */
import { RAIL_FILE_VERSION } from '@nexus/actions/rail-features'
import { findRail } from '@nexus/governance/rail/read'
import { DAY, HOUR } from '@nexus/kit/time'
import { accounts } from '../accounts.ts'
import { endow } from '../commons/endow.ts'
import { amount, testToken } from '../faucet.ts'
import type { Seats } from '../nvm.ts'
import { seconds, USD } from '../scenario.ts'
import { admitted, founders, garage, supplier, voters } from './community.ts'
import { moveAndVote, RAIL } from './motion.ts'
import { mintQuickly, sendQuickly } from './quick.ts'
import type { PlayDeps } from './season.ts'

const GRANT_ASSETS = 12_000n * USD
const BUDGET_ASSETS = 6_000n * USD

/** @param railsUrl where the rail's documents are served */
export async function openValleyRail(deps: PlayDeps, nvm: Seats, railsUrl: string): Promise<void> {
  const { shell, clock, rpc } = deps
  shell.write('play/charter.md', 'This rail prepares the farms of Demo Valley for drought.\n')
  const terms = shell.write('play/rail.json', {
    version: RAIL_FILE_VERSION,
    name: 'Demo Valley',
    metadataURI: `${railsUrl}/rails/${RAIL}/dao.json`,
    charter: 'charter.md',
    founders: founders.map(({ address }) => address),
    reason: 'Each group of the valley has one vote',
    budget: { amount: amount(BUDGET_ASSETS), periodDays: 365 },
    timelockDelaySeconds: DAY,
    voting: {
      delaySeconds: HOUR,
      periodSeconds: 5 * DAY,
      lateQuorumSeconds: DAY,
      quorumPercent: 34,
      superQuorumPercent: 90,
      proposalThreshold: '1',
    },
  })
  const [, calls] = await Promise.all([
    endow(
      rpc,
      [...voters, ...admitted].map(({ account }) => account),
    ),
    shell.calls('rail open', { terms, 'as-calls': true }),
  ])
  await shell.send(accounts.holders[0], 'rail charter publish', { terms })
  const decision = await nvm.open(2, 'The groups of Demo Valley shall run their own rail', calls)
  const yes: ['yes', string] = ['yes', 'Its members are known']
  await nvm.relay(decision, { 0: yes, 1: yes, 2: yes, 3: ['no', 'The budget is large for a first year'], 4: yes })
  await clock.moveTo((await nvm.decisionOf(decision.id)).readyAt)
  await nvm.execute(decision)
}

/** Takes January of 2018. No keeper may run yet. */
export async function runValleyRail(deps: PlayDeps): Promise<void> {
  const { clock } = deps
  const { treasury } = await findRail(deps, RAIL)
  const { address, abi } = testToken(deps)
  await mintQuickly(deps, accounts.city.address, GRANT_ASSETS)
  await sendQuickly(deps, accounts.city, { address, abi, functionName: 'transfer', args: [treasury, GRANT_ASSETS] })

  await clock.moveTo(seconds('2018-01-03'))
  const gauge = await moveAndVote(deps, {
    action: { kind: 'spend', to: supplier.account.address, assets: 800n * USD },
    description: 'Repair the rain gauge\n\nIts funnel is cracked, and every cover of the valley depends on it.',
    ballotOf: voter => (voter === 3 ? ['against', 'We have only one quote'] : ['for']),
  })
  await gauge.execute()

  await clock.moveTo(seconds('2018-01-12'))
  const truck = await moveAndVote(deps, {
    action: { kind: 'spend', to: garage.account.address, assets: 4_500n * USD },
    description: 'Buy a used truck\n\nIt would carry the harvest to the market.',
    ballotOf: voter => (voter === 1 ? ['against', 'It takes most of the budget'] : [voter % 4 ? 'against' : 'for']),
  })
  await truck.endVote()

  await clock.moveTo(seconds('2018-01-21'))
  const admission = await moveAndVote(deps, {
    action: { kind: 'admit', accounts: admitted.map(({ account }) => account.address) },
    description: 'Welcome the beekeepers and the fishers\n\nA drought costs them as much as it costs the farms.',
    ballotOf: voter => [voter === 6 ? 'abstain' : 'for'],
  })
  await admission.execute()
}
