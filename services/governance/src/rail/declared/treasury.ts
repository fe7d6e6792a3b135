/** How money gets into a treasury. */

import { actionCall, defineAction } from '@nexus/actions/action'
import { type Asset, findAsset, readBalance } from '@nexus/actions/asset'
import { requireCaughtUp } from '@nexus/actions/caught-up'
import { type ActionField, amountField, optionalField } from '@nexus/actions/fields'
import { requireRiskAccepted } from '@nexus/actions/risk'
import { transferCall } from '@nexus/chain/token'
import { amountValue } from '@nexus/kit/message'
import { refusal } from '@nexus/kit/refusal'
import { isAddress } from 'viem'
import type { GovernedNetwork, Rail } from '../../contracts.ts'
import { againField } from '../../treasury/twins.ts'
import { readLoggedProposals } from '../activity.ts'
import { readBudget } from '../budget.ts'
import { say } from '../messages.ts'
import { hasJustGiven } from '../movements.ts'
import { findDebtors, planFetching, planListedFetching } from '../owed.ts'
import { resolveRail } from '../read.ts'
import { checkCall, numberOf, railField, senderOf } from './common.ts'

/** That of its budget, or else the network's first. */
const readOwnAsset = async (network: GovernedNetwork, rail: Rail): Promise<Asset> =>
  (await readBudget(network, rail))?.asset ?? findAsset(network, Object.keys(network.manifest.assets)[0] ?? '')

export const fund = defineAction({
  name: 'rail.fund',
  title: say('fund'),
  about: say('fundAbout'),
  who: say('anyone'),
  done: say('funded'),
  fields: {
    rail: railField,
    amount: amountField(say('amount'), async (chain, texts) =>
      readOwnAsset(chain, await resolveRail(chain, texts['rail']?.trim() || undefined)),
    ),
    again: againField,
  },
  async plan(context, { rail: reference, amount: assets, again }) {
    const { chain, account } = context
    const rail = await resolveRail(chain, reference)
    const { treasury } = rail
    const asset = await readOwnAsset(chain, rail)
    const balance = await readBalance(chain, asset.address, account)
    if (balance < assets) throw refusal('not-enough', say('lacksMoney', { balance: amountValue(balance, asset) }))
    const values = { ...numberOf(rail), amount: amountValue(assets, asset), treasury: { account: treasury } }
    const call = actionCall(say('fundCall', values), transferCall(asset.address, treasury, assets))
    const checked = await checkCall(senderOf(context), call, call.sentence)
    await requireCaughtUp(chain, account)
    const isRepeat = await hasJustGiven(chain, { token: asset.address, from: account, to: treasury, assets })
    return {
      calls: [checked],
      warnings: isRepeat
        ? [requireRiskAccepted({ again }, 'already-funded', say('fundedBefore', { amount: values.amount }))]
        : [],
      effects: { rail: rail.id, treasury, asset: asset.address, assets },
    }
  },
})

const sourceField: ActionField<string> = {
  type: 'code',
  label: say('source'),
  parse: text => text.trim().toLowerCase(),
}

export const collect = defineAction({
  name: 'rail.collect',
  title: say('fetch'),
  about: say('fetchAbout'),
  who: say('anyone'),
  done: say('funded'),
  fields: { rail: railField, source: optionalField(sourceField) },
  async plan({ chain }, input) {
    const rail = await resolveRail(chain, input.rail)
    const debtors = await findDebtors(chain, [rail], await readLoggedProposals(chain, [rail]))
    const planned = debtors
      .filter(({ source }) => input.source === undefined || source.toLowerCase() === input.source)
      .map(async ({ source }) => {
        // A pool in a token that the manifest does not list must be named.
        const due = await (input.source === undefined ? planListedFetching : planFetching)(chain, { rail, source })
        if (!due) return []
        const amount = amountValue(due.assets, due.asset)
        const values = { ...numberOf(rail), amount, source: isAddress(source) ? { account: source } : source }
        return due.calls.map(call => ({ ...call, sentence: say('fetchCall', values) }))
      })
    const calls = (await Promise.all(planned)).flat()
    if (calls.length === 0) throw refusal('nothing-due', say('nothingDue'))
    return { calls, effects: { rail: rail.id, treasury: rail.treasury } }
  },
})
