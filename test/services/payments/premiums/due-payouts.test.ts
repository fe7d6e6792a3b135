import { WAD } from '@nexus/kit/bigint'
import { clearAlarm, listAlarms } from '@nexus/runtime/alarms/alarms'
import { expect } from 'chai'
import { toHex, zeroAddress, zeroHash } from 'viem'
import type { SellerDeps } from '../../../../services/payments/src/policies/premiums/deps.ts'
import { createPayoutWatch } from '../../../../services/payments/src/policies/premiums/due-payouts.ts'
import { applyEvent } from '../../../../services/payments/src/store/orders.ts'
import { type Farmers, openFarmers } from './farmer-world.ts'

const DROUGHT = { payoutWad: (WAD * 4n) / 10n, outcome: 'payout', isClosed: true } as const

describe('the watch for payouts without an order', () => {
  let world: Farmers
  beforeEach(() => {
    world = openFarmers()
    world.publishRate()
  })
  afterEach(() => {
    for (const { code, subject } of listAlarms()) clearAlarm(code, subject)
    return world.close()
  })

  /** The chain only counts reads, and gives each view one answer. promises.test.ts has the real one. */
  function openWatch() {
    const views: Record<string, unknown> = { decimals: 6, symbol: 'USD' }
    let [reads, nowMs] = [0, Date.now()]
    function readContract({ functionName }: { functionName: string }) {
      reads++
      return views[functionName] ?? 0n
    }
    const client = {
      readContract,
      getCode: async () => '0x60',
      getBlock: async () => ({ number: BigInt(++reads), hash: zeroHash, timestamp: 0n }),
      multicall: async ({ contracts }: { contracts: { functionName: string }[] }) =>
        contracts.map(call => ({ status: 'success', result: readContract(call) })),
    }
    const watch = createPayoutWatch({
      store: world.store,
      chain: { client, config: { chainId: 31_337 } },
      network: { client, manifest: { contracts: { CoverPools: zeroAddress }, fiatOrders: zeroAddress } },
      clock: { nowMs: () => nowMs++ },
      config: { lateMs: 1 },
      account: zeroAddress,
    } as unknown as SellerDeps) // all that it reads
    async function look() {
      reads = 0
      await watch()
      return {
        reads,
        alarm: listAlarms()
          .find(({ code }) => code === 'premium-payouts-due')
          ?.message.split(':')[0],
      }
    }
    return { views, look }
  }

  it("follows a group's money from the pool to each member's order, and back", async () => {
    const farmers = [1, 2, 3].map(n => world.enrol(n, 'A').buy(5_000).step({ groupId: zeroHash }))
    const { views, look } = openWatch()
    world.moveTo('2027-04-20', DROUGHT)
    views['collectable'] = 48_000_000n
    await look()
    expect((await look()).alarm).to.include('can collect 48 USD')
    views['collectable'] = 0n
    const { reads, alarm } = await look()
    expect(alarm).to.equal('buyers are owed 48 USD')
    const [first = '0x'] = farmers.map(farmer => farmer.pay(2_000))
    await look()
    expect(await look()).to.deep.equal({ reads: 0, alarm: undefined })
    applyEvent(world.store, 'OrderReturned', first, 1)
    expect(await look()).to.deep.equal({ reads, alarm: 'buyers are owed 16 USD' })
  })

  it('asks nothing about paid buyers with accounts of their own, until their cover is compensated', async () => {
    for (const n of [1, 2])
      world
        .enrol(n, 'A')
        .buy(5_000)
        .step({ holder: toHex(n, { size: 20 }) })
    const { views, look } = openWatch()
    world.moveTo('2027-04-20', DROUGHT)
    await look()
    expect(await look()).to.deep.equal({ reads: 0, alarm: undefined })
    views['owedOf'] = 3_000_000n
    world.moveTo('2027-05-20', { ...DROUGHT, compensationAssets: 6_000_000n })
    expect((await look()).alarm).to.equal('buyers are owed 6 USD')
  })
})
