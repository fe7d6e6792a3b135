/** A plan pays only those who hold its covers when the season begins. Its manager need not be a member. */
import { type Duty, type DutyContext, toDuty } from '@nexus/actions/duty'
import { decodePoolTerms } from '@nexus/cover/onchain/pools/pool-terms'
import { coverPoolsOf, tokenIdText } from '@nexus/cover/onchain/pools/read'
import { amountValue } from '@nexus/kit/message'
import { DAY } from '@nexus/kit/time'
import { readEvents } from '@nexus/runtime/events/read'
import type { Hex } from 'viem'
import type { Rail } from '../../contracts.ts'
import { readDecisionSeconds } from '../actions/limits.ts'
import { readLoggedProposals } from '../activity.ts'
import { nameOf, numberOf } from '../declared/common.ts'
import { listVotedPools, parseProposalText, type VotedPool } from '../file/proposals.ts'
import { listRails } from '../list.ts'
import { say } from '../messages.ts'
import { kinds } from './kinds.ts'

/** The pools whose free covers only the account can give out, and whose season has not begun. */
async function readManagedPools({ chain: { client, manifest }, account, now }: DutyContext): Promise<Hex[]> {
  if (!manifest.contracts?.['CoverPools']) return []
  const opened = await readEvents(client, {
    ...coverPoolsOf(manifest),
    eventName: 'PoolOpened',
    args: { manager: account },
    fromBlock: BigInt(manifest.deployedAtBlock),
    strict: true,
  } as const)
  return opened.flatMap(({ args }) => {
    const { isManagerSeller, offers } = decodePoolTerms(args.terms)
    const isDue = isManagerSeller && offers.every(({ premiumPpm, from }) => premiumPpm === 0 && now < from)
    return isDue ? tokenIdText(args.poolId) : []
  })
}

async function findDuty({ chain, now }: DutyContext, rail: Rail, voted: VotedPool): Promise<Duty | undefined> {
  // Few accounts have this duty, so pages load the schema of playbooks only for them.
  const { readPoolInForce } = await import('../file/pools.ts')
  const pool = await readPoolInForce(chain, voted)
  if (!pool?.playbook || now >= pool.salesEndAt) return undefined
  const { stages, opened, salesEndAt, payeesHash, playbook } = pool
  const isPlan = playbook.kind === 'plan'
  const assets = isPlan
    ? stages
        .filter(({ ability }) => ability === 'awaits-payees')
        .reduce((total, { budgetAssets, namedAssets }) => total + budgetAssets - namedAssets, 0n)
    : opened.freeAssets
  if (assets === 0n) return undefined
  const values = { ...nameOf(rail), amount: amountValue(assets, opened.asset) }
  const needsVote = isPlan && !payeesHash
  const proposeBy = needsVote ? salesEndAt - (await readDecisionSeconds(chain, rail)).usual - DAY : salesEndAt
  // The start of the sales makes it a new duty, of which the manager is told again.
  const step = needsVote ? 'list' : now < opened.startsAt ? 'wait' : 'buy'
  return toDuty(kinds.payees, `${rail.id}:${pool.poolId}:${step}`, {
    task: needsVote ? say('listTask', values) : say('payeesTask', { ...values, time: { at: opened.startsAt } }),
    ifSilent: say('payeesSilent'),
    deadline: now < proposeBy ? proposeBy : salesEndAt,
    page: `#/rail/${rail.id}`,
    input: numberOf(rail),
  })
}

export async function findPayeeDuties(context: DutyContext): Promise<Duty[]> {
  const { chain, readItem } = context
  const managed = await readManagedPools(context)
  if (managed.length === 0) return []
  const proposals = await readLoggedProposals(chain, await listRails(chain))
  const executed = proposals.filter(({ closedAs }) => closedAs === 'executed')
  const found = [...Map.groupBy(executed, ({ rail }) => rail)].flatMap(([rail, own]) =>
    listVotedPools(own.map(({ created }) => ({ ...created, ...parseProposalText(created.description) })))
      .filter(({ poolId }) => managed.includes(poolId))
      .map(voted => readItem(`the payees of pool ${voted.poolId}`, () => findDuty(context, rail, voted))),
  )
  return (await Promise.all(found)).flatMap(duty => duty ?? [])
}
