/** Says where each project stands, and proposes the subsidy that projects have saved for the next round. */

import { amountText } from '@nexus/actions/asset'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { listPlaybooks } from '@nexus/cover/playbooks/schema'
import { type Dividend, readDividends } from '@nexus/cover/resilience/dividends'
import { roundStatuses } from '@nexus/funding/chain/round'
import { readDecisionSeconds } from '@nexus/governance/rail/actions/limits'
import { readRoundTerms } from '@nexus/governance/rail/actions/rounds'
import { motionKey } from '@nexus/governance/rail/file/proposals'
import type { RailView } from '@nexus/governance/rail/read'
import { inputError } from '@nexus/kit/errors'
import { isAddressEqual } from 'viem'
import { wait, warning } from '../../engine/items.ts'
import { checkProject } from '../projects.ts'
import { callsOf, fact, type RailItem, type RailStep } from '../step.ts'
import type { RailWorld } from '../world.ts'

const PPM_PER_PERCENT = 10_000

export const planProjects: RailStep = async ({ network, rail, file, book, year, pools }) => {
  const signals = new Set(listPlaybooks(book, 'cover').map(([, { signal }]) => signal))
  const items: RailItem[] = []
  for (const [name, project] of Object.entries(file.projects)) {
    if (!signals.has(project.signal))
      throw inputError(
        'bad-project',
        `projects.${name}: no cover pays on the signal "${project.signal}"; use one of: ${[...signals].join(', ')}`,
      )
    if (!rail) continue
    const lack = await checkProject({ network, rail, file }, name, project)
    if (!lack) items.push(fact(`projects.${name}: ${project.engineer} has signed that it holds ${project.holds}`))
    else if (project.from > year) items.push(fact(`projects.${name}, before ${project.from}: ${lack}`))
    // A pool that is not open yet waits, and says why.
    else if (pools.some(({ signal, poolId }) => poolId && signal === project.signal))
      items.push(warning(`projects.${name} has no valid signature, so sell only the old trigger: ${lack}`))
  }
  return items
}

export const planDividends: RailStep = async world => {
  const { network, rail, file } = world
  if (!rail || !file.dividend) return []
  const { number } = await network.client.getBlock()
  const items: RailItem[] = []
  for (const dividend of await readDividends(network, rail, number))
    if (!dividend.round) items.push(...(await planDividend(world, rail, dividend)))
  return items
}

async function planDividend(world: RailWorld, rail: RailView, dividend: Dividend): Promise<RailItem[]> {
  const { poolId, finalAt, assets, asset } = dividend
  const isFinal = world.now >= finalAt
  const notes = describeSavings(dividend, isFinal)
  if (isFinal && assets === 0n) return world.pools.some(pool => pool.poolId === poolId) ? notes.map(fact) : []
  const next = await findNextRound(world, rail, dividend)
  const planned = world.round && !world.round.address ? [world.round.key] : []
  // The round is not in the text, so that a defeated dividend does not come back with the round after it.
  const text = `add the resilience dividend${isFinal ? ` of ${amountText(assets, asset)}` : ''} to the next round`
  if (!next && planned.length === 0) return [...notes.map(fact), wait(`the file needs a later round, to ${text}`)]
  return [
    ...notes.map(fact),
    {
      kind: 'motion',
      key: motionKey('dividend', poolId),
      text,
      assets,
      notBefore: finalAt,
      deadline: next?.reviewUntil,
      after: next ? [] : planned,
      createCalls: isFinal && next ? callsOf(world, { kind: 'fundRound', round: next.round, assets }) : undefined,
      readNotes: async () => [...notes, 'Anybody can compute the dividend again with `nexus report rails`'],
    },
  ]
}

/** The rail's first round whose match is still open after a vote. */
async function findNextRound({ network, now }: RailWorld, rail: RailView, { finalAt, asset }: Dividend) {
  const { usual } = await readDecisionSeconds(network, rail)
  for (const round of rail.rounds) {
    const { reviewUntil, asset: token } = await readRoundTerms(network, round)
    if (reviewUntil <= Math.max(now, finalAt) + usual || !isAddressEqual(token, asset.address)) continue
    const status = await network.client.readContract({ address: round, abi: quadraticRoundAbi, functionName: 'status' })
    if (roundStatuses[status] === 'open') return { round, reviewUntil }
  }
  return undefined
}

const describeSavings = ({ savings, asset }: Dividend, isFinal: boolean): string[] =>
  savings.map(({ moved, old, premiumAssets, subsidyAssets, feeAssets }) => {
    const amount = (assets: bigint) => amountText(assets, asset)
    const price = `${moved.place} pays ${moved.premiumPpm / PPM_PER_PERCENT} % with the moved trigger, and ${old.premiumPpm / PPM_PER_PERCENT} % with the old one`
    if (!isFinal) return price
    return `${price}. On ${amount(moved.soldAssets)} insured, households keep ${amount(premiumAssets - subsidyAssets)}; the rail saves ${amount(subsidyAssets)} of subsidy, and loses ${amount(feeAssets)} of fees`
  })
