import { DAY, HOUR } from '@nexus/kit/time'

/** More open covers than this are looked at less often than daily, so that a keeper's cost at rest has a limit. */
const COVERS_A_DAY = 2_500

/**
 * When to look at a cover again although no event and no deadline asks for it, in unix seconds. It is a whole hour, so that covers
 * share a pass.
 */
export const routineLookAt = (nowSeconds: number, openCovers: number): number =>
  Math.floor((nowSeconds + DAY * Math.max(1, openCovers / COVERS_A_DAY)) / HOUR) * HOUR
