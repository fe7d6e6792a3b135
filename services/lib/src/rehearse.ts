import type { rehearsePool } from '@nexus/cover/rehearsal/pool'

/** Loads the operators' code only for a program that opens a pool. */
export const rehearse: typeof rehearsePool = async (network, pool, options) =>
  (await import('@nexus/cover/rehearsal/pool')).rehearsePool(network, pool, options)
