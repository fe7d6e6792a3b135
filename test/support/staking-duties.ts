import type { ChainReader } from '@nexus/runtime/chain/reader'
import type { Address } from 'viem'
import { stakingArea } from '../../services/governance/src/committee/staking-area.ts'

/** An item that cannot be read fails the test. */
export async function listStakingDuties(chain: ChainReader, account: Address) {
  const now = Number((await chain.client.getBlock()).timestamp)
  return stakingArea.findDuties({ chain, account, now, readItem: (_, read) => read() })
}
