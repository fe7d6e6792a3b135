/** A market that also has rails and decisions, and a seat with duties in both. */
import assert from 'node:assert/strict'
import { railFactoryAbi } from '@nexus/chain/abi/RailFactory'
import { coverIdOf } from '@nexus/cover/onchain/pools/read'
import { governanceOf, railsOf } from '@nexus/governance/contracts'
import { openingCall } from '@nexus/governance/nvm/open'
import { openRailCall } from '@nexus/governance/rail/terms'
import { DAY } from '@nexus/kit/time'
import { prepareProposeDecision, proposeToRail } from '@nexus/lib/index'
import { accounts } from '@nexus/practice/local/accounts'
import { type Hex, keccak256, toHex } from 'viem'
import { seller, startMarketNetwork, USD } from './network.ts'

const OFFERS_EACH = 10
const HOUR = 3_600
const seat = accounts.seats[0] ?? assert.fail('no seat')
const [member] = accounts.holders

export interface Size {
  rails: number
  decisions: number
  offers: number
  /** Empty ones, between its events. */
  blocks: number
}

export const GROWN: Size = { rails: 50, decisions: 500, offers: 2_000, blocks: 1_000_000 }

export async function startGovernedMarket(size: Size) {
  const world = await startMarketNetwork(size.offers > 100 ? OFFERS_EACH : 1)
  const { rpc, manifest, clock } = world
  const { safe } = governanceOf(manifest)
  const factory = { address: railsOf(manifest).factory, abi: railFactoryAbi } as const
  await rpc.request('hardhat_impersonateAccount', safe)
  await rpc.request('hardhat_setBalance', safe, toHex(10n ** 20n))
  const calls = [{ contract: 'Asset:nxUSD', function: 'transfer', args: [member.address, '1000000'] }]
  let [nonce, wards] = [0n, 0]

  /** Each gets a proposal. */
  async function openRails(count: number, founders = [member.address]): Promise<void> {
    for (let n = 0; n < count; n++) {
      const voting = { delaySeconds: HOUR, periodSeconds: 2 * DAY, lateQuorumSeconds: HOUR, proposalThreshold: '1' }
      const { to, data } = openRailCall(factory.address, {
        version: 1,
        name: `Rail ${++nonce}`,
        metadataURI: 'https://rails.example/dao.json',
        timelockDelaySeconds: DAY,
        reason: 'neighbours',
        founders,
        voting: { ...voting, quorumPercent: 40, superQuorumPercent: 80 },
        page: { charterHash: keccak256('0x01'), leastLevel: 2, voteUnit: '10000', fees: {} },
      })
      await rpc.request('eth_sendTransaction', { from: safe, to, data, gas: toHex(10_000_000) })
      await clock.moveBy(2)
      const rail = Number(await rpc.client.readContract({ ...factory, functionName: 'railCount' }))
      await proposeToRail(rpc.walletOf(member), { manifest, rail, calls, description: 'Repair the gauge' })
    }
  }

  const model = await prepareProposeDecision(rpc.walletOf(seat), { manifest, calls, rationale: 'Pay the surveyor' })
  async function openDecisions(count: number): Promise<void> {
    for (let n = 0; n < count; n++) await rpc.send(seat, openingCall(world, { ...model.proposal, nonce: ++nonce }))
  }

  const covers: Hex[] = []
  for (let pool = 0; pool < size.offers / OFFERS_EACH; pool++) {
    const names = Array.from({ length: OFFERS_EACH }, () => `Ward W${1_000 + wards++}`)
    covers.push(coverIdOf(await world.open({ offers: await world.offersAt(names) }, 10_000n * USD), 0))
    await world.mine(Math.ceil((size.blocks * OFFERS_EACH) / size.offers))
  }
  // Most are over. The seat is a member of two rails, and has not voted there or on three decisions.
  const open = { rails: Math.min(size.rails, 5), decisions: 3 }
  await openRails(size.rails - open.rails)
  await openDecisions(size.decisions - open.decisions)
  await clock.moveTo(Math.max(world.startsAt, (await clock.nowSeconds()) + 15 * DAY))
  await world.call(seller, 'buyMany', covers[0], [USD], [seat.address])
  await openRails(open.rails - 2)
  await openRails(2, [member.address, seat.address])
  await openDecisions(open.decisions)
  await clock.moveBy(2 * HOUR)
  return { ...world, account: seat.address, openRails, openDecisions }
}
