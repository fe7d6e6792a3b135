/** The models that a rail's file needs, with their standing in the registry. */
import { listModels } from '@nexus/cover/playbooks/models'
import type { CatalogueModel } from '@nexus/evidence/packs/catalogue'
import { motionKey } from '@nexus/governance/rail/file/proposals'
import { findModels } from '@nexus/governance/rail/models'
import { type Listed, listComponents } from '@nexus/governance/registry/component'
import type { Hex } from 'viem'
import type { RailState } from './state.ts'

export interface RailModel {
  /** Of the motion that enables it. */
  key: string
  name: string
  installed: CatalogueModel | undefined
  /** Undefined until it is proposed. */
  component: Listed | undefined
  /** Only while it is certified at the rail's level. */
  certifiedId: Hex | undefined
}

export const modelKey = (codeHash: string): string => motionKey('model', codeHash.slice(0, 10))

export async function readModels({
  network,
  catalogue,
  file,
  book,
  terms,
  clerk,
  sender,
}: RailState): Promise<RailModel[]> {
  const components = (await listComponents(network)).filter(({ kind }) => kind === 'model')
  const others = file.features.hasProgramme ? book.packs.filter(({ hash }) => !hash) : file.packs
  const ids = (
    await Promise.all(others.map(one => findModels(network, typeof one === 'string' ? one : one.name)))
  ).flat()
  const toModel = (codeHash: string, name: string, component?: Listed, installed?: CatalogueModel): RailModel => ({
    key: modelKey(codeHash),
    name,
    installed,
    component,
    certifiedId:
      component?.status === 'certified' && component.conformanceLevel >= file.leastLevel
        ? component.componentId
        : undefined,
  })
  const named = components
    .filter(one => ids.includes(one.componentId))
    .map(one => toModel(one.contentHash, `${one.name}@${one.version}`, one))
  const ofPlaybooks = listModels(catalogue, book).map(model => {
    const same = components.filter(({ contentHash }) => contentHash === model.codeHash)
    // A stranger could withdraw a proposal while the seats vote on it.
    const own = same.find(
      ({ status, publisher }) => status === 'proposed' && [clerk, sender, ...terms.founders].includes(publisher),
    )
    return toModel(
      model.codeHash,
      `${model.id}@${model.version}`,
      same.find(({ expiresAt }) => expiresAt > 0) ?? own,
      model,
    )
  })
  return [...new Map([...named, ...ofPlaybooks].map(one => [one.key, one])).values()]
}
