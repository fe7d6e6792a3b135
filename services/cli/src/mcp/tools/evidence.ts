import { readDocument } from '@nexus/evidence/aep/pack'
import { unzipPack } from '@nexus/evidence/aep/zip'
import { viewDispute } from '@nexus/governance/disputes/view'
import { z } from 'zod'
import { parseAepId } from '../../shared/suite.ts'
import { othersName } from '../others-words.ts'
import { own } from '../own-words.ts'
import { tool, type World } from '../tool.ts'
import { formatUtcSeconds, markUnlessWordless, modelText, packLink } from '../wording.ts'

const MAX_SOURCES = 10
const MAX_URL = 300

const timeText = (text: string) => formatUtcSeconds(Date.parse(text) / 1_000)

export const showEvidence = tool({
  name: 'show_evidence',
  title: 'Show evidence',
  description:
    'Says what one evidence pack measured, from which public data and with which model, whether it is final, and until when anybody can dispute it. Gives the place where the pack can be had.',
  input: z.object({ pack: z.string().describe('ID of the evidence pack, from another tool') }),
  answer: async ({ pack }, world) => {
    const aepId = parseAepId(pack)
    const { state, finalAt, canBeDisputed, wasDisputed, isStillHeld, hearing } = await world.onChain(network =>
      viewDispute(network, aepId),
    )
    return {
      ...(await contentOf(world, aepId)),
      state,
      finalAt: markUnlessWordless(finalAt),
      canBeDisputed,
      wasDisputed,
      ...(isStillHeld && { isUpheldButHeld: true }),
      ...(hearing && { hearing: hearing.state }),
      ...(hearing?.finding && {
        finding: hearing.finding.state,
        findingExecutableAt: formatUtcSeconds(hearing.finding.executableAt),
      }),
    }
  },
})

/** The measurement of a pack, and the sources of its data. A store that does not have it gives its ID alone. */
export async function contentOf(world: World, id: string) {
  const aepId = parseAepId(id)
  const zip = await (await world.packs()).zip(aepId)
  if (!zip) return { aepId, note: own`this store of packs does not have it: ask another operator` }
  const files = unzipPack(zip)
  const { index, window, feed } = readDocument(files, 'claims.json')
  const { inputs } = readDocument(files, 'inputs.json')
  return {
    aepId,
    index: markUnlessWordless(index.value),
    window: own`${timeText(window.from)} to ${timeText(window.to)}`,
    model: modelText(feed),
    sources: inputs.slice(0, MAX_SOURCES).map(({ url, licence, retrievedAt, sha256 }) => ({
      url: url && othersName(url.slice(0, MAX_URL)),
      licence: licence && othersName(licence.slice(0, MAX_URL)),
      retrievedAt: retrievedAt && markUnlessWordless(retrievedAt),
      sha256: markUnlessWordless(sha256),
    })),
    ...(inputs.length > MAX_SOURCES ? { moreSources: inputs.length - MAX_SOURCES } : {}),
    link: await packLink(world, aepId),
  }
}
