/** The help shows `nexus aep` as `nexus evidence`. Both names work, because published sites teach the first. */
export const shownName = (name: string): string => (name === 'aep' ? 'evidence' : name)

/** Returns the name by which the code knows a subcommand of `nexus`, whichever of its names was typed. */
export const releasedName = (typed: string): string => (typed === 'evidence' ? 'aep' : typed)
