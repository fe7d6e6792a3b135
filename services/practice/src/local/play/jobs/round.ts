/** The jobs of a short round: a project applies and is reviewed, and the reviewer removes a ring of false donors. */
import { readFileSync, rmSync } from 'node:fs'
import { roundsOn } from '@nexus/funding/chain/network'
import { roundPage } from '@nexus/funding/chain/parts'
import { readRound } from '@nexus/funding/chain/round'
import { readRoundTokens } from '@nexus/funding/chain/tokens'
import { readApplicants } from '@nexus/funding/review/decisions'
import { DAY } from '@nexus/kit/time'
import { accounts } from '../../accounts.ts'
import { endow } from '../../commons/endow.ts'
import { USD } from '../../scenario.ts'
import { players } from '../cast.ts'
import { households, projects, ring, ringProject } from '../community.ts'
import { attestDonors, giveAs, openFundedRound } from '../open-round.ts'
import type { MoveDeps } from '../pass-season.ts'
import { samples } from '../protocol.ts'
import { type PlayDeps, waitFor } from '../season.ts'
import { type Job, readProgress, updateProgress } from './job.ts'

const entrants = [...projects.slice(0, 2), ringProject]
const RING_PROJECT_ID = entrants.indexOf(ringProject)
const HONEST_DONORS = 8
const ringAccounts = new Set<string>(ring.map(({ account }) => account.address))

/** The reviewer is its attester too, so one role can remove a donor. */
async function openShortRound(deps: PlayDeps): Promise<void> {
  if (readProgress(deps.layout).round) return
  const now = await deps.clock.nowSeconds()
  await endow(deps.rpc, [players.project])
  const { address } = await openFundedRound(deps, {
    name: 'Water for Demo Valley',
    attester: accounts.reviewer,
    entrants,
    times: { applyUntil: now + DAY, contributeUntil: now + 2 * DAY, reviewUntil: now + 6 * DAY },
  })
  await updateProgress(deps.layout, { round: address })
}

function roundOf({ layout }: PlayDeps) {
  const { round } = readProgress(layout)
  if (!round) throw new Error('the round of the jobs is not open yet')
  return round
}

const readState = (deps: PlayDeps) => readRound(roundsOn(deps), roundOf(deps))

export const applyAndReview: Job = {
  prepare: openShortRound,
  async read(deps) {
    const { address, phase, atBlock } = await readState(deps)
    const own = (await readApplicants(deps, address, atBlock)).find(one => one.applicant === players.project.address)
    const page = roundPage(address, own?.applicant)
    if (own?.status === 'accepted') return { step: 'accepted', role: 'reviewer', page, isDone: true }
    if (phase !== 'application' || own?.status === 'removed')
      return { step: 'missed', role: 'reviewer', page, isDone: true }
    if (own?.status === 'waiting') return { step: 'review', role: 'reviewer', page }
    return { step: own ? 'rejected' : 'apply', role: 'project', page }
  },
}

/** Households give as they like. Each account of the ring gives the same to its own project. */
async function collectGifts(deps: PlayDeps): Promise<void> {
  const { address, terms, projects: listed, given } = await readState(deps)
  const known = await readRoundTokens(deps, address)
  const honest = households.slice(0, HONEST_DONORS)
  const attestations = await attestDonors(deps, accounts.reviewer, terms.gate, [...honest, ...ring])
  const open = listed.filter(({ status, projectId }) => status === 'accepted' && projectId !== RING_PROJECT_ID)
  for (const [index, { account }] of [...honest, ...ring].entries()) {
    if (given.some(({ contributor }) => contributor === account.address)) continue
    const gifts = ringAccounts.has(account.address)
      ? [{ projectId: RING_PROJECT_ID, token: 0, assets: 10n * USD }]
      : open
          .filter(({ projectId }) => (index + projectId) % 3 > 0)
          .map(({ projectId }) => ({
            projectId,
            token: 0,
            assets: BigInt(4 + 5 * ((index * (projectId + 2)) % 7)) * USD,
          }))
    if (gifts.length > 0) await giveAs(deps, known, account, gifts, attestations[index])
  }
}

/** The table of the round's report, in which a colleague has marked the ring. */
async function markGroups(deps: PlayDeps): Promise<void> {
  const { layout, shell } = deps
  const file = layout.files('play', samples.ring)
  rmSync(file, { force: true })
  await shell.run(`round report ${roundOf(deps)}`, { groups: shell.relative(file) })
  const marked = readFileSync(file, 'utf8').replace(/^(0x\w{40}),,/gm, (cells, account) =>
    ringAccounts.has(account) ? `${account},yes,` : cells,
  )
  shell.write(`play/${samples.ring}`, marked)
}

const listRingGifts = ({ given }: Awaited<ReturnType<typeof readState>>) =>
  given.filter(({ contributor }) => ringAccounts.has(contributor))

async function letKeeperRefund(deps: MoveDeps, from: number): Promise<void> {
  await deps.clock.moveTo(from)
  await waitFor('the keeper to refund the ring', async () => listRingGifts(await readState(deps)).length === 0)
}

export const removeRing: Job = {
  async prepare(deps) {
    await openShortRound(deps)
    const { terms } = await readState(deps)
    await deps.clock.moveTo(terms.contributeFrom)
    if ((await readState(deps)).phase === 'contribution') await collectGifts(deps)
    await deps.clock.moveTo(terms.contributeUntil)
    await markGroups(deps)
  },
  async read(deps) {
    const round = await readState(deps)
    const at = { role: 'reviewer', page: roundPage(round.address) } as const
    const left = listRingGifts(round)
    if (round.phase !== 'review') return { ...at, step: 'missed', isDone: true }
    if (left.length === 0) return { ...at, step: 'refunded', isDone: true }
    const times = left.map(gift => round.removed.find(({ account }) => account === gift.contributor)?.refundableFrom)
    const from = Math.max(...times.map(time => time ?? Infinity))
    if (from === Infinity) return { ...at, step: 'ring' }
    if (from >= round.terms.reviewUntil) return { ...at, step: 'missed', isDone: true }
    return { ...at, step: 'struck', proceed: () => letKeeperRefund(deps, from) }
  },
}
