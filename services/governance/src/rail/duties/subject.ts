/** What a proposal is about, in our own words: its most dangerous call, the money that it moves, and what it changes in the rail's file. */
import type { Message } from '@nexus/kit/message'
import type { Address } from 'viem'
import type { GovernedNetwork } from '../../contracts.ts'
import { asRailReads, type DecodedCall, decodeCalls } from '../../decode.ts'
import { withCarried } from '../../effects/from-arguments.ts'
import { readMoney } from '../../money.ts'
import { describeTable, withMoney } from '../../nvm/act-money.ts'
import { mainCalls } from '../../nvm/act-names.ts'
import { describeAct } from '../../nvm/acts.ts'
import { say as sayOfNvm } from '../../nvm/messages.ts'
import { powersGiven } from '../../powers/given.ts'
import { findUnlisted } from '../../sentences/explain.ts'
import { findArgument } from '../../sentences/fill.ts'
import type { LoggedProposal } from '../activity.ts'
import { readBudget, spendsBudget } from '../budget.ts'
import { type FileChange, hasOnlyIdleCall, readFileChange } from '../file/changes.ts'
import { say } from '../messages.ts'

const acts = new Map([
  ['RailTreasury.spend', say('act.spend')],
  ['RailTreasury.setBudget', say('act.setBudget')],
  ['RailTreasury.subsidise', say('act.subsidise')],
  ['RailTreasury.endSubsidy', say('act.endSubsidy')],
  ['RailTreasury.openRound', say('act.openRound')],
  ['RailTreasury.fundRound', say('act.fundRound')],
  ['RailMembership.admit', say('act.admit')],
  ['RailMembership.remove', say('act.remove')],
  ['RailBook.enablePack', say('act.enable')],
  ['RailBook.disablePack', say('act.disable')],
  ['RailBook.endorse', say('act.endorse')],
  ['RailBook.withdrawEndorsement', say('act.withdrawEndorsement')],
  ['QuadraticRound.review', say('act.review')],
  ['QuadraticRound.release', say('act.release')],
])

function describeRailAct(calls: readonly DecodedCall[]): Message {
  const [first, ...others] = mainCalls(calls)
  const act = acts.get(`${first?.contract?.split(':')[0]}.${first?.function?.split('(')[0]}`)
  if (!act || powersGiven(calls).some(({ kind }) => kind === 'everything')) return describeAct(calls)
  return others.length > 0 ? sayOfNvm('act.more', { act, count: others.length }) : act
}

/** All of it or none, since a small amount must not stand for a large one. Calls on the budget name no token, and a new budget can change it. */
async function readAllMoney(network: GovernedNetwork, rail: LoggedProposal['rail'], calls: readonly DecodedCall[]) {
  const ofTreasury = calls.flatMap(withCarried).filter(({ to }) => to === rail.treasury)
  const spending = ofTreasury.filter(spendsBudget)
  const named = await readMoney(network, calls)
  if (spending.length === 0) return named
  const budget = ofTreasury.some(call => call.function?.startsWith('setBudget('))
    ? null
    : await readBudget(network, rail)
  if (!budget) return []
  const spent = spending.map(call => ({
    asset: budget.asset.address,
    token: budget.asset,
    to: findArgument(call, 'to') as Address | undefined, // only `spend` has it
    assets: findArgument(call, 'assets') as bigint, // each has it
  }))
  // What the timelock gets and passes on, such as a layer's premium, counts once.
  return [
    ...named,
    ...spent.filter(({ to, assets }) => to !== rail.timelock || !named.some(one => one.assets === assets)),
  ]
}

/** The manifest lists no round. */
async function decodeWithRounds(network: GovernedNetwork, { rail, created }: LoggedProposal): Promise<DecodedCall[]> {
  const reading = asRailReads(network.manifest, rail)
  const calls = await decodeCalls(reading, created.calls)
  const { contracts } = await findUnlisted(network, reading.contracts, calls)
  const rounds = contracts.filter(({ name }) => name === 'QuadraticRound')
  return rounds.length === 0
    ? calls
    : decodeCalls({ ...reading, contracts: [...reading.contracts, ...rounds] }, created.calls)
}

function describeChange({ key, topics }: FileChange): Message {
  if (key !== 'file.changes') return say(key)
  const phrases = topics.map(topic => say(`file.${topic}`)).reduce((first, second) => say('listed', { first, second }))
  return say(key, { phrases })
}

export async function readSubject(network: GovernedNetwork, proposal: LoggedProposal): Promise<Message> {
  const { rail, created } = proposal
  const change = await readFileChange(network, rail, created.description)
  if (change && (await hasOnlyIdleCall(network, rail, created))) return describeChange(change)
  const act = await readCallsSubject(network, proposal)
  return change ? say('bothActs', { act, file: describeChange(change) }) : act
}

async function readCallsSubject(network: GovernedNetwork, proposal: LoggedProposal): Promise<Message> {
  const calls = await decodeWithRounds(network, proposal)
  const money = await readAllMoney(network, proposal.rail, calls)
  return describeTable(calls, money) ?? withMoney(describeRailAct(calls), money)
}
