import { packed } from 'virtual:models'
import { type Listed, listComponents } from '@nexus/governance/registry/component'
import type { Hex } from 'viem'
import type { Suite } from '../chain/open.ts'
import { useSuite } from '../chain/suite.tsx'
import { useRead } from '../ui/read.ts'
import { nameWithId } from './names.tsx'

export interface Model {
  componentId: Hex
  name: string
  isCertified: boolean
}

/** Anybody can publish under any name, so a pack's title is found by the hash of the code. */
function toModel({ componentId, contentHash, name, version, status }: Listed): Model {
  const known = packed.find(({ codeHash }) => codeHash === contentHash)
  const title = known ? `${known.pack}: ${known.title} ${version}` : `“${name}” ${version}`
  return { componentId, name: nameWithId(title, componentId), isCertified: status === 'certified' }
}

/** A rail enables a pack by its certified models. */
export const readModels = async (suite: Suite): Promise<Model[]> =>
  suite.manifest.registries ? (await listComponents(suite)).filter(({ kind }) => kind === 'model').map(toModel) : []

/** The name of a model by its ID. Until it is read, and for other components, that is the start of the ID. */
export function useModelNames(): (componentId: string) => string {
  const suite = useSuite()
  const { data } = useRead('names of models', () => readModels(suite))
  return id => data?.find(({ componentId }) => componentId === id)?.name ?? nameWithId(null, id)
}
