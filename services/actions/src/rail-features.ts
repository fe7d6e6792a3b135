/**
 * The version of a rail's file, as named features. Nothing else compares that version.
 * A file is published on chain, and its features decide the IDs of its feeds, so what a version has never changes.
 */

/** The version of new rail files. */
export const RAIL_FILE_VERSION = 5

export interface RailFeatures {
  /** The file gives the rail a budget and a charter. */
  hasBudget: boolean
  /** The file can have signals, playbooks, pools and a round. Without them, a pack's name stands only for its certified models. */
  hasProgramme: boolean
  /** A signal can state its publisher, calendar, delay and bounds, and is a variable of the indexes that read it. */
  describesSignals: boolean
  /** The sector packs have term sheets, which pay despite a missing report. */
  hasTermSheetPacks: boolean
  /** A stage compares a value with as many decimals as its threshold needs, and not always with two. */
  hasExactStages: boolean
  /** A plan's pool starts as soon as it can, and another table of payees makes no other pool. */
  opensPlansEarly: boolean
  /** A payee can give her cover back until the season begins. */
  hasReturnableCovers: boolean
  /** Its designs have the readers that know calendars of weeks, and fill one gap of a short season. */
  fillsGapsAndKnowsWeeks: boolean
}

/** A file without a version has no feature. */
export const featuresOf = (version = 0): RailFeatures => ({
  hasBudget: version >= 2,
  hasProgramme: version >= 3,
  describesSignals: version >= 4,
  hasTermSheetPacks: version >= 4,
  hasExactStages: version >= 4,
  opensPlansEarly: version >= 4,
  hasReturnableCovers: version >= 4,
  fillsGapsAndKnowsWeeks: version >= 5,
})

/** The features of a file that no schema has checked. */
export function readFeatures(json: unknown): RailFeatures {
  const version = typeof json === 'object' && json !== null && 'version' in json ? json.version : undefined
  return featuresOf(typeof version === 'number' ? version : undefined)
}

/** The advice for a file that lacks a feature. */
export const WRITE_VERSION = `write "version": ${RAIL_FILE_VERSION}`
