import type { LoggerDates } from './timestamps.ts'

/** One record of a logger. What is missing is NaN. */
export interface LoggerRecord {
  station: string
  /** Name of the logger's table: one logger can write several, of different intervals. */
  table: string
  /** Unix seconds. */
  at: number
  /** In mm. */
  rain: number
  battery: number
}

export interface ReadSettings {
  /** Seconds that the clocks of the loggers are ahead of UTC. */
  offset: number
  dates: LoggerDates | null
  /** The station of a file that names none. */
  stationOf: (path: string) => string
  /** The column of rain of a station, if somebody named it. */
  sensorOf: (station: string) => string | null
}

export interface FileSummary {
  /** False: the file has no column of rain, as a logger's table about itself. */
  hasRain: boolean
  /** Lines that could not be read, such as one that a power cut broke off. */
  badLines: number
  firstBadLine: number
}
