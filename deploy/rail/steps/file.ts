/** The file itself: its pins, its charter, and its adoption by the members. */

import path from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { planDocument } from '@nexus/actions/documents'
import { checkSignals } from '@nexus/cover/playbooks/check-signals'
import { pinPacks } from '@nexus/cover/playbooks/pin'
import { replayPlaybooks } from '@nexus/cover/playbooks/replay'
import { listSignalSources } from '@nexus/cover/playbooks/sources'
import { refusePrivateCharter } from '@nexus/governance/rail/file/private-charter'
import { listUnmarked } from '@nexus/governance/rail/file/private-texts'
import { ADOPTION, readPublishedFile } from '@nexus/governance/rail/file/proposals'
import { programmeFields } from '@nexus/governance/rail/file/schema'
import { describeRailFile } from '@nexus/governance/rail/file/words'
import { readPath } from '../../apply/overlay.ts'
import { warning } from '../../engine/items.ts'
import { badRail } from '../input.ts'
import { designContext } from '../pools.ts'
import { listKeptSources, readPoolSources } from '../services/sources.ts'
import { fact, type RailItem, send } from '../step.ts'
import type { RailWorld } from '../world.ts'

export async function planDocuments({
  deps,
  network,
  fileName,
  file,
  book,
  folder,
  rail,
  charter,
}: RailWorld): Promise<RailItem[]> {
  await refusePrivateCharter(network, charter, file, rail?.page.charterHash)
  const items: RailItem[] = []
  const name = path.basename(fileName)
  const text = await deps.readText(name)
  const pinned = pinPacks(text, book)
  if (pinned !== text)
    items.push({
      kind: 'change',
      text: `write the hashes of its packs into ${name}`,
      run: () => folder.write(name, pinned),
    })
  const calls = await planDocument(network, 'the charter', charter.bytes)
  if (calls.length > 0) items.push({ kind: 'change', text: 'publish the charter', run: clerk => send(clerk, calls) })
  if (!rail || folder.lock.governor === rail.governor) return items
  const run = () => {
    folder.lock.governor = rail.governor
    return folder.saveLock()
  }
  return [...items, { kind: 'change', text: `note rail ${rail.id} in the lock file`, run }]
}

/** A file that is on chain already, such as one on which the members are voting, has nothing left to hide. */
async function refusePrivateTexts({ network, fileName, file, fileHash, published, adopted }: RailWorld): Promise<void> {
  const problems = listUnmarked(published, file.public, adopted?.json)
  if (problems.length > 0 && !(await readPublishedFile(network, fileHash))) throw badRail(fileName, ...problems)
}

export async function planAdoption(world: RailWorld): Promise<RailItem[]> {
  const { network, book, file, fileHash, published, adopted, folder, year, once } = world
  await refusePrivateTexts(world)
  const items: RailItem[] = [
    ...world.packWarnings,
    ...listSignalSources(book).unknown,
    ...listKeptSources(listSignalSources(book), await readPoolSources(world)),
    ...(await once('signals', () => checkSignals(network, book, { isAdopted: adopted?.hash === fileHash }))),
  ].map(warning)
  if (adopted?.hash === fileHash) return items

  const replays = await once('replay', () =>
    replayPlaybooks(book, { ...designContext(world), folder: folder.at(), year }),
  )
  const past = replays.map(({ name, text }) => `${name}: ${text}`)
  const [before, after] = [describeRailFile(adopted?.json) ?? [], describeRailFile(published) ?? []]
  const difference = [
    ...before.filter(line => !after.includes(line)).map(line => `No longer: ${line}`),
    ...after.filter(line => !before.includes(line)),
  ]
  const isSameProgramme = Object.keys(programmeFields).every(field =>
    isDeepStrictEqual(readPath(adopted?.json, [field]), published[field]),
  )
  return [
    ...items,
    ...replays.flatMap(({ name, warnings }) => warnings.map(text => warning(`${name}: ${text}`))),
    ...[...difference, ...world.packNotes, ...past].map(fact),
    {
      kind: 'motion',
      key: ADOPTION,
      text: `adopt the file ${fileHash}`,
      createCalls: async () => [],
      readNotes: async () => [...difference, ...past],
      isDifference: true,
      isRider: !file.features.hasProgramme || isSameProgramme || before.length + after.length === 0,
    },
  ]
}
