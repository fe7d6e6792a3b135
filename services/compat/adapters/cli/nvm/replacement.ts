import type { ReplacementView } from '@nexus/governance/lost-seats'
import { requireReplacement } from '@nexus/governance/nvm/replace-seat'
import { type Network, reading } from '../../../../cli/src/shared/network.ts'

export { lostSeatsCall as onLostSeats } from '@nexus/governance/nvm/replace-seat'
export * from '../../../../cli/src/nvm/replacement.ts'

export const underway = (network: Network): Promise<ReplacementView> => reading(() => requireReplacement(network))
