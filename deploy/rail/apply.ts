/** Plan and apply of a rail's file. */
import { withChainErrors } from '@nexus/actions/reading'
import { eventsAndErrorsAbi } from '@nexus/governance/contracts'
import { tryAgainError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { writeNotes } from '@nexus/runtime/files/own-names'
import { systemClock } from '@nexus/runtime/service/clock'
import type { Address, Hex, LocalAccount, PublicClient } from 'viem'
import { listTexts } from '../engine/items.ts'
import { applySteps, planSteps, withApplyLock } from '../engine/run.ts'
import { awaitEarlier } from '../network/carry-out.ts'
import { type RailDeps, readInput } from './input.ts'
import { draftRailNotes } from './notes.ts'
import { type RailItem, type RailStep, refusalText } from './step.ts'
import { planProposals } from './steps/proposals.ts'
import { railSteps } from './steps.ts'
import { planVotes } from './votes.ts'
import { type RailWorld, readRailWorld } from './world.ts'

export type { RailDeps }

export interface PlannedVote {
  motions: string[]
  proposeFrom: string
  /** If it is proposed then, and the voters take all their time. */
  executedAt: string
  deadline: string | null
  needsConsent: boolean
}

/** Null: it does not exist yet. */
export interface RailPlan {
  name: string
  fileHash: Hex
  rail: number | null
  treasury: Address | null
  register: Address | null
  round: Address | null
  pools: Record<string, Hex | null>
  facts: string[]
  changes: string[]
  /** Those that are not proposed yet. */
  votes: PlannedVote[]
  permanent: string[]
  waits: string[]
  warnings: string[]
}

/** Compares a rail's file with the chain. It sends and writes nothing, and needs no key. */
export const planRail = (deps: RailDeps, fileName: string): Promise<RailPlan> =>
  withChainErrors(async () => createPlan(await readRailWorld(await readInput(deps, fileName))))

export interface RailApplyOptions {
  fileName: string
  account: LocalAccount
  say(line: string): void
  /** Gives payees their covers although operators will not measure them. */
  allowUnmeasured?: boolean | undefined
  /** Puts the remedies of a refused change into the words of the caller's face. */
  reword?(error: unknown): unknown
  /** Asked once, if there is something to do. */
  confirm(plan: RailPlan): Promise<boolean>
}

const proposeDue: RailStep = async world => (await planVotes(world, await planSteps(railSteps, world))).items

/**
 * Does all that one key can do now. A change that is refused stops no other.
 * @throws NexusError `run-in-progress`, and whatever `planRail` refuses
 */
export const applyRail = (
  deps: RailDeps,
  { fileName, account, say, confirm, allowUnmeasured, reword = error => error }: RailApplyOptions,
) =>
  withApplyLock(fileName, async () => {
    const { network } = deps
    const input = await readInput(deps, fileName, account.address)
    const client = network.client as PublicClient // it only reads
    if (!(await awaitEarlier({ client, account, clock: systemClock, pollMs: client.pollingInterval })))
      throw tryAgainError(
        'unknown',
        `an earlier transaction of ${account.address} is not mined yet: try again later, or replace it with a wallet`,
      )
    const read = () => readRailWorld(input)
    const first = await read()
    const plan = await createPlan(first)
    const note = (world: RailWorld) => writeNotes(draftRailNotes(world), say)
    const refused: string[] = []
    if (plan.changes.length === 0) return { done: [], refused, left: plan, names: note(first) }
    if (!(await confirm(plan))) return { done: [], refused, left: plan, names: [] }

    async function carryOut(items: RailItem[]): Promise<string[]> {
      const made: string[] = []
      for (const change of items.filter(item => item.kind === 'change'))
        await withChainErrors(() =>
          change.run({ network, account, abi: eventsAndErrorsAbi, say, allowUnmeasured }),
        ).then(
          () => made.push(change.text),
          error => refused.push(`cannot ${change.text}: ${refusalText(reword(error))}`),
        )
      return made
    }
    // The question may have waited for hours, so the world is read again.
    const { done, world } = await applySteps([...railSteps, proposeDue, planProposals], await read(), {
      read,
      carryOut,
    })
    return { done, refused: [...new Set(refused)], names: note(world), left: await createPlan(world) }
  })

async function createPlan(world: RailWorld): Promise<RailPlan> {
  const { rail, round, pools } = world
  const found = await planSteps(railSteps, world)
  const { votes, items } = await planVotes(world, found)
  return {
    name: world.file.name,
    fileHash: world.fileHash,
    rail: rail ? Number(rail.id) : null,
    treasury: rail?.treasury ?? null,
    register: round?.register ?? null,
    round: round?.address ?? null,
    pools: Object.fromEntries(pools.map(({ name, poolId }) => [name, poolId ?? null])),
    facts: found.filter(({ kind }) => kind === 'fact').map(({ text }) => text),
    votes: votes.map(({ motions, proposeAt, executeAt, deadline, needsConsent }) => ({
      motions: motions.map(({ text }) => text),
      proposeFrom: formatUtcSeconds(proposeAt),
      executedAt: formatUtcSeconds(executeAt),
      deadline: Number.isFinite(deadline) ? formatUtcSeconds(deadline) : null,
      needsConsent,
    })),
    ...listTexts([...found.filter(item => item.kind !== 'motion' && item.kind !== 'fact'), ...items]),
  }
}
