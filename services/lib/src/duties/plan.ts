import { type ActionContext, type ActionPlan, planDeclared } from '@nexus/actions/action'
import type { Duty } from '@nexus/actions/duty'
import type { FieldTexts } from '@nexus/actions/fields'
import { listGenerations } from '@nexus/chain/generations'
import { inputError } from '@nexus/kit/errors'
import { kindOf } from './kinds.ts'

/** Plans a duty's action. @param texts the fields that the duty leaves open @throws Refusal, NexusError `usage` */
export function planDuty(
  context: ActionContext,
  duty: Pick<Duty, 'kind' | 'action' | 'generation'>,
  texts: FieldTexts,
): Promise<ActionPlan> {
  const { action } = kindOf(duty)
  const { input } = duty.action
  const open = Object.keys(action.fields).filter(name => !input[name])
  for (const [name, text] of Object.entries(texts)) {
    if (!open.includes(name)) {
      const advice = open.length > 0 ? `use: ${open.join(', ')}` : 'it needs none'
      throw inputError('usage', `"${name}" is no open field of this duty; ${advice}`, { field: name })
    }
    if (text !== undefined && typeof text !== 'string')
      throw inputError('usage', `expected text in "${name}", but got a ${typeof text}`, { field: name })
  }
  const manifest = duty.generation && listGenerations(context.chain.manifest)[duty.generation - 1]
  return planDeclared(manifest ? { ...context, chain: { ...context.chain, manifest } } : context, action, {
    ...input,
    ...texts,
  })
}
