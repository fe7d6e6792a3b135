import { readFileSync } from 'node:fs'
import { expect } from 'chai'
import type { Page } from 'playwright-core'
import type { RecordedRun } from './support/recorded-run.ts'
import { desktop } from './support/screens.ts'
import { startDemoSession } from './support/session.ts'

/** A page takes a second. Whoever changed its text should not wait the usual 15 minutes to hear of it. */
const MAX_WAIT_MS = 120_000

/** These need a link or a chain that the demo does not make. Their own tests open them. */
const ELSEWHERE = ['agent', 'propose', 'cover', 'pool', 'facility', 'resident']

const SCREENS: Record<string, [address: (run: RecordedRun) => string, shows: string]> = {
  home: [() => '/', 'Last payout: 20,000 nxUSD'],
  payout: [({ outcome }) => `/payout/${outcome.households.payoutTx}`, 'sent on 10 February 2018'],
  receipt: [({ outcome }) => `/r/${outcome.payments.household.receipt}`, '58,050 KES'],
  pools: [() => '/pools', 'Pools that have started'],
  offerPool: [({ outcome }) => `/pool/${outcome.poolId}`, '1,000,000 nxUSD'],
  poolCover: [({ outcome }) => `/cover/${outcome.flood.policyId}`, 'to insure 100 nxUSD (5%)'],
  offers: [() => '/offers', 'near Hualien City'],
  claim: [() => '/claim', 'Collect a share of a payout'],
  account: [({ outcome }) => `/account/${outcome.commons.grievance.practice.complainant}`, '75,000 nxUSD'],
  mine: [() => '/mine', 'Sign in to see what is yours'],
  payouts: [() => '/payouts', '20,000 nxUSD'],
  evidence: [({ outcome }) => `/evidence/${outcome.flood.aepId}`, '4.3 m'],
  readings: [() => '/readings', '4.3 m'],
  packs: [() => '/packs', 'No pack is published'],
  operators: [() => '/operators', 'Example Operator 1'],
  staking: [() => '/staking', 'Example Operator 1'],
  supervision: [() => '/supervision', '200,600 nxUSD'],
  decision: [({ outcome }) => `/decision/${outcome.governance.decision.id}`, 'Open a new rail'],
  decisions: [() => '/decisions', 'No decision is open'],
  nvm: [() => '/decisions/commons', 'Can be granted now'],
  newDecision: [() => '/decision/new', 'Pay a grant'],
  proposal: [
    ({ outcome }) => `/proposal/${outcome.governance.rail.governor}/${outcome.governance.rail.proposalId}`,
    'Change a fee of the rail',
  ],
  newProposal: [({ outcome }) => `/proposal/${outcome.governance.rail.governor}/new`, 'Pay from the budget'],
  rail: [({ outcome }) => `/rail/${outcome.governance.rail.governor}`, '200 nxUSD'],
  rails: [() => '/rails', 'Pacific Northwest Rail'],
  studio: [() => '/studio', 'Design a cover'],
  stop: [() => '/stop', 'It was stopped until 4 May 2018'],
  passkey: [() => '/passkey', 'Make a passkey'],
  me: [() => '/me', 'Fingerprint accounts are not available here'],
  credential: [() => '/credential', 'Arbiter: Example Review Board'],
  complaint: [({ outcome }) => `/complaint/${outcome.commons.grievance.caseId}`, 'The arbiters agreed: 750 nxUSD'],
  round: [({ outcome }) => `/round/${outcome.commons.round.round}`, '1,440 nxUSD'],
  project: [({ outcome }) => `/round/${outcome.commons.round.round}/0`, 'Milestone 1'],
  roundProposal: [
    ({ outcome }) => `/round/${outcome.commons.round.round}/propose/hold?project=0`,
    'A project can be held once',
  ],
  rounds: [() => '/rounds', 'What a valley needs'],
  openRound: [() => '/round/new', 'Open a funding round'],
  payments: [() => '/payments', 'Payments: 41'],
}

describe('the web page', () => {
  let page: Page
  let run: RecordedRun
  const errors: string[] = []

  before(async function () {
    const session = await startDemoSession(this)
    run = session.run
    page = await (await session.browser.newContext({ locale: 'en-KE', ...desktop })).newPage()
    page.on('pageerror', error => errors.push(error.message))
  })
  after(() => page?.context().close())

  it('of each kind is opened here, or elsewhere', () => {
    const tables = ['pages', 'other-pages'].map(name => readFileSync(`dapp/src/${name}.ts`, 'utf8'))
    const kinds = tables.join('').match(/(?<=^ {2})\w+(?=: async )/gm)
    expect([...Object.keys(SCREENS), ...ELSEWHERE]).to.have.members(kinds ?? [])
  })

  for (const [screen, [address, shows]] of Object.entries(SCREENS))
    it(`"${screen}" shows "${shows}" after the demo`, async () => {
      // The query makes the browser load the page anew.
      await page.goto(`${run.url}/?${screen}#${address(run)}`)
      const [main, problems] = [page.locator('main'), page.locator('.problem')]
      await main.filter({ hasText: shows }).or(problems).first().waitFor({ timeout: MAX_WAIT_MS })
      await page.locator('main:not(:has(.loading))').waitFor()
      expect([...errors.splice(0), ...(await problems.allTextContents())]).to.deep.equal([])
    })
})
