/** What a proposal is about, in our own words: its most dangerous call, and the money that it moves. */
import { amountValue, type Message } from '@nexus/cover/onchain/actions/message'
import type { Address } from 'viem'
import type { Network } from '../../contracts.ts'
import { asRailReads, type DecodedCall, decodeCalls } from '../../decode.ts'
import { readMoney } from '../../money.ts'
import { mainCalls } from '../../nvm/act-names.ts'
import { describeAct } from '../../nvm/acts.ts'
import { say as sayOfNvm } from '../../nvm/messages.ts'
import { powersGiven } from '../../powers/given.ts'
import type { LoggedProposal } from '../activity.ts'
import { readBudget } from '../budget.ts'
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

/** Payments from the budget name no token. Null if the proposal does anything else, which could change that token. */
async function readSpending(network: Network, rail: LoggedProposal['rail'], calls: readonly DecodedCall[]) {
  const isSpending = calls.every(call => call.to === rail.treasury && call.function?.startsWith('spend('))
  const budget = isSpending ? await readBudget(network, rail) : null
  if (!budget) return null
  return calls.map(({ args: [to, assets] }) => ({
    asset: budget.asset.address,
    token: budget.asset,
    to: to?.value as Address, // as `spend` has them
    assets: assets?.value as bigint,
  }))
}

export async function readSubject(network: Network, { rail, created }: LoggedProposal): Promise<Message> {
  const calls = await decodeCalls(asRailReads(network.manifest, rail), created.calls)
  const act = describeRailAct(calls)
  const money = (await readSpending(network, rail, calls)) ?? (await readMoney(network, calls))
  const [first] = money
  if (!first || money.some(({ asset }) => asset !== first.asset)) return act
  const total = money.reduce((sum, { assets }) => sum + assets, 0n)
  const amount = amountValue(total, first.token)
  return money.every(({ to }) => to === first.to)
    ? say('actAmount', { act, amount, account: { account: first.to } })
    : say('actTotal', { act, amount })
}
