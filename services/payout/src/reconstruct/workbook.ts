/** Collects what the workbook of a checked payout needs: amounts from the chain, and the packs that counted. */

import { assetAt } from '@nexus/actions/asset'
import type { Manifest } from '@nexus/chain/manifest'
import { readCoverDocument } from '@nexus/cover/onchain/pools/document'
import { namePhase } from '@nexus/cover/wording/phase-name'
import { payoutWorkbook, type StatedCover } from '@nexus/cover/workbook/payout'
import { openPack } from '@nexus/evidence/aep/open-pack'
import { zipPack } from '@nexus/evidence/aep/zip'
import { WAD } from '@nexus/kit/bigint'
import { NexusError, verificationError } from '@nexus/kit/errors'
import { paidAssetsOf, payoutAt } from '@nexus/kit/formula'
import { isHex } from 'viem'
import type { SettledCover } from './describe.ts'
import type { CheckDeps } from './types.ts'

type Evidence = Awaited<ReturnType<SettledCover['evidence']>>[number]

async function openReading({ evidence }: CheckDeps, facts: Evidence) {
  const { aepId, part } = facts
  const { files, verification } = await evidence.addPack(facts).pack()
  const broken = verification.checks.find(({ check, ok }) => !ok && !check.startsWith('signatures/'))
  if (!files || broken)
    throw verificationError('bad-pack', `pack ${aepId} fails the check "${broken?.check}": get it from another store`)
  const [anchor, formula] = [await facts.anchor(), await facts.formula()]
  return {
    aepId,
    anchor,
    formula,
    feed: (await facts.feed()).spec,
    pack: openPack('the store', zipPack(files), aepId),
    part: part?.index ?? 0,
    shareWad: part ? ((part.basket.parts[part.index]?.limit ?? 0n) * WAD) / part.basket.limit : WAD,
    payoutWad: payoutAt(formula, anchor.value).payoutWad,
    terms: await facts.terms(),
  }
}

/** Its names only label the figures. Parts keep their numbers on an endpoint that refuses to search for it. */
async function readDocument({ chain }: CheckDeps, manifest: Manifest, coverId: string) {
  const { getCode, ...client } = (await chain.indexed?.()) ?? chain.hinted?.base ?? chain.client
  if (!getCode || !isHex(coverId)) return null
  try {
    return (await readCoverDocument({ client: { ...client, getCode }, manifest }, coverId)).untrustedDocument
  } catch (error) {
    if (error instanceof NexusError) return null
    throw error
  }
}

async function stateCover(
  deps: CheckDeps,
  cover: SettledCover,
  manifest: Manifest | undefined,
): Promise<StatedCover[]> {
  const { coverId, payments } = cover
  const asset = await assetAt({ client: deps.chain.client, ...(manifest && { manifest }) }, await cover.asset())
  const evidence = await cover.evidence()
  const all = await Promise.all(evidence.map(facts => openReading(deps, facts)))
  const basket = evidence[0]?.part?.basket
  const stated = { coverId, asset, payments, combine: basket?.combine ?? null, partCount: basket?.parts.length ?? 1 }
  if (cover.totals) {
    const document = manifest && basket && (await readDocument(deps, manifest, coverId))
    const readings = [...Map.groupBy(all, ({ part }) => part).values()]
      .map(ofPart => ofPart.reduce((a, b) => (a.payoutWad > b.payoutWad ? a : b)))
      .sort((a, b) => a.part - b.part)
      .map(reading => ({ ...reading, name: namePhase(document, reading.part) }))
    return [{ ...stated, ...(await cover.totals()), readings }]
  }
  // In the earlier contracts, each reading has terms and an amount of its own.
  return all.map((reading, n) => ({
    ...stated,
    sumInsuredAssets: reading.terms.coverAssets,
    payoutAssets: paidAssetsOf(reading.terms.coverAssets, reading.payoutWad, reading.formula.rounding),
    rounding: reading.formula.rounding,
    readings: [reading],
    payments: n === all.length - 1 ? payments : [],
  }))
}

export async function writeWorkbook(
  deps: CheckDeps,
  covers: readonly SettledCover[],
  manifest?: Manifest,
): Promise<Uint8Array> {
  const stated = await Promise.all(covers.map(cover => stateCover(deps, cover, manifest)))
  return payoutWorkbook({ hash: deps.transaction.hash, chainId: deps.chain.chainId, covers: stated.flat() })
}
