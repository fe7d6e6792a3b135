import { assetAt, isListedAsset } from '@nexus/actions/asset'
import { type Duty, type DutyArea, type DutyContext, type DutyKind, toDuty } from '@nexus/actions/duty'
import { amountValue } from '@nexus/actions/message'
import { toSender } from '@nexus/actions/sender'
import { dueFunctionOf, readUnfinishedRuns, silentAssetsOf } from '@nexus/cover/runs/late'
import { DAY } from '@nexus/kit/time'
import { isAddressEqual } from 'viem'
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

async function findOfOfficer(context: DutyContext): Promise<Duty[]> {
  const { chain, account } = context
  const { officers } = chain.manifest
  if (!officers || ![officers.initiator, officers.approver].some(one => isAddressEqual(one, account))) return []
  const all = await knownOrders(toSender(context).network)
  const step = isAddressEqual(officers.initiator, account) ? 'sign' : 'approve'
  const { waiting, singles } = await readWithoutRun(chain, officers, await readPayouts(chain, officers.provider))
  const ordering = { ifSilent: say('ordersSilent'), deadline: null, page, input: {} }
  const duties = [
    ...(await readUnordered(chain, singles, all)).map(({ asset, assets, people, newestCoverId }) =>
      toDuty(order, newestCoverId, {
        ...ordering,
        task: say(`${step}Task`, { amount: amountValue(assets, asset), count: people }),
      }),
    ),
    ...waiting.map(({ asset, assets, id }) =>
      toDuty(order, `${id}:run`, { ...ordering, task: say(`${step}RunTask`, { amount: amountValue(assets, asset) }) }),
    ),
  ]
  const runs = await readUnfinishedRuns(chain, { approver: officers.approver })
  const left = [
    ...all
      .filter(one => one.isLeft && isProvider(chain.manifest, officers.provider, one.order.provider))
      .map(one => one.orderId),
    ...runs.filter(one => dueFunctionOf(one, context.now) === 'abandon').map(one => one.runId),
  ]
  if (!left[0]) return duties
  const facts = { task: say('recoverTask', { count: left.length }), ifSilent: say('recoverSilent') }
  return [...duties, toDuty(recover, left[0], { ...facts, deadline: null, page, input: {} })]
}

/** A bridge answers within minutes. People must step in only when the time is nearly up. */
async function findOfProvider({ chain, account, now }: DutyContext): Promise<Duty[]> {
  if (!chain.manifest.fiatOrders) return []
  const unanswered = await listUnanswered(chain, account, now, now + DAY)
  const [first] = unanswered.filter(one => isListedAsset(chain.manifest, one.order.asset))
  if (!first) return []
  const { assets, asset, answerBy } = first.order
  return [
    toDuty(answer, first.orderId, {
      task: say('answerTask', { order: first.orderId, count: unanswered.length }),
      ifSilent: say('answerSilent', { amount: amountValue(assets, await assetAt(chain, asset)) }),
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
    ending.map(async one =>
      toDuty(report, one.runId, {
        task: say('reportTask', { run: one.runId }),
        ifSilent: say('answerSilent', {
          amount: amountValue(silentAssetsOf(one), await assetAt(chain, one.run.asset)),
        }),
        deadline: one.run.answerBy,
        page,
        input: { run: one.runId },
      }),
    ),
  )
}

/** It can still be stopped after its delay, until the new passkey signs. */
async function findOfPasskey({ chain, account }: DutyContext): Promise<Duty[]> {
  const recovery = await findRecovery(chain, account)
  if (!recovery) return []
  return [
    toDuty(keepAccount, `${recovery.newKeyHash}:${recovery.readyAt}`, {
      task: say('recoveryTask'),
      ifSilent: say('recoverySilent'),
      deadline: recovery.readyAt,
      page: '#/me',
      input: {},
    }),
  ]
}

async function findDuties(context: DutyContext): Promise<Duty[]> {
  const found = await Promise.all([
    context.readItem('what people are owed', () => findOfOfficer(context)),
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
