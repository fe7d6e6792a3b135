/** Reads the names of what sentences give by number or ID. Strangers choose most names, so the number or the ID stays beside each. */

import { nameValue } from '@nexus/actions/names'
import { coverIdOf } from '@nexus/cover/onchain/pools/read'
import { readRound } from '@nexus/funding/chain/round'
import { readTerms } from '@nexus/funding/chain/terms'
import { listRails } from '@nexus/governance/rail/list'
import { readSeat } from '@nexus/governance/seats'
import { messageText } from '@nexus/kit/message'
import type { Address, Hex } from 'viem'
import type { Suite } from '../chain/open.ts'
import { readingName, readingValue } from '../evidence/reading-text.ts'
import { readReadingSummary } from '../evidence/summary.ts'
import { indexName } from '../index/phrases.ts'
import { readOffer } from '../pools/read.ts'
import { nameWithId, offerName, poolName, roundName } from '../rail/names.tsx'
import { readTitle } from '../round/dossier.ts'
import { roundsOn } from '../round/read.ts'
import type { Words } from '../words/words.tsx'
import type { Subject } from './subjects.ts'

/** Such as “River Town” (#1). */
function nameWithNumber(name: string | null | undefined, id: string): string | undefined {
  const quoted = nameValue(name, id)
  return typeof quoted === 'object' && 'key' in quoted ? `\u2068${messageText(quoted)}\u2069 (#${id})` : undefined
}

/** @returns undefined for what has no name */
export async function readName(suite: Suite, words: Words, { kind, id, round }: Subject): Promise<string | undefined> {
  // `findSubject` has checked the form of each ID.
  switch (kind) {
    case 'rail':
      return nameWithNumber((await listRails(suite)).find(rail => `${rail.id}` === id)?.name, id)
    case 'seat':
    case 'holder': {
      const name = suite.config.names[`${(await readSeat(suite, Number(id)))?.owner}`.toLowerCase()]
      return name && (kind === 'seat' ? `${id} (\u2068${name}\u2069)` : `\u2068${name}\u2069`)
    }
    case 'project': {
      const project = round && (await readRound(roundsOn(suite), round)).projects[Number(id)]
      return project && nameWithNumber(await readTitle(project.uri, project.dossierHash), id)
    }
    case 'round':
      return roundName((await readTerms(roundsOn(suite), id as Address)).metadataURI, id as Address)
    case 'pool':
      return poolName(words, await readOffer(suite, coverIdOf(id as Hex, 0)))
    case 'cover':
      return offerName(words, await readOffer(suite, id as Hex))
    case 'reading':
    case 'pack': {
      const { feed, value } = await readReadingSummary(suite, id as Hex)
      if (!feed) return undefined
      if (kind === 'reading') return readingName(words, feed, value)
      return nameWithId(`${readingValue(words, feed, value)} · ${indexName(words, feed)}`, id)
    }
  }
}
