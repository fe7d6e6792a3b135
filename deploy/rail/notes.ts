/** The names that the apply of a rail's file gives. */
import { draftNotes, type Made, type Note, slugOf } from '@nexus/runtime/files/own-names'
import type { RailWorld } from './world.ts'

/** The rail, and what it has opened in the file's year. */
export function draftRailNotes({ network, fileName: file, rail, round, pools, year }: RailWorld): Note[] {
  if (!rail) return []
  const of = slugOf(rail.name)
  const owner = `of rail ${rail.id}, whose treasury is ${rail.treasury}`
  const fields = ['name', 'rail']
  const made: Made[] = [
    { kind: 'rail', name: of, id: `${rail.id}`, owner: `whose treasury is ${rail.treasury}`, file, fields },
  ]
  for (const { name, poolId: id, manager } of pools)
    if (id) made.push({ kind: 'pool', of, name, year, id, owner: `which names ${manager} as its seller`, file })
  if (round?.register) made.push({ kind: 'register', of, name: 'residents', id: round.register, owner, file, fields })
  if (round?.address) made.push({ kind: 'round', of, name: 'round', year, id: round.address, owner, file })
  return draftNotes(network.manifest, made)
}
