/** The chain knows models, not packs. A rail enables those that its playbooks run. */

import type { Catalogue, CatalogueModel } from '@nexus/evidence/packs/catalogue'
import { PLAN } from '@nexus/evidence/packs/feed-sources'
import { withVersions } from '@nexus/evidence/packs/versions'
import { RAIN } from '../design/schema.ts'
import { START_MODEL } from '../design/starts.ts'
import { lookUp } from '../sheet/language.ts'
import { EXPRESSION, isSheet } from '../sheet/schema.ts'
import { defaultVersions, PLAN_VERSIONS, SHEET_VERSIONS } from './compile.ts'
import { listResultsModels } from './results.ts'
import type { Playbooks, WrittenPlaybooks } from './schema.ts'
import { findSectorPack } from './sectors.ts'

type Entries = Pick<WrittenPlaybooks, 'signals' | 'playbooks'>

const distinct = (models: readonly CatalogueModel[]) => [...new Map(models.map(one => [one.codeHash, one])).values()]

function modelsOf(catalogue: Catalogue, { signals, playbooks }: Entries): CatalogueModel[] {
  return Object.values(playbooks).flatMap(playbook => {
    if (playbook.kind === 'plan')
      return lookUp(signals, `${playbook.signal}`)?.forecast
        ? withVersions(catalogue, playbook.versions ?? PLAN_VERSIONS).model(PLAN)
        : withVersions(catalogue, playbook.versions ?? SHEET_VERSIONS).model(EXPRESSION)
    if (playbook.kind === 'results')
      return listResultsModels(catalogue, playbook, lookUp(signals, `${playbook.signal}`))
    if (playbook.kind !== 'cover') return []
    const design = { ...playbook, variables: playbook.variables ?? lookUp(signals, `${playbook.signal}`)?.variables }
    const id = isSheet(design) ? EXPRESSION : design.starts ? START_MODEL : `${design.index ?? RAIN}`
    return withVersions(catalogue, design.versions ?? defaultVersions(design)).model(id)
  })
}

/** The models of a pack's covers. */
export function listPackModels(catalogue: Catalogue, { signals, playbooks }: Entries): CatalogueModel[] {
  const covers = Object.entries(playbooks).filter(([, { kind }]) => kind === 'cover')
  return distinct(modelsOf(catalogue, { signals, playbooks: Object.fromEntries(covers) }))
}

/** A built-in pack of which the file names no playbook is enabled with all its covers. */
export function listModels(catalogue: Catalogue, book: Playbooks): CatalogueModel[] {
  const whole = book.packs
    .flatMap(({ name, hash }) => findSectorPack(name, { features: book.features, hash }) ?? [])
    .filter(({ playbooks }) => !Object.keys(playbooks).some(name => Object.hasOwn(book.playbooks, name)))
  return distinct([...modelsOf(catalogue, book), ...whole.flatMap(pack => listPackModels(catalogue, pack))])
}
