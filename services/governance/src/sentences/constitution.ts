/** A call removes conditions by their numbers. Voters need to read them. */
import { constitutionAbi } from '@nexus/chain/abi/Constitution'
import { readEvents } from '@nexus/runtime/events/read'
import { zeroAddress } from 'viem'
import { type Condition, conditionText } from '../condition-text.ts'
import { conditionTopic } from '../effects/caution.ts'
import type { CallContext, Draft } from './fill.ts'
import { callSentences } from './texts.ts'

function draftOf(key: Draft['key'], conditions: string[]): Draft {
  const topics = new Set(conditions.map(one => callSentences[`topic.${conditionTopic(one)}`]))
  return { key, conditions, values: { count: conditions.length, phrases: [...topics].join('; ') } }
}

export const addedConditions = ({ call }: CallContext): Draft => draftOf('addConditions', call.conditions ?? [])

/** Null if a number is free: any condition can take it before the decision is executed. */
export async function removedConditions(context: CallContext): Promise<Draft | null> {
  const byIndex = await readConditions(context)
  const texts: string[] = []
  for (const index of context.arg<bigint[]>('indices')) {
    const condition = byIndex.get(Number(index))
    if (!condition || condition.target === zeroAddress) return null
    texts.push(conditionText(context.names.byAddress, condition))
  }
  return draftOf('removeConditions', texts)
}

/** Numbers are used again, so a past decision is read against the conditions of its time. */
async function readConditions({ network, call, pastBlock }: CallContext): Promise<Map<number, Condition>> {
  const { client, manifest } = network
  const constitution = { address: call.to, abi: constitutionAbi } as const
  if (pastBlock === undefined)
    return new Map((await client.readContract({ ...constitution, functionName: 'conditions' })).entries())
  const added = await readEvents(client, {
    ...constitution,
    eventName: 'ConditionAdded',
    fromBlock: BigInt(manifest.deployedAtBlock),
    toBlock: pastBlock,
    strict: true,
  })
  return new Map(added.map(({ args }) => [Number(args.index), args]))
}
