import { DAY } from '@nexus/kit/time'
import { NexusError } from '@nexus/lib/actions'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { seconds, USD } from '@nexus/practice/local/scenario'
import { createClient, erc20Abi, type Hex, http, keccak256, parseAbi, toHex } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { anchorReport } from '../cli/anchor-report.ts'
import type { RecordsWorld } from '../cli/records.ts'

/** Pays nothing at 20 mm, all at 0 mm, and in proportion between them. */
export const droughtTerms = (from: string, to: string, readings = 'whole') => ({
  version: 1,
  feed: {
    model: 'dry-spell',
    modelVersion: '1.1.0',
    params: { days: 10 },
    datasetVersion: '2018',
    decimals: 1,
    source: { adapter: 'csv', dataset: 'kisumu', options: {} },
    uncertainty: null,
  },
  xDecimals: 1,
  formula: {
    rounding: 'down',
    knots: [
      { x: '0 mm', below: '100 %', at: '100 %', above: '100 %' },
      { x: '20 mm', below: '0 %', at: '0 %', above: '0 %' },
    ],
  },
  coverAssets: '1',
  window: { from: `${from}T00:00:00Z`, to: `${to}T00:00:00Z` },
  minEql: 1,
  readings,
  waitingSeconds: DAY,
  reportingDeadline: '2019-01-01T00:00:00Z',
})

/** The code of an action's error, or the name of the contract's. */
export const failure = (action: Promise<unknown>) =>
  action.then(
    () => 'no error',
    error => (error instanceof NexusError ? (error.details['reason'] ?? error.code) : Promise.reject(error)),
  )

/** Clients, money and evidence on the chain of a world. */
export function poolHelpers(world: RecordsWorld) {
  const token = world.manifest.assets['nxUSD'] ?? '0x'
  let sequence = 0
  return {
    clientFor: (who?: Account) =>
      createClient({
        transport: http(world.chain.url),
        pollingInterval: 20,
        account: who && privateKeyToAccount(who.privateKey),
      }),
    balance: ({ address }: { address: Hex }) =>
      world.rpc.client.readContract({ address: token, abi: erc20Abi, functionName: 'balanceOf', args: [address] }),
    async endow(people: readonly Account[]) {
      const abi = parseAbi(['function mint(address to, uint256 assets)'])
      for (const { address } of people)
        await world.rpc.send(accounts.keeper, {
          address: token,
          abi,
          functionName: 'mint',
          args: [address, 9_000n * USD],
        })
    },
    /** @param value in tenths of a millimetre @returns the pack */
    async measure(feedId: Hex, from: string, to: string, value: bigint): Promise<Hex> {
      sequence += 1
      const aepRoot = keccak256(toHex(sequence))
      const report = { feedId, from: seconds(from), to: seconds(to), value, sequence, aepRoot, eql: 3, flags: 0 }
      await anchorReport(world, report, { signing: 5 })
      return aepRoot
    },
  }
}
