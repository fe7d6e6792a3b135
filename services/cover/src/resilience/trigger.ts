/** Moves a cover's trigger for the places behind a dyke. It needs no chain. */
import { trimDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import { inputError, NexusError } from '@nexus/kit/errors'
import { type Formula, formulaId, MAX_KNOTS } from '@nexus/kit/formula'
import { type IndexUnit, parsePays } from '../backtest/pays.ts'
import type { Design } from '../design/design.ts'
import { phaseIndex } from '../design/phase.ts'
import type { WrittenDesign } from '../design/schema.ts'
import { readMeasure } from '../terms/written-values.ts'
import { findTrigger, shiftCurve } from './curve.ts'

const PERCENT_DECIMALS = 16

/** What a project changes. */
export interface Protection {
  name: string
  /** A level of the index, such as "4.4 m". It is no difference, so that no renewal adds it twice. */
  holds: string
  protects: readonly string[]
}

export interface MovedDesign {
  place: string
  /** It differs from the original only in its place and its payout rule. */
  written: WrittenDesign
  /** For those who vote on it. */
  words: string
}

const refuse = (name: string, problem: string) => inputError('bad-project', `projects.${name}: ${problem}`)
const placeKey = (place: string) =>
  place
    .normalize()
    .toLowerCase()
    .replace(/[\s-]+/g, '')
const levelText = (x: bigint, { decimals, unit }: IndexUnit) => `${trimDecimal(unscaleDecimal(x, decimals))} ${unit}`

/**
 * One design for each protected place, whose whole curve begins at the level that is held. Of several projects, the highest counts.
 * @throws NexusError `bad-project`
 */
export function moveTrigger(design: Design, protections: readonly Protection[]): MovedDesign[] {
  const [first] = protections
  if (!first) return []
  const [phase, second] = design.phases
  if (!phase || second || design.places.length > 0 || phase.limit.assets !== design.limit.assets)
    throw refuse(first.name, `only a cover with one phase, place and limit can move, and "${design.name}" has more`)
  const trigger = findTrigger(phase.formula)
  if (trigger === null || phase.formula.knots.length > MAX_KNOTS)
    throw refuse(first.name, `"${design.name}" must pay as its index rises, by at most ${MAX_KNOTS} points or steps`)
  const index = phaseIndex(design, phase)

  const highest = new Map<string, { name: string; place: string; level: bigint }>()
  for (const { name, holds, protects } of protections) {
    const level = readLevel(name, holds, index)
    if (level <= trigger)
      throw refuse(
        name,
        `holds is ${holds}, but the cover already starts at ${levelText(trigger, index)}: write the level that the work withstands, not what it adds`,
      )
    for (const place of protects) {
      const key = placeKey(place)
      if (key === placeKey(design.place ?? design.name))
        throw refuse(name, `"${place}" names the offer with the old trigger: give the protected area its own name`)
      if (level > (highest.get(key)?.level ?? trigger)) highest.set(key, { name, place, level })
    }
  }
  return [...highest.values()].map(({ name, place, level }) => {
    const moved = shiftCurve(phase.formula, level - trigger)
    const pays = renderPays(moved, index)
    if (formulaId(parsePays(pays, index, 'pays')) !== formulaId(moved))
      throw refuse(name, `cannot move "${phase.pays}" exactly: write it in per cent, such as "4 m: 0 %, 5 m: 100 %"`)
    const { phases } = design.written
    const rule = phases ? { phases: phases.map(one => ({ ...one, pays })) } : { pays }
    return {
      place,
      written: { ...design.written, ...rule, place },
      words: `for ${place}, behind the project ${name}, the trigger moves from ${levelText(trigger, index)} to ${levelText(level, index)}; the old one stays on sale`,
    }
  })
}

/** In units of the index's last decimal. */
function readLevel(name: string, holds: string, { decimals, unit }: IndexUnit): bigint {
  const [number = '', stated = null] = holds.split(' ')
  try {
    return BigInt(readMeasure({ number, unit: stated }, { place: 'holds', decimals, unit }))
  } catch (error) {
    throw error instanceof NexusError ? refuse(name, error.message.replace(/^terms: /, '')) : error
  }
}

/** `parsePays` refuses "4.125", whose point could separate thousands. */
const unambiguous = (text: string) => text.replace(/\.\d{3}(?!\d)/g, '$&0')

function renderPays({ knots }: Formula, index: IndexUnit): string {
  const point = (x: bigint, wad: bigint) =>
    unambiguous(`${levelText(x, index)}: ${trimDecimal(unscaleDecimal(wad, PERCENT_DECIMALS))} %`)
  const hasSlope = knots.some(({ above }, n) => above !== (knots[n + 1]?.below ?? above))
  return knots
    .flatMap(({ x, below, at, above }) => {
      if (!hasSlope) return `${at === above ? 'from' : 'over'} ${point(x, above)}`
      return below === above ? point(x, at) : [point(x, below), point(x, above)]
    })
    .join(', ')
}
