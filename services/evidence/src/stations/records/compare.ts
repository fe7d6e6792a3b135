import { canonicalJson, type Hex } from '@nexus/kit/canonical'
import { NexusError } from '@nexus/kit/errors'
import type { Station, StationRecords } from '../../../../../oracles/sources/stations/records.ts'
import { forkOf } from './fork.ts'
import { joinReadings } from './join.ts'

export interface RecordsDifference {
  check: string
  mine: string
  theirs: string
}

export interface Compared {
  /** The own register's records, with all readings of both. */
  records: StationRecords
  differences: RecordsDifference[]
  /** Stations that signed two histories, which the other side does not say. */
  unnamed: Hex[]
}

/** Lists of the register that can only have grown since somebody else read them. */
const GROWING = ['keys', 'loggers', 'sensors', 'tests'] as const

/**
 * INV-DEV-9: compares the records of a pack with those that an operator has obtained itself. The keys are those of the own register.
 */
export function compareRecords(own: StationRecords, theirs: StationRecords): Compared {
  const differences: RecordsDifference[] = []
  const unnamed: Hex[] = []
  const stations = own.stations.map(mine => {
    const other = theirs.stations.find(({ site }) => site === mine.site)
    if (other === undefined) return mine
    differences.push(...registerDifferences(mine, other))
    try {
      const station = joinReadings(mine, other, own)
      if (forkOf(station) && !forkOf(other)) unnamed.push(mine.site)
      return station
    } catch (error) {
      if (!(error instanceof NexusError)) throw error
      const check = 'signatures by the keys in the register'
      differences.push({ check, mine: `${error.code}: ${error.message}`, theirs: '' })
      return mine
    }
  })
  return { records: { ...own, stations }, differences, unnamed }
}

const registerDifferences = (mine: Station, theirs: Station): RecordsDifference[] =>
  GROWING.filter(list => canonicalJson(mine[list].slice(0, theirs[list].length)) !== canonicalJson(theirs[list])).map(
    list => ({
      check: `${list} of station ${mine.site} in the register`,
      mine: canonicalJson(mine[list]),
      theirs: canonicalJson(theirs[list]),
    }),
  )
