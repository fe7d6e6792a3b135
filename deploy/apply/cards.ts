import { listGenerations } from '@nexus/chain/generations'
import { readCard } from '@nexus/evidence/relayer/operator/card'
import { operatorFiles } from '@nexus/evidence/relayer/operator/files'
import { CARDS_FILE, type Card } from '@nexus/runtime/network/card'
import { readConfig } from '@nexus/runtime/service/config'
import { z } from 'zod'
import { names } from './folder.ts'
import type { World } from './world.ts'

export async function readOwnCard({ folder, manifest }: World, name: string): Promise<Card | undefined> {
  const file = folder.at(names.node, name, operatorFiles.card)
  return folder.has(file) ? readCard(file, manifest) : undefined
}

/** The newest card of everybody who was ever listed: the pages of old payouts name their signers. */
export async function listCards(world: World): Promise<Card[]> {
  const { folder, manifest, own, former, partners } = world
  const published = [folder.at(CARDS_FILE), folder.at(names.site, names.published, CARDS_FILE)].find(one =>
    folder.has(one),
  )
  const earlier = published ? readConfig(published, z.array(z.looseObject({}))) : []
  const others = listGenerations(world.newest ?? manifest)
    .filter(one => one.registry !== manifest.registry)
    .map(one => one.registry.toLowerCase())
  const cards = await Promise.all([
    ...earlier.filter(json => !others.includes(`${json['registry']}`)).map(json => readCard(json, manifest)),
    ...[...own, ...former].map(({ name }) => readOwnCard(world, name)),
    ...partners.map(({ card }) => card),
  ])
  const newest = new Map<string, Card>()
  for (const card of cards.filter(one => one !== undefined))
    if (card.issuedAt >= (newest.get(card.operator) ?? card).issuedAt) newest.set(card.operator, card)
  return [...newest.values()]
}
