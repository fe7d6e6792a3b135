/** Reads a round's page without its history, so that a donor need not wait for a scan, or for thousands of donations. */
import { findAttester, usesPassport } from '@nexus/funding/chain/admission'
import { listApplicants, readRoundSteps } from '@nexus/funding/chain/applicants'
import { getToken } from '@nexus/funding/chain/tokens'
import { describeWithoutHistory, readRoundHead } from '@nexus/funding/chain/without-history'
import { isRegister } from '@nexus/funding/residents/register'
import type { Address } from 'viem'
import { loadIndexes, MAX_DIRECT_BLOCKS } from '../../chain/events.ts'
import type { Suite } from '../../chain/open.ts'
import { keepOnce } from '../../ui/read.ts'
import type { RoundView } from '../read-page.ts'

/** On a young chain, the whole history of a smaller round comes as quickly. */
const MANY_PROJECTS = 25

/** The last block that an event index covers; undefined without one. */
async function findIndexEnd({ history }: Suite, head: bigint): Promise<bigint | undefined> {
  const ends = (await loadIndexes(history)).map(({ index }) => index.anchor.number).filter(end => end <= head)
  return ends.length > 0 ? BigInt(Math.max(...ends)) : undefined
}

/** @returns null if nobody can donate now, or the history is quick to read */
export async function readEarlyView(suite: Suite, address: Address): Promise<RoundView | null> {
  const head = await readRoundHead(suite, address)
  const { number } = head.block
  const isYoung = number - suite.chain.firstBlock < MAX_DIRECT_BLOCKS
  if (head.phase !== 'contribution' || (isYoung && head.projectCount < MANY_PROJECTS)) return null
  // Dossiers are only in events. They never change once a project is accepted, so an old index gives the right ones.
  const end = isYoung ? number : await findIndexEnd(suite, number)
  const known = end === undefined ? [] : listApplicants(await readRoundSteps(suite, [address], end))
  const { description, applicants } = await describeWithoutHistory(suite, head, known)
  const { state: round, tokens, forecast: said } = description
  const { gate } = round.terms
  const [hasCredits, attester, hasPassport] = await Promise.all([
    keepOnce(`is register ${gate}`, () => isRegister(suite, gate)),
    keepOnce(`attester ${gate}`, () => findAttester(suite, gate)),
    keepOnce(`passport ${gate}`, () => usesPassport(suite, gate)),
  ])
  if (hasCredits || !round.projects.some(({ status }) => status === 'accepted')) return null
  const asset = getToken(description, 0)
  const state = { description, round, asset, tokens, said, differences: [], isPostRight: null, isEarly: true } as const
  return {
    state,
    applicants,
    hasCredits,
    hasPassport,
    body: null,
    isOpen: true,
    attester,
    funders: [],
    money: [],
    afterRemovals: null,
  }
}
