import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { roundFactoryAbi } from '@nexus/chain/abi/RoundFactory'
import { phases } from '@nexus/funding/chain/round'
import { isPosted, readTerms } from '@nexus/funding/chain/terms'
import { readEvents } from '@nexus/runtime/events'
import { type Address, getAddress, zeroAddress, zeroHash } from 'viem'
import type { Suite } from '../chain/open.ts'
import { askSubgraph } from '../chain/subgraph.ts'
import { roundsOn } from './read.ts'

const MOST_LISTED = 5

async function roundsOfSubgraph(suite: Suite): Promise<Address[] | null> {
  const found = await askSubgraph<{ rounds: { id: string }[] }>(
    suite,
    `rounds(first: ${MOST_LISTED}, orderBy: openedAt, orderDirection: desc) { id }`,
  )
  return found?.rounds.map(({ id }) => getAddress(id)) ?? null
}

async function roundsOfChain({ client, chain, manifest }: Suite): Promise<Address[]> {
  const opened = await readEvents(client, {
    ...{ address: manifest.funding?.factory ?? zeroAddress, abi: roundFactoryAbi, eventName: 'RoundOpened' },
    ...{ fromBlock: chain.firstBlock, strict: true },
  } as const)
  return opened
    .slice(-MOST_LISTED)
    .toReversed()
    .map(({ args }) => args.round)
}

/** The newest rounds first. */
export async function newestRounds(suite: Suite) {
  const { client } = suite
  const chain = roundsOn(suite)
  const newest = (await roundsOfSubgraph(suite)) ?? (await roundsOfChain(suite))
  const { timestamp } = await client.getBlock()
  return Promise.all(
    newest.map(async address => {
      const [terms, phase] = await Promise.all([
        readTerms(chain, address),
        client.readContract({ address, abi: quadraticRoundAbi, functionName: 'phase' }),
      ])
      const hasLapsed =
        phases[phase] === 'payout' &&
        isPosted(terms.variant) &&
        (await client.readContract({ address, abi: quadraticRoundAbi, functionName: 'result' }))[0] === zeroHash
      return { address, terms, phase: phases[phase] ?? 'application', timestamp: Number(timestamp), hasLapsed }
    }),
  )
}
