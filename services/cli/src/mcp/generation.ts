/** On an upgraded network, a tool reads the generation that its arguments name. */
import { generationOf, listGenerations } from '@nexus/chain/generations'
import { inputError } from '@nexus/kit/errors'
import { findNamedGeneration } from '@nexus/lib/find-generations'
import { z } from 'zod'
import type { CommandNetwork } from '../shared/network.ts'
import type { Tool, World } from './tool.ts'

/** For tools whose items have no ID that tells their generation. */
export const generationInput = z
  .int()
  .min(1)
  .optional()
  .describe('Only after an upgrade: which contracts to read. Default: the newest')

async function choose(network: CommandNetwork, args: Record<string, unknown>): Promise<CommandNetwork> {
  const { manifest: newest } = network
  const { generation } = args
  if (typeof generation !== 'number')
    return { ...network, manifest: (await findNamedGeneration(network, Object.values(args))) ?? newest }
  const manifest = listGenerations(newest)[generation - 1]
  if (manifest) return { ...network, manifest }
  throw inputError('usage', `there is no generation ${generation}: the newest is ${generationOf(newest)}`)
}

/** An answer of a tool with `generationInput` says if there are earlier contracts to ask. */
export async function answerInGeneration(
  { input, acts, answer }: Tool,
  args: Record<string, unknown>,
  world: World,
): Promise<object> {
  if (acts) return answer(args, world)
  let earlierCount = 0
  const onChain: World['onChain'] = use =>
    world.onChain(async network => {
      const chosen = await choose(network, args)
      earlierCount = generationOf(chosen.manifest) - 1
      return use(chosen)
    })
  const result = await answer(args, { ...world, onChain })
  if (earlierCount === 0 || !('generation' in input.shape)) return result
  return { ...result, earlier: `earlier contracts have their own: call again with "generation": ${earlierCount}` }
}
