/** Tells each generation's book where the others are. */
import { generationOf } from '@nexus/chain/generations'
import { formatLinks, linksFile } from '@nexus/payments/people/other-books/links'
import { findLinkedBook } from '@nexus/payments/store/place'
import { names } from '../folder.ts'
import { BRIDGE, findVault } from '../payments/services.ts'
import type { NetworkFile } from '../schema.ts'
import { planFile, type Step, wait, warning } from '../step.ts'
import type { World } from '../world.ts'

export const UNLINKED =
  'the bridges cannot read each other’s people: enter each changed number, death and exclusion for every generation, and sell no list twice'

/** Only a seller has a book, and a bridge in Kubernetes sees only its own vault. */
export const canLinkBooks = ({ payments, run }: NetworkFile): boolean =>
  payments?.premiums !== undefined && run !== 'helm'

function locateBook(world: World) {
  const at = (name: string) => world.folder.at(names.node, BRIDGE.name, name)
  const { folder, keyFile } = findVault(world)
  return { generation: generationOf(world.manifest), folder: at(folder), keyFile: at(keyFile) }
}

export const planBookLinks: Step = async ({ generations, file, folder, hasNode }) => {
  if (!generations || !file.payments || !hasNode) return []
  const serving = generations.filter(one => !one.hasEnded)
  if (!canLinkBooks(file)) return serving.length > 1 ? [warning(UNLINKED)] : []
  const books = serving.map(locateBook)
  // A bridge in a container makes its book at its first start. A link to no book would stop the others' payouts.
  const unmade = file.run !== 'node' && books.find(one => findLinkedBook(one) === undefined)
  if (unmade)
    return [wait(`start the bridge of generation ${unmade.generation}, and apply again. Until then, ${UNLINKED}`)]
  return books.flatMap(own => {
    const links = books.filter(one => one !== own).map(one => ({ ...one, isEarlier: one.generation < own.generation }))
    return planFile(folder, linksFile(own.folder), formatLinks(own.folder, links), 0o600)
  })
}
