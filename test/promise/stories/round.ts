/** Stories of a round with three projects and three donors. One project is disqualified, and its donors are refunded. */
import { placeTellerResults } from '@nexus/chain/teller-results'
import { DAY } from '@nexus/kit/time'
import type { Hex } from 'viem'
import * as sdk from '../../../services/lib/src/index.ts'
import { hash, usd } from '../abis.ts'
import type { Stage } from '../stage.ts'

export const DATES = {
  applyUntil: '2015-02-01',
  contributeFrom: '2015-02-08',
  contributeUntil: '2015-02-22',
  reviewUntil: '2015-03-01',
  payoutUntil: '2015-09-01',
}
const CHEAT = 2
/** A round without a tree of results ignores the leaf's amounts. */
export const leafOf = project => ({
  project,
  raw: 0,
  matched: 0,
  before: { raw: 0, matched: 0, capped: 0, cappedRaw: 0 },
})

/** Notes the other ways in which a donor can give. */
async function noteOtherGifts(stage: Stage, round, donor: Hex) {
  const attestation = await round.read('attestationOf', donor)
  // A gift is one word, and this one takes all back from the first project.
  const gifts = [0n]
  const ballot = { contributor: donor, deadline: stage.now() + DAY, payer: donor, attestation, nonce: 0 }
  await round.may(donor, 'register', attestation)
  await round.may(donor, 'contributeWithPermit', attestation, gifts, [])
  await round.may(
    donor,
    'contributeFor',
    ...(await round.sign([donor], donor, 'contributeFor', ballot, gifts, [], '0x')),
  )
  await round.may(donor, 'voidBallots')
}

/** Plays a round until its match is due. @param variant replaces terms */
async function collectGifts(stage: Stage, variant = {}, hasLostKey = false) {
  const { client, manifest, keeper, token } = stage
  const factory = stage.at('RoundFactory', manifest.funding.factory)
  const reviewer = stage.cast('reviewer', { keys: ['reviewer'] })
  const attester = stage.cast('attester', { keys: ['attester'] })
  const funder = stage.cast('funder', { is: ['funder'] })
  const projects = ['school', 'clinic', 'cheat'].map(name => stage.cast(name, { is: ['project'], keys: ['holder'] }))
  const donors = ['ana', 'ben', 'cem'].map(name => stage.cast(name, { is: ['donor'] }))
  const { gate } = await sdk.deployGate(client, { manifest, attester })
  const terms = {
    version: 1,
    metadataURI: 'data:,Garden',
    asset: 'nxUSD',
    variant: 'capital-constrained',
    milestoneBps: [5000, 5000],
    reviewer,
    gate,
    ...DATES,
    ...variant,
  }
  await stage.decide(...(await sdk.prepareOpenRound(client, { manifest, terms })).calls)
  const round = stage.at('QuadraticRound', factory.events('RoundOpened')[0].round)
  await token.write(funder, 'approve', round.address, usd(1000))
  await round.write(funder, 'fundPool', usd(1000))
  for (const project of projects) {
    await round.write(project, 'applyAsProject', hash(project), 'data:,plan')
    await round.write(reviewer, 'review', project, hash(project), true, hash('fine'))
  }
  await stage.goTo(DATES.contributeFrom)
  // The attester's address is in lower case, as `eth_accounts` returns it.
  for (const [n, recipient] of donors.entries())
    await sdk.attestPerson(client, {
      manifest,
      gate,
      recipient,
      person: `person ${n}`,
      account: attester.toLowerCase(),
    })
  await stage.begin()

  for (const [n, account] of donors.entries()) {
    const donations = [...projects.keys()].map(projectId => ({
      projectId,
      assets: usd(9 + 16 * ((n + projectId) % 2)),
    }))
    await sdk.contribute(client, { manifest, round: round.address, account, donations })
  }
  await noteOtherGifts(stage, round, donors[0])
  await round.may(projects[0], 'leaveRound', 0)
  await factory.may(projects[0], 'reportProgress', round.address, 0, hash('begun'), 'data:,begun')
  await stage.goTo('2015-02-24')
  await round.write(reviewer, 'disqualify', CHEAT, hash('It bought its donors'))
  for (const donor of donors) await round.write(keeper, 'refund', CHEAT, donor, 0)
  await stage.goTo(DATES.reviewUntil)

  for (const projectId of projects.keys())
    for (const donor of donors) stage.serve(round.call('refund', projectId, donor, 0))
  for (const step of ['adoptResult', 'lapse']) stage.serve(round.call(step))
  stage.serve(round.call('refundPool', funder))
  const winners = projects.slice(0, CHEAT)
  for (const [n, to] of winners.entries()) {
    if (n === 0 && hasLostKey) continue
    stage.serve(round.call('endRecipientProposal', n), to)
    stage.serve(round.call('collectContributed', n, 0, to), to)
    stage.serve(round.call('collectMatch', n, to, leafOf(n), []), to)
  }
  return { round, reviewer, funder, winners }
}

/** Pays the gifts and both milestones of the match. */
async function payProjects(stage: Stage, { round, reviewer, funder, winners }) {
  const { keeper } = stage
  for (const [n, to] of winners.entries()) {
    await round.write(keeper, 'collectContributed', n, 0, to)
    await round.write(keeper, 'collectMatch', n, to, leafOf(n), [])
  }
  await round.write(keeper, 'refundPool', funder)
  await round.may(reviewer, 'proposeRecipient', 0, reviewer, hash('It has lost its key'))
  await round.may(reviewer, 'returnPlainTransfer', stage.token.address, reviewer, 0)
  await stage.wait(45)
  await round.may(reviewer, 'forfeit', 0, leafOf(0), [], hash('not built'))
  for (const [n, to] of winners.entries()) {
    await round.write(reviewer, 'release', n, hash('built'))
    await round.write(keeper, 'collectMatch', n, to, leafOf(n), [])
  }
}

/** The contract computes the match. */
export async function round(stage: Stage) {
  const played = await collectGifts(stage)
  await played.round.write(stage.keeper, 'tally', 100n)
  await payProjects(stage, played)
  return ['stranger', 'ana', 'school', 'funder', 'reviewer', 'attester', 'seat']
}

/** The school has lost its key, so the reviewer names a new account for it. The clinic builds nothing, and forfeits a milestone. */
export async function lostProject(stage: Stage) {
  const { keeper } = stage
  const heir = stage.cast('heir', { is: ['project'], keys: ['holder'] })
  stage.watch('commons', stage.manifest.commons, ['commons'])
  const { round, reviewer, winners } = await collectGifts(stage, {}, true)
  await round.write(keeper, 'tally', 100n)
  await round.write(reviewer, 'proposeRecipient', 0, heir, hash('It has lost its key'))
  await round.may(winners[0], 'endRecipientProposal', 0)
  await stage.wait(31)
  await round.write(heir, 'acceptRecipient', 0)
  await round.write(keeper, 'collectContributed', 0, 0, heir)
  await round.write(keeper, 'collectMatch', 0, heir, leafOf(0), [])
  await round.write(reviewer, 'forfeit', 1, leafOf(1), [], hash('not built'))
  await round.write(keeper, 'sendLeftover')
  return ['stranger']
}

/** Plays a round whose match a teller is to post, under the eyes of a guard. */
async function awaitPost(stage: Stage) {
  const teller = stage.cast('teller', { keys: ['teller'] })
  const guard = stage.cast('guard', { keys: ['roundGuard'] })
  const { address, transaction } = placeTellerResults({ teller, guard, postSeconds: 7 * DAY, windowSeconds: 3 * DAY })
  await stage.client.request({ method: 'eth_sendTransaction', params: [{ from: stage.keeper, ...transaction }] })
  const played = await collectGifts(stage, { variant: 'cocm', teller, guard, postDays: 7, windowDays: 3 })
  return { ...played, teller, guard, results: stage.at('TellerResults', address) }
}

/** The teller posts the match in time. */
export async function teller(stage: Stage) {
  const { teller, guard, results, ...played } = await awaitPost(stage)
  const [{ args }] = await results.write(teller, 'post', played.round.address, [usd(200), usd(300), 0n])
  await results.may(guard, 'voidPost', played.round.address, args.root, hash('It is wrong'))
  await stage.wait(3.1)
  await played.round.write(stage.keeper, 'adoptResult')
  await payProjects(stage, played)
  return ['stranger', 'teller', 'guard']
}

/** The teller posts nothing, so the round lapses and its pool returns. */
export async function silentTeller(stage: Stage) {
  const { round, funder } = await awaitPost(stage)
  await stage.wait(60)
  await round.write(stage.keeper, 'lapse')
  await round.write(stage.keeper, 'refundPool', funder)
  return ['school']
}
