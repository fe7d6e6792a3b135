import type { GovernedNetwork } from '@nexus/governance/contracts'
import { simulateBlocks } from 'viem/actions'
import type { Suite } from '../chain/open.ts'

/** The suite with a client that can simulate. Other pages do not load that action. */
export const simulating = ({ client, base, manifest }: Suite): GovernedNetwork => ({
  manifest,
  client: { simulateBlocks: parameters => simulateBlocks(base, parameters), ...client },
})
