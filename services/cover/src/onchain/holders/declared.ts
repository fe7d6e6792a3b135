/** What holders of covers and capital do. */

import { actionCall, defineAction } from '@nexus/actions/action'
import { addressField, amountField, hashField, optionalField, textField } from '@nexus/actions/fields'
import { amountValue, refusal } from '@nexus/actions/message'
import type { PlannedCall } from '@nexus/actions/planned-call'
import { toSender } from '@nexus/actions/sender'
import { readList } from '../../terms/distribution/list.ts'
import { batchesOf } from '../distribution/calls.ts'
import { planHouseholdPayouts } from '../distribution/claims.ts'
import { planFacilityCollection, planOrder } from '../facilities/invest.ts'
import { planCollection } from '../pools/collect.ts'
import { planDeposit } from '../pools/deposit.ts'
import { describePool } from '../pools/describe-pool.ts'
import { parsePoolId } from '../pools/ids.ts'
import { say } from './messages.ts'

type Collection = Pick<Awaited<ReturnType<typeof planCollection>>, 'asset' | 'assets' | 'calls'>

function describeCollection({ calls, assets, asset }: Collection, owner: PlannedCall['address']) {
  if (calls.length === 0) throw refusal('nothing-due', say('nothing'))
  const values = { amount: amountValue(assets, asset), owner: { account: owner } }
  return calls.map(call => actionCall(say(calls.length === 1 ? 'collectCall' : 'collectPart', values), call))
}

export const collectFromPool = defineAction({
  name: 'holder.collect',
  title: say('collect'),
  about: say('collectAbout'),
  who: say('anyone'),
  done: say('collected'),
  fields: { pool: hashField(say('pool')), owner: optionalField(addressField(say('owner'))) },
  async plan({ chain, account }, { pool, owner = account }) {
    const collection = await planCollection(chain, owner, { poolId: parsePoolId(pool), capitalOnly: false })
    return { calls: describeCollection(collection, owner) }
  },
})

export const depositCapital = defineAction({
  name: 'holder.deposit',
  title: say('deposit'),
  about: say('depositAbout'),
  who: say('depositor'),
  done: say('deposited'),
  fields: {
    pool: hashField(say('pool')),
    amount: amountField(
      say('amount'),
      async (chain, { pool = '' }) => (await describePool(chain, parsePoolId(pool))).asset,
    ),
  },
  async plan(context, { pool, amount: assets }) {
    const { calls, asset } = await planDeposit(toSender(context), {
      poolId: parsePoolId(pool),
      assets,
      layer: 'junior',
    })
    return { calls: calls.map(call => actionCall(say('depositCall', { amount: amountValue(assets, asset) }), call)) }
  },
})

export const collectFromFacility = defineAction({
  name: 'holder.collectFromFacility',
  title: say('collect'),
  about: say('collectFacilityAbout'),
  who: say('investor'),
  done: say('collected'),
  fields: { facility: addressField(say('facility')) },
  async plan(context, { facility }) {
    const owner = context.account
    const collection = await planFacilityCollection(toSender(context), { facility, owner, to: owner })
    return {
      calls: describeCollection(collection, owner),
      warnings: collection.warnings.length > 0 ? [say('notRolled')] : [],
    }
  },
})

export const stopStandingOrder = defineAction({
  name: 'holder.stopOrder',
  title: say('stopOrder'),
  about: say('stopOrderAbout'),
  who: say('investor'),
  done: say('orderStopped'),
  fields: { facility: addressField(say('facility')) },
  async plan(context, { facility }) {
    const { calls } = await planOrder(toSender(context), facility, false)
    if (calls.length === 0) throw refusal('no-order', say('noOrder'))
    return { calls: calls.map(call => actionCall(say('stopOrderCall', { facility: `${call.args[0]}` }), call)) }
  },
})

export const payHouseholds = defineAction({
  name: 'holder.payHouseholds',
  title: say('payHouseholds'),
  about: say('payHouseholdsAbout'),
  who: say('anyone'),
  done: say('householdsPaid'),
  fields: { list: textField(say('list'), Number.MAX_SAFE_INTEGER) },
  async plan(context, input) {
    const list = readList(parseJson(input.list))
    const { calls, at } = await planHouseholdPayouts(toSender(context), list.terms, batchesOf(list))
    if (calls.length === 0) throw refusal('nothing-due', say('nothing'))
    const values = { distribution: at.distribution, steps: calls.length }
    return { calls: calls.map((call, n) => actionCall(say('householdsCall', { ...values, step: n + 1 }), call)) }
  },
})

/** `readList` refuses what is no JSON, as it refuses any other wrong content. */
function parseJson(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return text
  }
}
