import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { roundFactoryAbi } from '@nexus/chain/abi/RoundFactory'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, stringify } from 'viem'
import { roundsOn } from './network.ts'
import { type RoundTerms, readTerms } from './terms.ts'

/** The same for equal terms, whatever the order of their fields and the letter case of their addresses. */
const fingerprint = (terms: RoundTerms): string =>
  stringify(Object.entries(terms).sort(([a], [b]) => (a < b ? -1 : 1))).toLowerCase()

/** The newest round of today's factory that has exactly these terms. */
export const findRoundWithTerms = (network: Readable, terms: RoundTerms): Promise<Address | undefined> =>
  withChainErrors(async () => {
    const chain = roundsOn(network)
    const opened = await readEvents(network.client, {
      address: chain.factory,
      abi: roundFactoryAbi,
      eventName: 'RoundOpened',
      args: { reviewer: terms.reviewer, asset: terms.asset },
      fromBlock: chain.fromBlock,
      strict: true,
    } as const)
    for (const { args } of opened.toReversed())
      if (
        args.metadataURI === terms.metadataURI &&
        fingerprint(await readTerms(chain, args.round)) === fingerprint(terms)
      )
        return args.round
    return undefined
  })
