/** What all rounds have raised, for the first page. It takes two requests, and none of the rounds' large ABIs. */
import { giftOfWord } from '@nexus/funding/chain/gift'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, getAddress, parseAbi } from 'viem'
import type { Suite } from '../chain/open.ts'

const factoryAbi = parseAbi([
  'event RoundOpened(address indexed round, address indexed reviewer, address indexed asset, uint8 variant, address gate, address results, string metadataURI)',
  'event RoundTokenSet(address indexed round, uint8 token, address erc20, uint128 unitsWad)',
])
const roundAbi = parseAbi([
  'event Contributed(address indexed contributor, address indexed payer, uint256[] gifts)',
  'event ContributionRefunded(uint32 indexed projectId, address indexed contributor, address indexed to, uint8 token, uint256 assets)',
  'event PoolFunded(address indexed funder, uint256 assets)',
  'event RoundCancelled(bytes32 reasonHash)',
])

export interface RoundFigures {
  rounds: number
  /** Base units by token, because a rail can open a round in any token. Cancelled rounds and refunded gifts do not count. */
  given: Map<Address, bigint>
  matching: Map<Address, bigint>
}

export async function readRoundFigures({ client, chain, manifest }: Suite): Promise<RoundFigures> {
  const range = { fromBlock: chain.firstBlock, strict: true } as const
  const factory = manifest.funding?.factory
  const tokens = new Map<Address, Address[]>()
  for (const { eventName, args } of factory
    ? await readEvents(client, { ...range, address: factory, abi: factoryAbi })
    : [])
    if (eventName === 'RoundOpened') tokens.set(args.round, [args.asset])
    else tokens.get(args.round)?.push(args.erc20)
  const figures: RoundFigures = { rounds: tokens.size, given: new Map(), matching: new Map() }
  if (tokens.size === 0) return figures

  const events = await readEvents(client, { ...range, address: [...tokens.keys()], abi: roundAbi })
  const cancelled = new Set(events.flatMap(({ eventName, address }) => (eventName === 'RoundCancelled' ? address : [])))
  const gifts = new Map<string, bigint>()
  for (const { eventName, args, address } of events) {
    if (cancelled.has(address)) continue
    const add = (sums: Map<Address, bigint>, token: number, assets: bigint) => {
      const erc20 = tokens.get(getAddress(address))?.[token]
      if (erc20) sums.set(erc20, (sums.get(erc20) ?? 0n) + assets)
    }
    if (eventName === 'PoolFunded') add(figures.matching, 0, args.assets)
    if (eventName !== 'Contributed' && eventName !== 'ContributionRefunded') continue
    // Each event gives the new total of a gift.
    const totals = eventName === 'Contributed' ? args.gifts.map(giftOfWord) : [{ ...args, assets: 0n }]
    for (const { projectId, token, assets } of totals) {
      const key = `${address} ${projectId} ${args.contributor} ${token}`
      add(figures.given, token, assets - (gifts.get(key) ?? 0n))
      gifts.set(key, assets)
    }
  }
  return figures
}
