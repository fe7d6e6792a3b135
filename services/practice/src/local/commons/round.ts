import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { attestCall, attestedData, readGate } from '@nexus/funding/chain/gate'
import { matchRound } from '@nexus/funding/match'
import { roundGatherer } from '@nexus/funding/round'
import { csvText } from '@nexus/kit/csv'
import { readEvents } from '@nexus/runtime/events/read'
import { type Hex, keccak256, parseEventLogs, stringToHex } from 'viem'
import { type Account, accounts } from '../accounts.ts'
import { amount, testToken } from '../faucet.ts'
import { type GovernanceDeps, must } from '../governance/deps.ts'
import { slug } from '../layout.ts'
import type { CommonsOutcome } from '../outcome.ts'
import { until } from '../poll.ts'
import { USD } from '../scenario.ts'
import { openShell } from '../shell.ts'
import { CAP_BPS, type RoundTimes, THRESHOLD } from './decide.ts'

const POOL = 10_000n * USD
const WITHIN_MS = 900_000
/** Project by project, what each of the people gives in whole dollars. */
const wishes = [
  { project: 'river gauges', gifts: [40n, 40n, 40n, 40n, 40n, 40n] },
  { project: 'drought-resistant seed', gifts: [300n, 300n] },
  { project: 'a roof for the mayor', gifts: [0n, 0n, 600n] },
] as const

interface Round {
  round: Hex
  /** Its identity check. */
  gate: Hex
  terms: RoundTimes
}

/**
 * Projects apply and people donate. The keeper closes the round and pays the projects. The match is what anyone computes from the
 * donations, to the unit. What is left goes back to the sponsor, who gives it to the commons.
 */
export async function fundProjects(
  deps: GovernanceDeps,
  { round, gate, terms }: Round,
  say: (detail: string) => void,
): Promise<CommonsOutcome['round']> {
  const { rpc, clock } = deps
  const { reviewer, sponsor, projects } = accounts
  const shell = openShell(deps)
  const token = testToken(deps)
  const applicants = wishes.map(({ project }, index) => ({ project, account: projects[index] as Account })) // one for each wish
  for (const { project, account } of applicants) {
    const dossier = shell.write(`projects/${slug(project)}.md`, `${project}\n`)
    await shell.send(account, `round apply ${round}`, { dossier })
    await shell.send(reviewer, `round accept ${round} ${account.address}`, { dossier, reason: 'it is what it says' })
  }
  await token.mint(sponsor.address, POOL)
  await shell.send(sponsor, ['round', 'fund', round, amount(POOL)])

  say('people donate')
  await clock.moveTo(terms.contributeFrom)
  await donate(deps, { round, gate })
  const refused = await tryFakeIdentities(deps, { round, gate })

  say('the keeper has the match calculated on chain, and pays the projects')
  const gifts = await giftsTo(deps, round)
  const gathered = roundGatherer()
  for (const { project, contributor, assets } of gifts) gathered.add(project, contributor, assets)
  const derived = matchRound('linear', gathered.round(), { budget: POOL, capBps: CAP_BPS })
  const sponsorHad = await token.balanceOf(sponsor.address)
  await clock.moveTo(terms.reviewUntil)
  const receives = (who: Account, assets: bigint, what: string) =>
    until(async () => (await token.balanceOf(who.address)) === assets || undefined, {
      what: `the keeper to pay ${what}`,
      withinMs: WITHIN_MS,
    })
  const results: CommonsOutcome['round']['projects'] = []
  for (const [projectId, { project, account }] of applicants.entries()) {
    const expected = derived.projects.find(one => one.project === `${projectId}`)
    must(expected !== undefined, 'a project got no donation', { project })
    await receives(account, expected.contributed + expected.matched, project)
    const matched = await rpc.client.readContract({
      address: round,
      abi: quadraticRoundAbi,
      functionName: 'matchedOf',
      args: [projectId],
    })
    must(matched === expected.matched, 'a match is not what its donations give', { project, matched })
    results.push({
      project,
      donors: gifts.filter(gift => gift.project === `${projectId}` && gift.assets > 0n).length,
      contributed: `${expected.contributed}`,
      sqrtSum: `${expected.sqrtSum}`,
      matched: `${matched}`,
    })
  }
  await receives(sponsor, sponsorHad + derived.leftover, 'the sponsor what is left over')
  await shell.send(sponsor, ['commons', 'fund', `${derived.leftover} base units`], { source: 'gift', origin: round })
  say(
    `${results.map(({ matched }) => `${BigInt(matched) / USD}`).join(' + ')} matched, the same as computed from the donations; ${derived.leftover / USD} went back to the sponsor, who gave it to the shared fund`,
  )
  return {
    round,
    variant: 'linear',
    budget: `${POOL}`,
    capBps: CAP_BPS,
    projects: results,
    leftover: `${derived.leftover}`,
    refused,
  }
}

type Attested = { attested: { attestation: Hex }[] }

/** The attester confirms the residents in EAS, and each of them donates. */
async function donate(deps: GovernanceDeps, { round, gate }: Omit<Round, 'terms'>): Promise<void> {
  const { attester, people } = accounts
  const shell = openShell(deps)
  const residents = people.map(({ address }, index) => [`${index + 1}`, address])
  const list = shell.write('residents.csv', csvText([['person', 'account'], ...residents]))
  const { attested } = await shell.send<Attested>(attester, `round attest ${gate}`, { list })
  for (const [index, person] of people.entries()) {
    const gifts = wishes.flatMap(({ gifts: each }, projectId) => {
      const assets = (each[index] ?? 0n) * USD
      return assets > 0n ? [`${projectId}=${amount(assets)}`] : []
    })
    await testToken(deps).mint(person.address, 1_000n * USD)
    await shell.send(person, ['round', 'give', round, ...gifts], {
      attestation: attested[index]?.attestation ?? '',
    })
  }
}

/** A resident comes again with a second wallet, and somebody comes whose score is too low. @returns the errors that refuse them */
async function tryFakeIdentities(
  deps: GovernanceDeps,
  { round, gate }: Omit<Round, 'terms'>,
): Promise<CommonsOutcome['round']['refused']> {
  const { rpc } = deps
  const { attester, pretenders } = accounts
  const [twice, nobody] = pretenders
  const shell = openShell(deps)
  const register = (who: Account, attestation = '') =>
    shell.revertReason(who, `round register ${round}`, { attestation })
  const { attested } = await shell.send<Attested>(attester, `round attest ${gate} ${twice.address}`, { person: 1 })
  const secondWallet = await register(twice, attested[0]?.attestation)

  // `nexus round attest` refuses such a score, so this attestation comes from another program
  const lowScore = attestedData(keccak256(stringToHex('nobody')), THRESHOLD - 1n)
  const call = attestCall(await readGate(rpc, gate), nobody.address, lowScore)
  const { logs } = await rpc.client.getTransactionReceipt({ hash: await rpc.send(attester, call) })
  const [low] = parseEventLogs({ abi: call.abi, eventName: 'Attested', logs })
  const belowThreshold = await register(nobody, low?.args.uid)

  must(secondWallet === 'Rounds_IdentityTaken', 'one person could count twice', { secondWallet })
  must(belowThreshold === 'Gate_ScoreTooLow', 'an account with too low a score could count', { belowThreshold })
  return { secondWallet, belowThreshold }
}

/** The final gifts, from the round's events alone. */
async function giftsTo({ rpc, manifest }: GovernanceDeps, round: Hex) {
  const events = await readEvents(rpc.client, {
    address: round,
    abi: quadraticRoundAbi,
    eventName: 'Contributed',
    fromBlock: BigInt(manifest.deployedAtBlock),
    strict: true,
  })
  const latest = new Map<string, { project: string; contributor: Hex; assets: bigint }>()
  for (const { args } of events)
    for (const word of args.gifts) {
      const [project, token, assets] = [word >> 224n, (word >> 112n) & 0xffn, word & ((1n << 112n) - 1n)]
      const gift = { project: `${project}`, contributor: args.contributor, assets }
      latest.set(`${project} ${token} ${args.contributor}`, gift)
    }
  return [...latest.values()]
}
