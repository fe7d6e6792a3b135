/** The chain knows which model a feed runs, but not which pack has that model. So a rail enables a pack by its certified models. */
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { findComponent, listComponents } from '@nexus/governance/registry/component'
import { inputError } from '@nexus/kit/errors'
import type { Hex } from 'viem'
import { type Network, reading } from '../shared/network.ts'

/**
 * @param name of an installed pack; or of one model, as `nexus registry list` shows it
 * @throws NexusError `no-certified-model`, `not-a-model`, and those of `findComponent`
 */
export async function findModels(network: Network, name: string): Promise<Hex[]> {
  const pack = loadCatalogue()
    .packs()
    .find(({ id }) => id === name)
  if (!pack) {
    const { kind, componentId } = await reading(() => findComponent(network, name))
    if (kind === 'model') return [componentId]
    throw inputError(
      'not-a-model',
      `${name} is a ${kind}, and enabling it has no effect: name a model, or an installed pack`,
    )
  }
  const codeHashes = new Set(pack.models.map(({ codeHash }) => codeHash))
  const certified = (await reading(() => listComponents(network))).filter(
    ({ kind, status, contentHash }) => kind === 'model' && status === 'certified' && codeHashes.has(contentHash),
  )
  if (certified.length > 0) return certified.map(({ componentId }) => componentId)
  const ids = [...new Set(pack.models.map(({ id }) => id))].join(', ')
  throw inputError(
    'no-certified-model',
    `no model of the pack ${name} is certified on this network. Propose one of ${ids} with \`nexus registry propose --pack ${name} --model ID --sbom FILE --uri URL\`, and ask the NVM to certify it: see docs/how-to/rails.md`,
    { pack: name },
  )
}
