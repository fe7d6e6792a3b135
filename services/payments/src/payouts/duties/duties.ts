import { assetAt, isListedAsset } from '@nexus/actions/asset'
import { type Duty, type DutyArea, type DutyContext, type DutyKind, toDuty } from '@nexus/actions/duty'
import { toSender } from '@nexus/actions/sender'
import { dueFunctionOf, openAssetsOf, readUnfinishedRuns, silentAssetsOf } from '@nexus/cover/runs/late'
import { amountValue } from '@nexus/kit/message'
import { DAY } from '@nexus/kit/time'
import { type Address, isAddressEqual } from 'viem'
import { currencyDecimals } from '../../formats/currency.ts'
import { knownOrders } from '../../store/onchain/known-orders.ts'
import { say } from './messages.ts'
import { answerOrder, approveOrders, listUnanswered, recoverOrders } from './orders.ts'
import { isProvider, readPayouts, readUnordered } from './owed.ts'
import { findRecovery, stopRecovery } from './passkeys.ts'
import { readWithoutRun, reportRun } from './runs.ts'

const order: DutyKind = {
  name: 'payments.order',
  role: 'officer',
  action: approveOrders,
  hasOwnForm: true,
  command: 'fiat order',
}
const recover: DutyKind = { name: 'payments.recover', role: 'officer', action: recoverOrders }
const answer: DutyKind = { name: 'payments.answer', role: 'officer', action: answerOrder }
const report: DutyKind = { name: 'payments.report', role: 'officer', action: reportRun }
const keepAccount: DutyKind = { name: 'payments.stopRecovery', role: 'holder', action: stopRecovery }

const page = '#/payments'

/** The network's officers and the account's step in an order, if it is one of them. */
function findOfficer({ chain: { manifest }, account }: DutyContext) {
  const { officers } = manifest
  if (!officers || ![officers.initiator, officers.approver].some(one => isAddressEqual(one, account))) return undefined
  return { officers, step: isAddressEqual(officers.initiator, account) ? 'sign' : 'approve' } as const
}

async function findOfOfficer(context: DutyContext): Promise<Duty[]> {
  const { chain } = context
  const officer = findOfficer(context)
  if (!officer) return []
  const { officers, step } = officer
  const all = await knownOrders(toSender(context).network)
  const { waiting, singles } = await readWithoutRun(chain, officers, await readPayouts(chain, officers.provider))
  const ordering = { ifSilent: say('ordersSilent'), deadline: null, page, input: {} }
  const duties = [
    ...(await readUnordered(chain, singles, all)).map(({ asset, assets, people, newestCoverId }) => {
      const values = { amount: amountValue(assets, asset), count: people }
      return toDuty(order, newestCoverId, {
        ...ordering,
        task: say(`${step}Task`, values),
        headline: say(`${step}Head`, values),
        consequence: say('peopleWait', values),
      })
    }),
    ...waiting.map(({ asset, assets, id }) => {
      const amount = amountValue(assets, asset)
      return toDuty(order, `${id}:run`, {
        ...ordering,
        task: say(`${step}RunTask`, { amount }),
        headline: say(`${step}Head`, { amount }),
        consequence: ordering.ifSilent,
      })
    }),
  ]
  const runs = await readUnfinishedRuns(chain, { approver: officers.approver })
  const left = [
    ...all
      .filter(one => one.isLeft && isProvider(chain.manifest, officers.provider, one.order.provider))
      .map(({ orderId, order: { asset, assets } }) => ({ id: orderId, asset, assets })),
    ...runs
      .filter(one => dueFunctionOf(one, context.now) === 'abandon')
      .map(one => ({ id: one.runId, asset: one.run.asset, assets: openAssetsOf(one) })),
  ]
  if (!left[0]) return duties
  const amount = await sumByToken(chain, left)
  return [
    ...duties,
    toDuty(recover, left[0].id, {
      task: say('recoverTask', { count: left.length }),
      headline: say('recoverHead', { provider: { account: officers.provider } }),
      ifSilent: say('recoverSilent'),
      ...(amount && { consequence: say('ifUnrecovered', { amount }) }),
      deadline: null,
      page,
      input: {},
    }),
  ]
}

async function findRests(context: DutyContext): Promise<Duty[]> {
  const officer = findOfficer(context)
  if (!officer) return []
  const { readRests } = await import('./rests.ts') // pages load the reader of lists only for officers
  return (await readRests(toSender(context).network, officer.officers)).map(({ currency, amount, people, cover }) => {
    const unit = { symbol: currency, decimals: currencyDecimals(currency) }
    const values = { amount: amountValue(amount, unit), count: people }
    return toDuty(order, `${cover}:rest`, {
      task: say(`${officer.step}Task`, values),
      headline: say(`${officer.step}Head`, values),
      ifSilent: say('restSilent'),
      deadline: null,
      page,
      input: {},
    })
  })
}

/** A stranger can open an order in any token, so only the network's tokens are named. */
async function sumByToken(chain: DutyContext['chain'], items: readonly { asset: Address; assets: bigint }[]) {
  const listed = items.filter(({ asset }) => isListedAsset(chain.manifest, asset))
  const [first, ...others] = await Promise.all(
    [...Map.groupBy(listed, ({ asset }) => asset)].map(async ([asset, same]) =>
      amountValue(
        same.reduce((sum, { assets }) => sum + assets, 0n),
        await assetAt(chain, asset),
      ),
    ),
  )
  return first && others.reduce((one, other) => say('plus', { one, other }), first)
}

/** A bridge answers within minutes. People must step in only when the time is nearly up. */
async function findOfProvider({ chain, account, now }: DutyContext): Promise<Duty[]> {
  if (!chain.manifest.fiatOrders) return []
  const unanswered = await listUnanswered(chain, account, now, now + DAY)
  const [first] = unanswered.filter(one => isListedAsset(chain.manifest, one.order.asset))
  if (!first) return []
  const { assets, asset, answerBy } = first.order
  const amount = amountValue(assets, await assetAt(chain, asset))
  return [
    toDuty(answer, first.orderId, {
      task: say('answerTask', { order: first.orderId, count: unanswered.length }),
      headline: say('answerHead', { amount }),
      ifSilent: say('answerSilent', { amount }),
      consequence: say('ifUnanswered', { amount }),
      deadline: answerBy,
      page,
      input: { order: first.orderId },
    }),
  ]
}

async function findUnreported({ chain, account, now }: DutyContext): Promise<Duty[]> {
  const ending = (await readUnfinishedRuns(chain, { provider: account }))
    .filter(({ run }) => run.answerBy > now && run.answerBy <= now + DAY && isListedAsset(chain.manifest, run.asset))
    .filter(one => silentAssetsOf(one) > 0n)
  return Promise.all(
    ending.map(async one => {
      const asset = await assetAt(chain, one.run.asset)
      const amount = amountValue(silentAssetsOf(one), asset)
      return toDuty(report, one.runId, {
        task: say('reportTask', { run: one.runId }),
        headline: say('reportHead', { amount: amountValue(one.run.assets, asset) }),
        ifSilent: say('answerSilent', { amount }),
        consequence: say('ifUnanswered', { amount }),
        deadline: one.run.answerBy,
        page,
        input: { run: one.runId },
      })
    }),
  )
}

/** It can still be stopped after its delay, until the new passkey signs. */
async function findOfPasskey({ chain, account }: DutyContext): Promise<Duty[]> {
  const recovery = await findRecovery(chain, account)
  if (!recovery) return []
  return [
    toDuty(keepAccount, `${recovery.newKeyHash}:${recovery.readyAt}`, {
      task: say('recoveryTask'),
      headline: say('recoveryHead'),
      ifSilent: say('recoverySilent'),
      consequence: say('ifUnstopped'),
      deadline: recovery.readyAt,
      page: '#/me',
      input: {},
    }),
  ]
}

async function findDuties(context: DutyContext): Promise<Duty[]> {
  const found = await Promise.all([
    context.readItem('what people are owed', () => findOfOfficer(context)),
    context.readItem('the rests of promised payouts', () => findRests(context)),
    context.readItem('unanswered orders', () => findOfProvider(context)),
    context.readItem('unreported runs', () => findUnreported(context)),
    context.readItem('the recovery of this account', () => findOfPasskey(context)),
  ])
  return found.flatMap(duties => duties ?? [])
}

const kinds = [order, recover, answer, report, keepAccount]

export const paymentsArea: DutyArea = {
  title: say('title'),
  kinds,
  actions: kinds.map(kind => kind.action),
  findDuties,
}
