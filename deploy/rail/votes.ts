/** Turns the motions that are due into proposals, and says why the others wait. */
import { amountArgument, amountText } from '@nexus/actions/asset'
import { planDocument } from '@nexus/actions/documents'
import type { Call } from '@nexus/governance/call'
import { encodeCalls } from '@nexus/governance/calls-file'
import { contractsOf } from '@nexus/governance/contracts'
import { planProposal } from '@nexus/governance/rail/calls'
import { describeFileChange, readFileChange } from '@nexus/governance/rail/file/changes'
import { ADOPTION, formatProposal, hasFailed, isUnderWay } from '@nexus/governance/rail/file/proposals'
import { formatTitle } from '@nexus/governance/rail/file/repeats'
import { createdProposals } from '@nexus/governance/rail/list'
import type { RailView } from '@nexus/governance/rail/read'
import { checkRailPayments } from '@nexus/governance/treasury/rail'
import { sum } from '@nexus/kit/bigint'
import { canonicalBytes } from '@nexus/kit/canonical'
import { tryAgainError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { planFile, planRemoval } from '../engine/files.ts'
import { type Note, wait, warning } from '../engine/items.ts'
import type { Motion } from './motion.ts'
import { draftRepeat } from './repeat.ts'
import { type Held, schedule, type Vote } from './schedule.ts'
import { type NumberedProposal, sumSpending } from './state.ts'
import { type Clerk, planCallsFile, type RailChange, type RailItem, refusalText, send, shownPath } from './step.ts'
import type { RailWorld } from './world.ts'

type Items = (RailChange | Note)[]

/** What the proposals of one apply share. */
interface Batch {
  /** Of the rail's proposals so far. */
  count: number
  /** What the file says, and its adoption will not bring about. */
  notes: readonly string[]
}

export async function planVotes(
  world: RailWorld,
  found: readonly RailItem[],
): Promise<{ votes: Vote[]; items: Items }> {
  const { rail, proposals, now } = world
  const reservedAssets = sumSpending(world, proposals.filter(isUnderWay))
  const wantedAssets = world.budget.assets
  const opening = rail ? 0n : wantedAssets
  const { assets = opening, leftAssets = opening, renewsAt = null, heldAssets = 0n } = rail?.budget ?? {}
  const { votes: all, held } = schedule({
    ...world,
    motions: found.filter(item => item.kind === 'motion'),
    budget: { assets, leftAssets: leftAssets - reservedAssets, renewsAt, wantedAssets },
  })
  const votes = all.filter(({ motions }) => !motions.every(one => one.isRider))
  const left = held.flatMap(one => explainHeld(world, one))
  const items: Items = [...left]
  for (const proposal of proposals)
    items.push(
      ...(await planFailure(world, proposal, held).catch(error => [
        warning(`proposal ${proposal.number} cannot be repeated now: ${refusalText(error)}`),
      ])),
    )
  const deadlines = held.flatMap(({ kind, motion }) => (kind === 'failed' ? (motion.deadline ?? []) : []))
  const deadline = Math.min(...deadlines.filter(at => at > now))
  if (Number.isFinite(deadline))
    items.push(warning(`a proposal in place of the failed one must be executed before ${formatUtcSeconds(deadline)}`))
  if (!rail) return { votes, items }

  const due = votes.filter(({ proposeAt }) => proposeAt <= now)
  const batch = { count: world.proposalCount, notes: left.map(({ text }) => text) }
  for (const vote of due) items.push(...(await planVote(world, rail, vote, batch)))
  const missing = reservedAssets + sum(due.flatMap(({ motions }) => motions.map(one => one.assets ?? 0n))) - heldAssets
  if (missing > 0n)
    items.push(
      wait(
        `the treasury ${rail.treasury} needs money before the execution: nexus rail fund --rail ${rail.id} --amount "${amountArgument(missing, world.asset)}"`,
      ),
    )
  const next = votes.find(vote => !due.includes(vote))
  if (next) items.push(wait(`the clerk applies again on ${formatUtcSeconds(next.proposeAt)}, for the next vote`))
  return { votes, items }
}

function explainHeld({ asset }: RailWorld, held: Held): Note[] {
  const refuse = (why: string) => [warning(`not proposed: ${held.motion.text}. ${why}`)]
  switch (held.kind) {
    case 'differs':
      return refuse(
        `Proposal ${held.proposal.number} has other terms for it, and is ${held.proposal.state}. ${isUnderWay(held.proposal) ? 'Unless it is cancelled or defeated, your' : 'Your'} edit holds only from the next year`,
      )
    case 'too-late': {
      const remedy = held.motion.ifTooLate ? `: ${held.motion.ifTooLate}` : ''
      return refuse(`It must be executed before ${formatUtcSeconds(held.deadline)}, and no vote is that quick${remedy}`)
    }
    case 'over-budget':
      return refuse(
        `The budget has ${amountText(held.leftAssets > 0n ? held.leftAssets : 0n, asset)} left for it: lower the amount, or raise budget.amount`,
      )
    default:
      return [] // its cause is told
  }
}

/** A vote can fail for want of a quorum. Only a person asks again. */
async function planFailure(world: RailWorld, proposal: NumberedProposal, held: readonly Held[]): Promise<Items> {
  const { number, state } = proposal
  const wanted = held.flatMap(one => (one.kind === 'failed' && one.proposal === proposal ? one.motion : []))
  const isWanted = wanted.some(one => !one.isRider)
  const repeat = isWanted && (await draftRepeat(proposal, wanted, world.now + world.seconds.min))
  const [callsFile, textFile] = [`proposals/${number}-again.json`, `proposals/${number}-again.md`]
  // Once another proposal has taken its place, these would pay twice.
  const removals = [callsFile, textFile].flatMap(name => planRemoval(world.folder, name))
  if (!isWanted) return removals
  if (!repeat) return [...removals, warning(`proposal ${number} is ${state}, and nothing in it can be done now`)]
  return [
    ...planCallsFile(world, callsFile, repeat.calls),
    ...planFile(world.folder, textFile, `${repeat.description}\n`),
    warning(
      `proposal ${number} is ${state}, and apply does not repeat it: change what it asks for. A member can ask again: nexus rail propose --rail ${world.rail?.id} --calls ${shownPath(world, callsFile)} --description ${shownPath(world, textFile)}`,
    ),
  ]
}

async function planVote(world: RailWorld, rail: RailView, vote: Vote, batch: Batch): Promise<Items> {
  const items: Items = []
  const ready = new Map<Motion, Call[]>()
  for (const motion of vote.motions) {
    const isHeld = vote.motions.some(other => motion.requires?.includes(other.key) && !ready.has(other))
    if (isHeld || !motion.createCalls) continue
    try {
      const calls = await motion.createCalls()
      const same = findByHand(world, calls)
      if (same)
        items.push(
          warning(`not proposed: ${motion.text}. Proposal ${same.number} has the same calls, and is ${same.state}`),
        )
      else ready.set(motion, calls)
    } catch (error) {
      items.push(warning(`not proposed: ${motion.text}. ${refusalText(error)}`))
    }
  }
  const motions = [...ready.keys()]
  const isMoreToCome = vote.motions.some(one => !ready.has(one) && !one.canWait)
  if (motions.every(({ key, isRider }) => isRider || (key === ADOPTION && isMoreToCome))) return items
  if (vote.executeAt >= vote.deadline)
    items.push(
      warning(
        `only a vote that passes early can be executed before ${formatUtcSeconds(vote.deadline)}: tell the members`,
      ),
    )
  const text = `propose to ${motions[0]?.text}${motions.length > 1 ? `, and ${motions.length - 1} more` : ''}`
  if (!world.canPropose) return [...items, wait(`${world.sender} lacks the votes, so a member applies, to ${text}`)]
  return [...items, { kind: 'change', text, run: clerk => propose(world, rail, clerk, ready, batch) }]
}

/** A proposal without the file that is under way with these calls, or has failed with no others. */
function findByHand({ proposals }: RailWorld, calls: readonly Call[]): NumberedProposal | undefined {
  if (calls.length === 0) return undefined
  return proposals.findLast(
    one =>
      one.fileHash === null &&
      (isUnderWay(one) || (hasFailed(one) && one.state !== 'canceled' && one.calls.length === calls.length)) &&
      calls.every(call => one.calls.some(other => callId(other) === callId(call))),
  )
}

const callId = ({ to, data }: Call): string => `${to}${data}`.toLowerCase()

async function propose(
  world: RailWorld,
  rail: RailView,
  clerk: Clerk,
  ready: ReadonlyMap<Motion, Call[]>,
  batch: Batch,
) {
  const { network, fileHash } = world
  const motions = [...ready.keys()]
  const notes = (await Promise.all(motions.map(one => one.readNotes?.() ?? []))).flat()
  if (motions.some(({ key }) => key === ADOPTION)) notes.push(...batch.notes)
  await send(clerk, await planDocument(network, "the rail's file", canonicalBytes(world.published)))
  const change = await readFileChange(network, rail, formatProposal({ title: '', motions, notes, fileHash }))
  const title = formatTitle(change ? `${rail.name} (${describeFileChange(change).words})` : rail.name, batch.count)
  const description = formatProposal({ title, motions, notes, fileHash })
  const draft = { calls: orIdleCall(world, rail, [...ready.values()].flat()), description, aepIds: [], effects: null }
  // The file's motions follow from the chain's state, so a payment that equals an earlier one is meant.
  const account = clerk.account.address
  const marked = await checkRailPayments({ chain: network, account }, rail, { ...draft, again: true })
  const { calls } = await planProposal(network, rail, account, { ...draft, description: marked })
  if ((await createdProposals(network, rail)).length > batch.count)
    throw tryAgainError('run-in-progress', 'somebody has just made a proposal, which may be the same: apply again')
  await send(clerk, calls)
  batch.count++
}

function orIdleCall({ network: { manifest } }: RailWorld, rail: RailView, calls: Call[]): Call[] {
  if (calls.length > 0) return calls
  // A governor takes no proposal without a call. This one changes nothing.
  return encodeCalls(
    [{ contract: 'RailTimelock', function: 'setDaoURI', args: [rail.settings.metadataURI] }],
    contractsOf(manifest, rail),
  )
}
