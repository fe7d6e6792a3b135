import { amountText } from '@nexus/actions/asset'
import { formatUtcSeconds } from '@nexus/kit/time'
import { readBudget, readBudgetEndStep } from '@nexus/staking/fees/budgets'
import { required } from '../../shared/fields.ts'
import type { NamedPlan } from '../../shared/named-calls.ts'
import { transaction } from '../../shared/transaction.ts'
import { parseBudgetId } from './budget-id.ts'

export const endBudget = transaction({
  description:
    'Give notice for a budget of yours. It still pays for windows that end within one period. Run this again after the date that it prints, to get the rest back.',
  example: '3',
  args: { id: required('budget', 'number of the budget, as `nexus feed fees` lists it', parseBudgetId) },
  async plan({ id }, { network }): Promise<NamedPlan> {
    const budget = await readBudget(network, id)
    const step = await readBudgetEndStep(network, budget)
    const { assets, asset, sponsor } = budget
    if (step.kind === 'take-back')
      return {
        title: `Return what is left of budget ${id}`,
        calls: [{ contract: 'FeedFees', function: 'takeBack', args: [id] }],
        effects: { budget: `${id}`, assets: `${assets}` },
        rows: [
          ['to', sponsor],
          ['left', amountText(assets, asset)],
        ],
      }
    const freeAt = formatUtcSeconds(step.freeAt)
    return {
      title: `Give notice for budget ${id}`,
      calls: [{ contract: 'FeedFees', function: 'giveNotice', args: [id] }],
      only: sponsor,
      effects: { budget: `${id}`, freeAt },
      rows: [
        ['left', amountText(assets, asset)],
        ['returned', `what is left then, from about ${freeAt} on: run this again`],
      ],
    }
  },
})
