import { messageText } from '@nexus/actions/message'
import { planReason } from '@nexus/actions/reasons'
import { inputError } from '@nexus/kit/errors'
import type { Hex } from 'viem'
import { flag } from '../shared/fields.ts'
import type { NamedPlan } from '../shared/named-calls.ts'
import type { CommandNetwork } from '../shared/network.ts'
import { type ReasonOptions, reasonHashOf, reasonOptions, reasonTextOf } from '../shared/reason.ts'
import type { Plan } from '../shared/write.ts'

export const publicReasonOptions = {
  ...reasonOptions,
  publishReason: flag('Also publish the text of the reason, for ever, in a last transaction'),
}

/** Plans a step with the hash of its reason, and publishes the text after it if asked. @throws NexusError `no-reason`, `usage` */
export async function planWithReason(
  network: CommandNetwork,
  options: ReasonOptions & { publishReason?: true; asCalls?: true },
  planStep: (reasonHash: Hex) => Promise<Plan | NamedPlan>,
): Promise<Plan | NamedPlan> {
  const plan = await planStep(await reasonHashOf(options))
  if (!options.publishReason) return plan
  if (options.asCalls)
    throw inputError(
      'usage',
      '--as-calls sends nothing: leave out --publish-reason, and give the same text to `nexus nvm open --reason`, which publishes it',
    )
  const { calls, warnings } = await planReason(network, await reasonTextOf(options))
  const lastCalls = calls.map(call => ({ ...call, afterOthers: true as const }))
  const note = warnings.map(messageText).join(' ') || 'The text of the reason becomes public for ever.'
  return 'title' in plan
    ? { ...plan, lastCalls, rows: [...plan.rows, ['reason', note]] }
    : { ...plan, calls: [...plan.calls, ...lastCalls], text: `${plan.text}\n${note}` }
}
