import { payoutRunsAbi } from '@nexus/chain/abi/PayoutRuns'
import { readEvents } from '@nexus/runtime/events/read'
import type { Address, Hex } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import { useRead } from '../ui/read.ts'
import { useProofWords } from './words.ts'

/** A group's members have no account on this page. Their receipts lead from each one's amount to it. */
export function GroupNote({ address, coverId }: { address: Address; coverId: Hex }) {
  const { say } = useProofWords()
  const { client, chain } = useSuite()
  const { data: hasGroups } = useRead(`groups of ${coverId}`, async () => {
    const query = { eventName: 'Enrolled', args: { coverId: BigInt(coverId) }, fromBlock: chain.firstBlock } as const
    return (await readEvents(client, { address, abi: payoutRunsAbi, ...query })).length > 0
  })
  return hasGroups ? <a href="#/r/">{say('paid.group')}</a> : null
}
