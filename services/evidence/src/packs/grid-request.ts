/** What a service asks of the code that reads grids. That code is in a higher layer, so whoever starts the service passes it in. */
import type { GridOrigin } from './grid-origin.ts'

/** A mirror or a login for a published grid, under the name of its publisher. */
export interface GridAccess {
  kind: 'grid'
  baseUrl: string | null
  licence: string
  loginFile?: string | undefined
  requestsPerSecond?: number | undefined
}

export interface GridRequest {
  origin: GridOrigin
  /** The named source. */
  publisher: string
  access: GridAccess
  /** First and last month, such as `2027-03`. */
  from: string
  to: string
  /** Unix seconds. */
  now: number
  /** Maps that are overdue have been awaited long enough. */
  acceptsGaps: boolean
}

export type GridProbe = Pick<GridRequest, 'origin' | 'publisher' | 'access' | 'now'>

export interface CutGrid {
  /** Gives the table of the cells. It has no bytes while nothing is published. */
  (request: GridRequest): Promise<{ bytes: Uint8Array; fetchedAt: number }>
  /** Tests server and login with one small request. @throws NexusError as a download does */
  probe?(request: GridProbe): Promise<void>
}
