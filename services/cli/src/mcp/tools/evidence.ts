import { readDocument } from '@nexus/evidence/aep/pack'
import { unzipPack } from '@nexus/evidence/aep/zip'
import { viewDispute } from '@nexus/governance/disputes/view'
import { printable } from '@nexus/kit/printable'
import { z } from 'zod'
import { parseAepId } from '../../shared/suite.ts'
import { tool, type World } from '../tool.ts'

const MAX_SOURCES = 10
const MAX_URL = 300

export const showEvidence = tool({
  name: 'show_evidence',
  title: 'Show evidence',
  description:
    'Says what one evidence pack measured, from which public data and with which model, whether it is final, and until when anybody can dispute it. Gives the place where the pack can be had.',
  input: z.object({ pack: z.string().describe('ID of the evidence pack, from another tool') }),
  answer: async ({ pack }, world) => {
    const aepId = parseAepId(pack)
    const { state, finalAt, canBeDisputed, wasDisputed } = await world.onChain(network => viewDispute(network, aepId))
    return { ...(await contentOf(world, aepId)), state, finalAt, canBeDisputed, wasDisputed }
  },
})

/** The measurement of a pack, and the sources of its data. A store that does not have it gives its ID alone. */
export async function contentOf(world: World, aepId: string) {
  const zip = await (await world.packs()).zip(aepId)
  if (!zip) return { aepId, note: 'this store of packs does not have it: ask another operator' }
  const files = unzipPack(zip)
  const { index, window, feed } = readDocument(files, 'claims.json')
  const { inputs } = readDocument(files, 'inputs.json')
  return {
    aepId,
    index: index.value,
    window: `${window.from} to ${window.to}`,
    model: `${feed.model} ${feed.modelVersion}`,
    sources: inputs.slice(0, MAX_SOURCES).map(({ url, licence, retrievedAt, sha256 }) => ({
      url: url && printable(url).slice(0, MAX_URL),
      licence: licence && printable(licence).slice(0, MAX_URL),
      retrievedAt,
      sha256,
    })),
    ...(inputs.length > MAX_SOURCES ? { moreSources: inputs.length - MAX_SOURCES } : {}),
    link: await world.packLink(aepId),
  }
}
