/** `nexus cover new --pack`. */
import { existsSync } from 'node:fs'
import { openPack } from '@nexus/cover/marketplace/archive'
import { listTemplates, type OfferedTemplate, UNPUBLISHED } from '@nexus/cover/marketplace/design'
import { loadPack } from '@nexus/cover/marketplace/download'
import { readLocalZip } from '@nexus/cover/marketplace/folder'
import { findPack, namesVersion } from '@nexus/cover/marketplace/registry'
import { requireCertified } from '@nexus/cover/marketplace/standing'
import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { inputError } from '@nexus/kit/errors'
import { look } from '../../shared/look.ts'
import type { NewOptions } from './options.ts'

/** The template that the options choose from a certified pack, or from an author's folder. */
export async function choosePackTemplate(
  text: string,
  options: NewOptions,
  catalogue: Catalogue,
): Promise<OfferedTemplate> {
  const all = await readTemplates(text, options, catalogue)
  const chosen = all.find(
    ({ name }) => name === options.template || (options.template === undefined && all.length === 1),
  )
  if (!chosen)
    throw inputError('usage', `with ${text}, --template must be one of: ${all.map(({ name }) => name).join(', ')}`)
  if (chosen.template.source !== undefined && options.source !== 'table')
    throw inputError('usage', `the template ${chosen.name} has its own source: leave out --source`)
  return chosen
}

async function readTemplates(text: string, options: NewOptions, catalogue: Catalogue): Promise<OfferedTemplate[]> {
  if (!namesVersion(text) && existsSync(text))
    return listTemplates(openPack(await readLocalZip(text), catalogue), UNPUBLISHED)
  const found = await look(options, network => findPack(network, text))
  requireCertified(text, found)
  return listTemplates(await loadPack(found, catalogue), found.componentId)
}
