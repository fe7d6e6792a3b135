/** The chain knows which model a feed runs, but not which pack has that model. So a rail enables a pack by its certified models. */

import { withChainErrors } from '@nexus/actions/reading'
import { loadSectorPack } from '@nexus/cover/playbooks/load'
import { listPackModels } from '@nexus/cover/playbooks/models'
import { SECTOR_NAMES } from '@nexus/cover/playbooks/sectors'
import { type Catalogue, loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { inputError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import { refusal } from '@nexus/kit/refusal'
import type { Advice, Remedy } from '@nexus/kit/remedies'
import type { ChainReader } from '@nexus/runtime/chain/reader'
import type { Hex } from 'viem'
import { findComponent, listComponents } from '../registry/component.ts'

type Model = { id: string; version: string; codeHash: string }

/**
 * @param name of a sector pack or an installed pack; or of one model, as `nexus registry list` shows it
 * @param warn is told of a sector pack's covers whose model is not certified
 * @throws NexusError `no-certified-model`, `not-a-model`, and those of `findComponent`
 */
export async function findModels(network: ChainReader, name: string, warn?: (warning: Advice) => void): Promise<Hex[]> {
  const catalogue = loadCatalogue()
  const installed = catalogue.packs().find(({ id }) => id === name)
  const components = (await withChainErrors(() => listComponents(network))).filter(
    ({ kind, status }) => kind === 'model' && status === 'certified',
  )
  const isModel = !installed && components.some(component => component.name === name.split('@')[0])
  const sector = isModel ? undefined : await loadSectorPack(network, catalogue, { name })
  if (!installed && !sector) return [await findModel(network, name)]
  const ofCovers = sector ? listPackModels(catalogue, sector) : []
  const models = [...ofCovers, ...(installed?.models ?? [])]
  const certified = components.filter(({ contentHash }) => models.some(({ codeHash }) => codeHash === contentHash))
  if (certified.length === 0)
    throw refusal(
      'no-certified-model',
      `no model of the pack ${name} is certified on this network. ${ASK_THE_SEATS}`,
      { pack: name },
      proposing(catalogue, sector ? ofCovers : models),
    )
  const lacking = ofCovers.filter(({ codeHash }) => !certified.some(({ contentHash }) => contentHash === codeHash))
  if (lacking.length > 0)
    warn?.({
      reason: `covers of the pack ${name} run a model that is not certified. ${ASK_THE_SEATS}`,
      remedies: proposing(catalogue, lacking),
    })
  return certified.map(({ componentId }) => componentId)
}

/** Returns the clauses of an installed pack, and none for any other name. */
export function findClauses(name: string) {
  const packs = loadCatalogue().packs()
  return packs.find(({ id }) => id === name)?.clauses ?? []
}

/** A pack's own models go first, because sector packs share those of their term sheets. */
export async function findModelsToDisable(
  network: ChainReader,
  name: string,
  enabled: readonly Hex[],
  warn: (message: string) => void,
): Promise<Hex[]> {
  const found = (await findModels(network, name)).filter(id => enabled.includes(id))
  if (!SECTOR_NAMES.includes(name)) return found
  const installed = loadCatalogue()
    .packs()
    .find(({ id }) => id === name)
  const components = (await withChainErrors(() => listComponents(network))).filter(one =>
    found.includes(one.componentId),
  )
  const { own = [], shared = [] } = Object.groupBy(components, ({ contentHash }) =>
    installed?.models.some(({ codeHash }) => codeHash === contentHash) ? 'own' : 'shared',
  )
  const names = printable(shared.map(one => one.name).join(', '))
  if (shared.length > 0)
    warn(
      own.length > 0
        ? `${names} stays enabled, since other packs run it too. To disable it, name it`
        : `other packs run ${names} too, so their pools also lose the endorsement`,
    )
  return (own.length > 0 ? own : shared).map(({ componentId }) => componentId)
}

async function findModel(network: ChainReader, name: string): Promise<Hex> {
  const { kind, componentId } = await withChainErrors(() => findComponent(network, name))
  if (kind === 'model') return componentId
  throw inputError(
    'not-a-model',
    `${name} is a ${kind}, and enabling it has no effect: name a model, or an installed pack`,
  )
}

const ASK_THE_SEATS = 'It must be proposed to the registry, and the seats must certify it: see docs/how-to/rails.md.'

function proposing(catalogue: Catalogue, models: readonly Model[]): Remedy[] {
  const [model, ...others] = new Set(models.map(({ id }) => id))
  const pack = catalogue.packs().find(one => one.models.some(({ id }) => id === model))
  if (model === undefined || !pack) return []
  // A rail can run an earlier version than the command takes by itself.
  const versions = models.filter(({ id }) => id === model).map(({ version }) => version)
  const version = versions.includes(catalogue.model(model).version) ? null : (versions[0] ?? null)
  return [{ name: 'proposeModel', value: { pack: pack.id, model, version, others } }]
}
