import { endBudget as action } from '@nexus/staking/fees/actions'
import { readBudget, readBudgetEndStep } from '@nexus/staking/fees/budgets'
import { declaredCommand } from '../../shared/declared.ts'
import { required } from '../../shared/fields.ts'
import { parseBudgetId } from './budget-id.ts'

export const endBudget = declaredCommand(action, {
  description:
    'Give notice for a budget of yours. It still pays for windows that end within one period. Run this again after the date that it prints, to get the rest back.',
  example: '3',
  args: ['id'],
  keys: { budget: 'id' },
  inputs: { id: required('budget', 'number of the budget, as `nexus feed fees` lists it', parseBudgetId) },
  async only(values, { network }) {
    const budget = await readBudget(network, values.budget)
    return (await readBudgetEndStep(network, budget)).kind === 'take-back' ? undefined : budget.sponsor
  },
})
