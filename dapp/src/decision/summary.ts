import type { DecodedCall } from '@nexus/governance/decode'
import { PUBLIC_ROLE } from '@nexus/governance/effects/names'
import { actNames, mainCalls } from '@nexus/governance/nvm/act-names'
import { powersGiven } from '@nexus/governance/powers/given'
import type texts from '../rail/words/en.json'
import type { Say } from '../words/messages.ts'

/** One sentence for each thing that calls do, the most dangerous first: many people read only that. What is only carried along, such as a citation, is left to the details. */
export function summaryOf(
  { say }: { say: Say<Extract<keyof typeof texts, `act.${string}`>> },
  calls: readonly DecodedCall[],
  titleOf?: (act: string, call: DecodedCall, general: string | undefined) => string | undefined,
): string[] {
  const sentences = mainCalls(calls).map(call => {
    const { contract, function: signature, data, args } = call
    const name = signature?.split('(')[0]
    const act = `${contract?.split(':')[0]}.${name}`
    const known = actNames[act]
    if (name === 'setTargetFunctionRole' && args[2]?.value === PUBLIC_ROLE) return say('act.everyone')
    const general = known && say(known)
    const title = titleOf?.(act, call, general) ?? general
    if (title) return title
    if (contract && name) return say('act.other', { function: name, contract })
    return say(data === '0x' ? 'act.money' : 'act.unknown')
  })
  const givesControl = powersGiven(calls).some(({ kind }) => kind === 'everything')
  return [...new Set([...(givesControl ? [say('act.control')] : []), ...sentences])]
}
