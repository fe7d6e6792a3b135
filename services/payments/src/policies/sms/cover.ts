/** A cover's phases in per cent, for somebody who has no policy: a caller before she buys, or the payee of a list. */
import type { CoverDescription } from '@nexus/cover/onchain/pools/describe-cover'
import { namePhase } from '@nexus/cover/wording/phase-name'
import { unitOfFeed } from '@nexus/evidence/packs/units'
import { preferGsm } from '@nexus/kit/sms-length'
import type { Voice } from '../../formats/sms/phrases.ts'
import type { PhaseWords } from '../offers/records.ts'
import { openPhase, type Phase, type UnitFinder } from '../statement/phases.ts'
import type { Workings } from './workings.ts'

/** Finding a unit reads the packs from the disk. */
const units = new Map<string, string>()

export const findUnit: UnitFinder = (feed, feedId) => {
  if (!units.has(feedId)) units.set(feedId, unitOfFeed(feed) ?? '')
  return units.get(feedId) ?? ''
}

export const describePhase = (voice: Voice, phase: Phase, workings: Workings): PhaseWords =>
  openPhase(phase, workings, findUnit).words(voice)

export const phaseText = ({ trigger, measured }: PhaseWords): string => `${trigger} ${measured}`.trimEnd()

/** One sentence for each part, followed by its reading if there is one. With its working, also by the days that counted. */
export function describeTriggers(
  voice: Voice,
  {
    parts,
    basket,
    partReadings = [],
    untrustedDocument,
  }: Pick<CoverDescription, 'parts' | 'basket'> & Partial<Pick<CoverDescription, 'partReadings' | 'untrustedDocument'>>,
  workings: Workings = new Map(),
): string {
  const phases = parts.map((part, n) =>
    describePhase(voice, { name: namePhase(untrustedDocument, n), part, basket, reading: partReadings[n] }, workings),
  )
  return preferGsm(phases.map(phaseText).join(' '))
}
