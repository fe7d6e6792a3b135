import type { RoundsChain } from '@nexus/actions/successors'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { roundFactoryAbi } from '@nexus/chain/abi/RoundFactory'
import type { Hex } from '@nexus/kit/canonical'
import { DAY, HOUR } from '@nexus/kit/time'
import { type ContractFunctionReturnType, parseAbi, zeroHash } from 'viem'
import type { Job, KeeperCall, Plan, View } from '../tasks/job.ts'
import { planPlainTransfers } from './plain-transfers.ts'
import { possible } from './possible.ts'
import { planRemovals, refundCommand } from './removed-donors.ts'
import { ROUND, type RoundHistory, readRoundHistory, roundSources } from './round-events.ts'
import { planTellerPost, storesAmounts } from './teller-posts.ts'

/** The result of a round whose match is computed off chain, as its donations give it. */
export interface PostedResult {
  root: Hex
  /** Only of a COCM round: what its teller must post. */
  amounts?: readonly bigint[]
  /** The arguments of `collectMatch` that prove a project's match. */
  lineOf(projectId: number): { leaf: unknown; path: readonly Hex[] }
}

export interface RoundsDeps {
  /** The RoundFactory. */
  factory: Hex
  /** The keeper's own. It posts the match of the rounds that name it as their teller. */
  account?: Hex | undefined
  /** The rounds that events have named. */
  known(): readonly string[]
  /** For reads of a round's gate, which can be a stranger's contract. */
  chain: RoundsChain
  /** The keeper is part of the core, which does not import funding. Without it, it leaves posted results to people. */
  postedResultOf?: ((round: Hex) => Promise<PostedResult>) | undefined
}

type Terms = ContractFunctionReturnType<typeof roundFactoryAbi, 'view', 'termsOf'>
type Project = ContractFunctionReturnType<typeof quadraticRoundAbi, 'view', 'projectOf'>

const [MATCHED, CANCELLED] = [3, 4]
const [ACCEPTED, DISQUALIFIED] = [1, 2]
const FIRST_POSTED_VARIANT = 4
/** Projects that one transaction adds up. */
const TALLY_PROJECTS = 200n
/** Calls that are simulated in one look. */
const MAX_TRIED = 500
const MAX_STEPS = 50
/** Anyone can become a funder with one base unit, so projects and donors go first. */
const [PROJECT_WEIGHT, DONOR_WEIGHT, FUNDER_WEIGHT] = [10_000, 100, 1]

const MAX_CREDITS_GAS = 500_000

const creditsAbi = parseAbi(['function returnCredits(address round) returns (uint256)'])
const resultsAbi = parseAbi(['function finalResult(address round) view returns (bytes32 root, uint256 matched)'])
/** A round that computes its match on chain ignores the leaf, and a TellerResults reads only its project. */
const noLeaf = { project: 0n, raw: 0n, matched: 0n, before: { raw: 0n, matched: 0n, capped: 0n, cappedRaw: 0n } }

/** Closes funding rounds: computes the match, pays projects, and refunds funders and donors. */
export function createRoundsJob({ factory, account, known, chain, postedResultOf }: RoundsDeps): Job {
  const posted = new Map<string, PostedResult>()

  const stepOf = (
    round: Hex,
    functionName: string,
    args: readonly unknown[],
    command: string,
    weight: number,
  ): KeeperCall => ({
    key: `${functionName}-round:${round}:${args.filter(one => typeof one !== 'object').join(':')}`,
    call: { address: round, abi: quadraticRoundAbi, functionName, args },
    what: `${functionName} of round ${round}`,
    command: `nexus round ${command}`,
    budget: 'rounds',
    weight,
  })

  /** A round without projects cannot start. Rounds of the first four releases refuse this, and refund after their review. */
  async function planUnstarted(round: Hex, view: View, { given, funders }: RoundHistory): Promise<KeeperCall[]> {
    if (given.size > 0) return []
    const [funder = 'FUNDER'] = funders
    const step = stepOf(round, 'cancelUnstarted', [round], `refund-pool ${round} ${funder}`, DONOR_WEIGHT)
    return possible(view, [{ ...step, call: { ...step.call, address: factory, abi: roundFactoryAbi } }])
  }

  /** Returns the credits that residents did not use. A gate can be anybody's contract, so it gets only spare gas. */
  async function planCredits(round: Hex, view: View, { gate }: Terms): Promise<KeeperCall[]> {
    const call = { address: gate, abi: creditsAbi, functionName: 'returnCredits', args: [round] }
    const [answer] = await view.simulate<bigint>([call])
    if (!answer?.ok || !answer.result) return []
    const command = `nexus residents return-credits ${round}`
    return [{ ...stepOf(round, 'returnCredits', [answer.result], '', 0), call, command, maxGas: MAX_CREDITS_GAS }]
  }

  /** Donations are frozen by then, so it is computed once. */
  async function resultOf(round: Hex, view: View): Promise<PostedResult | undefined> {
    const key = `${round} ${view.reorgs}`
    const result = posted.get(key) ?? (await postedResultOf?.(round))
    if (result) posted.set(key, result)
    return result
  }

  async function planMatching(round: Hex, view: View, terms: Terms): Promise<Plan> {
    const now = view.head.timestamp
    if (terms.variant < FIRST_POSTED_VARIANT) {
      const tally = stepOf(round, 'tally', [TALLY_PROJECTS], `push ${round}`, PROJECT_WEIGHT)
      return { steps: [{ ...tally, key: `${tally.key}:${view.head.number}` }], lookAt: now + DAY }
    }
    const lapse = await possible(view, [stepOf(round, 'lapse', [], `lapse ${round}`, PROJECT_WEIGHT)])
    if (lapse.length > 0) return { steps: lapse, lookAt: now + DAY }
    const adoption = stepOf(round, 'adoptResult', [], `adopt ${round}`, PROJECT_WEIGHT)
    const own = (await storesAmounts(view, terms.results)) ? await resultOf(round, view) : undefined
    if (own?.amounts) {
      const { results, reviewUntil } = terms
      return planTellerPost(
        view,
        { round, results, reviewUntil, root: own.root, amounts: own.amounts, adoption },
        account,
      )
    }
    const call = { address: terms.results, abi: resultsAbi, functionName: 'finalResult', args: [round] }
    const [final] = await view.simulate<readonly [Hex, bigint]>([call])
    const skip = (what: string, why: string, command: string): Plan => ({
      skipped: [{ what: `${what} of round ${round}`, why, command }],
      lookAt: now + HOUR,
    })
    if (!final?.ok) return skip('post and conclude the result', 'a post needs a bond', 'nexus fund watch --config FILE')
    // The round can be cancelled until its result is adopted.
    if ((await resultOf(round, view))?.root !== final.result[0])
      return skip('adopt the result', 'the keeper does not compute the same', `nexus round adopt ${round}`)
    return { steps: [adoption], lookAt: now + DAY }
  }

  /** Donations and released milestones that events do not show as paid. */
  async function projectSteps(
    round: Hex,
    view: View,
    terms: Terms,
    projects: readonly Project[],
    history: RoundHistory,
  ) {
    const [root] = await view.read<readonly [Hex]>({ address: round, abi: quadraticRoundAbi, functionName: 'result' })
    const needsProofs = root !== zeroHash && !(await storesAmounts(view, terms.results))
    const result = needsProofs ? await resultOf(round, view) : undefined
    const hasLines = !needsProofs || result?.root === root
    const steps = projects.flatMap(({ status, recipient, released, paid }, id) => {
      if (status !== ACCEPTED) return []
      const command = `collect ${round} ${id}`
      const donations = Array.from({ length: terms.others.length + 1 }, (_, token) => token)
        .filter(token => history.given.has(`${id} ${token}`) && !history.collected.has(`${id} ${token}`))
        .map(token => stepOf(round, 'collectContributed', [id, token, recipient], command, PROJECT_WEIGHT))
      if (!hasLines || released <= paid) return donations
      const { leaf, path } = result?.lineOf(id) ?? { leaf: { ...noLeaf, project: BigInt(id) }, path: [] }
      const match = stepOf(round, 'collectMatch', [id, recipient, leaf, path], command, PROJECT_WEIGHT)
      return [...donations, { ...match, key: `${match.key}:${released}` }]
    })
    const why = 'the keeper does not compute its posted result'
    const skipped = [{ what: `pay the match of round ${round}`, why, command: `nexus round collect ${round} PROJECT` }]
    return { steps, skipped: hasLines ? [] : skipped }
  }

  /** By round: where the next look goes on, if there are more calls than one look tries. */
  const cursors = new Map<Hex, number>()

  async function plan(id: string, view: View): Promise<Plan> {
    const round = id as Hex // its sources name tasks by address
    const now = view.head.timestamp
    const contract = { address: round, abi: quadraticRoundAbi } as const
    const history = readRoundHistory(view.values(ROUND, id))
    if (!history.isOpened) return {} // a reorg took it back
    const [terms, status] = await Promise.all([
      view.read<Terms>({ address: factory, abi: roundFactoryAbi, functionName: 'termsOf', args: [round] }),
      view.read<number>({ ...contract, functionName: 'status' }),
    ])
    const late = (first: KeeperCall | undefined) => {
      const message = `round ${round} has money that waits to be paid. Anyone can go on: ${first?.command}`
      return first ? [{ code: 'payout-late', message, afterSeconds: HOUR }] : []
    }
    if (status !== MATCHED && status !== CANCELLED) {
      const unstarted = now < terms.contributeFrom ? [] : await planUnstarted(round, view, history)
      if (unstarted.length > 0) return { steps: unstarted, overdue: late(unstarted[0]), lookAt: now + DAY }
      if (now < terms.reviewUntil) {
        const removals = await planRemovals(chain, round, view, history, terms)
        const { steps, lookAt } = await planPlainTransfers(chain, round, view, terms)
        return {
          ...removals,
          steps: [...(removals.steps ?? []), ...steps],
          lookAt: Math.min(
            removals.lookAt ?? lookAt,
            lookAt,
            now < terms.contributeFrom ? terms.contributeFrom : lookAt,
          ),
        }
      }
      const matching = await planMatching(round, view, terms)
      return { ...matching, overdue: matching.overdue ?? late(matching.steps?.[0]) }
    }

    const count = Number(await view.read<bigint>({ ...contract, functionName: 'projectCount' }))
    const projects = await Promise.all(
      Array.from({ length: count }, (_, n) =>
        view.read<Project>({ ...contract, functionName: 'projectOf', args: [n] }),
      ),
    )
    const payouts = status === MATCHED ? await projectSteps(round, view, terms, projects, history) : undefined
    const all = [
      ...(payouts?.steps ?? []),
      ...[...history.gifts.values()]
        .filter(({ projectId }) => status === CANCELLED || projects[projectId]?.status === DISQUALIFIED)
        .map(gift =>
          stepOf(
            round,
            'refund',
            [gift.projectId, gift.contributor, gift.token],
            refundCommand(round, gift),
            DONOR_WEIGHT,
          ),
        ),
      ...[...history.owed.values()].map(({ token, to }) =>
        stepOf(round, 'collectOwed', [token, to, to], `owed ${round} ${to}`, DONOR_WEIGHT),
      ),
      stepOf(round, 'sendLeftover', [], `leftover ${round}`, DONOR_WEIGHT),
      ...[...history.funders].map(funder => {
        const refund = stepOf(round, 'refundPool', [funder], `refund-pool ${round} ${funder}`, FUNDER_WEIGHT)
        return { ...refund, key: `${refund.key}:${history.forfeits}` }
      }),
    ]
    const from = cursors.get(round) ?? 0
    const steps = (await possible(view, all.slice(from, from + MAX_TRIED))).slice(0, MAX_STEPS)
    const hasMore = from + MAX_TRIED < all.length
    if (steps.length === 0) cursors.set(round, hasMore ? from + MAX_TRIED : 0)
    if (steps.length === 0 && !hasMore) steps.push(...(await planCredits(round, view, terms)))
    // Time releases the last milestones, and ends holds. The token may accept a refused account again.
    const times = [
      terms.payoutUntil,
      ...projects.map(({ heldUntil }) => heldUntil),
      history.owed.size > 0 ? now + DAY : 0,
    ]
    const next = times.reduce((min, at) => (at > now ? Math.min(min, at) : min), Number.POSITIVE_INFINITY)
    const isUnfinished = steps.length === 0 && hasMore
    const owed = all.find(({ call }) => call.functionName === 'collectOwed')
    return {
      steps,
      skipped: payouts?.skipped ?? [],
      overdue: late(steps[0] ?? owed),
      lookAt: isUnfinished ? now : Number.isFinite(next) ? next : undefined,
    }
  }

  return { kind: ROUND, sources: roundSources(factory, known), plan }
}
