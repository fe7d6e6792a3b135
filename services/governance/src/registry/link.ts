/** Links a feed to its model. On a registry before 0.6.0 a link also caps the feed, so it must leave no cover without evidence. */
import { componentRegistryAbi } from '@nexus/chain/abi/ComponentRegistry'
import { canBeCapped } from '@nexus/cover/recall/cap-risk'
import { listOpenCovers, narrowCovers } from '@nexus/cover/recall/exposure'
import { readComponentStanding } from '@nexus/cover/recall/standing'
import { inputError } from '@nexus/kit/errors'
import { type Hex, keccak256 } from 'viem'
import type { GovernedNetwork } from '../contracts.ts'
import { componentKinds } from './component.ts'
import { registryAt } from './contracts.ts'

/** Reads the code hash that a published feed names, and the standing of the model that holds it. That is null for uncertified code. */
export async function readModelOf(network: GovernedNetwork, specification: Hex) {
  const { client, manifest } = network
  const registry = { address: registryAt(manifest, 'component'), abi: componentRegistryAbi } as const
  const codeHash = await client.readContract({ ...registry, functionName: 'codeHashIn', args: [specification] })
  const args = [componentKinds.indexOf('model'), codeHash] as const
  const holder = await client.readContract({ ...registry, functionName: 'holderOf', args })
  return { codeHash, model: await readComponentStanding(network, holder) }
}

/** @throws NexusError `would-cap` */
export async function requireHarmlessLink(network: GovernedNetwork, specification: Hex): Promise<void> {
  const feedId = keccak256(specification)
  const { model } = await readModelOf(network, specification)
  if (!model) return // the contract refuses it
  const harmed = narrowCovers(
    await listOpenCovers(network),
    // The cap that a link gives is that of today. A certificate that ends later is the seats' duty.
    (need, { isCappable }) => isCappable && need.feedId === feedId && canBeCapped(model, { ...need, dueAt: 0 }),
  )
  const [first] = harmed
  if (!first) return
  throw inputError(
    'would-cap',
    `the link would cap feed ${feedId} below the level of its evidence, so that cover ${first.coverId} would be refunded instead of paid. The seats must first certify its model ${model.componentId} for that level`,
    { feedId, componentId: model.componentId, coverIds: harmed.map(({ coverId }) => coverId) },
  )
}
