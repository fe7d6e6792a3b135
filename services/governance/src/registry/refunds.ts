/** Warns the seats of the covers that a decision would leave without evidence. */
import { withChainErrors } from '@nexus/actions/reading'
import { componentRegistryAbi } from '@nexus/chain/abi/ComponentRegistry'
import { listOpenCovers, type OpenCover, sumCovers } from '@nexus/cover/recall/exposure'
import { hasCappingRegistry } from '@nexus/evidence/recall/stops'
import { NexusError } from '@nexus/kit/errors'
import { decodeFunctionData } from 'viem'
import type { GovernedNetwork } from '../contracts.ts'
import type { DecodedCall } from '../decode.ts'
import type { Warning } from '../effects/effect.ts'
import { type Listed, listComponents } from './component.ts'
import { cappableCovers, coversOfFeeds, RECALLED } from './exposure.ts'

function findRefunded(covers: readonly OpenCover[], components: readonly Listed[], { data }: DecodedCall): OpenCover[] {
  const { functionName, args } = decodeFunctionData({ abi: componentRegistryAbi, data })
  if (functionName === 'stopFeeds') return coversOfFeeds(covers, args[0])
  const model = components.find(({ componentId }) => componentId === args?.[0])
  if (!model) return []
  if (functionName !== 'certify') return cappableCovers(covers, model, RECALLED)
  const [, , eql, expiresAt] = args
  return cappableCovers(covers, model, { status: 'certified', eql, expiresAt })
}

/** @param calls those of the component registry that stop feeds, or change a standing to the worse */
export async function warnOfRefunds(network: GovernedNetwork, calls: readonly DecodedCall[]): Promise<Warning[]> {
  try {
    const isStopping = calls.some(call => call.function?.startsWith('stopFeeds('))
    if (!isStopping && !(await hasCappingRegistry(network))) return []
    const covers = await listOpenCovers(network)
    const components = covers.some(({ isCappable }) => isCappable)
      ? await withChainErrors(() => listComponents(network))
      : []
    const refunded = new Map(
      calls.flatMap(call => findRefunded(covers, components, call)).map(one => [one.coverId, one]),
    )
    return sumCovers([...refunded.values()]).map(({ asset: token, count, openAssets, premiumAssets }) => ({
      kind: 'refunds-covers',
      count,
      amount: { assets: openAssets, token },
      premium: { assets: premiumAssets, token },
    }))
  } catch (error) {
    if (!(error instanceof NexusError)) throw error
    return [{ kind: 'covers-unread' }]
  }
}
