import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import { windowRegistryAbi } from '@nexus/chain/abi/WindowRegistry'
import type { Manifest } from '@nexus/chain/manifest'
import type { Hex } from '@nexus/kit/canonical'
import { formulaId } from '@nexus/kit/formula'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import type { LocalRpc } from '@nexus/practice/local/rpc'
import { type Abi, zeroAddress, zeroHash } from 'viem'
import { FEED, RAMP, SILENT_FEED, type Story } from './story.ts'

const DAY = 86_400
const UNIT = 10n ** 6n

/** A pool whose covers are bought, given back, handed on and paid; `toTheEnd` closes those without evidence, after months. */
export async function playPools({ client, send }: LocalRpc, manifest: Manifest, told: Story) {
  const { sponsor, governor, underwriter } = accounts
  const [alice, bob] = accounts.depositors
  const [ana, ben, carla] = accounts.holders
  const { CoverPools: at = '0x', CoverProducts: store = '0x' } = manifest.contracts ?? {}
  const pools = { address: at as Hex, abi: coverPoolsAbi } as const
  const products = { address: store as Hex, abi: coverProductsAbi } as const
  const asset = Object.values(manifest.assets)[0] as Hex
  const start = await told.clock.nowSeconds()
  const startsAt = start + DAY
  const window: [number, number] = [startsAt + 2 * DAY, startsAt + 3 * DAY]

  async function publish(changes: object): Promise<Hex> {
    const product = {
      ...{ feedId: FEED, formulaId: formulaId(RAMP), insteadId: zeroHash as Hex, reportSeconds: 30 * DAY },
      ...{ minEql: 3, acceptsProvisional: false, paysAnyReading: false },
      ...changes,
    }
    const call = { ...products, functionName: 'publish', args: [product] } as const
    const { result } = await client.simulateContract({ ...call, account: sponsor.address })
    await send(sponsor, call)
    return result
  }
  const whole = await publish({})
  const any = await publish({ paysAnyReading: true, acceptsProvisional: true })
  const silent = await publish({ feedId: SILENT_FEED })
  const replaced = await publish({ feedId: SILENT_FEED, insteadId: whole })

  async function open(productIds: readonly Hex[], changes: object = {}): Promise<bigint> {
    const [from, to] = window
    const offer = { from, to, waitingSeconds: DAY, premiumPpm: 50_001, cancelFeeBps: 1_000, maxBps: 5_000 }
    const terms = {
      ...{ asset, manager: governor.address, isManagerSeller: false, startsAt },
      ...{
        seniorPerJunior: 3,
        juniorPremiumPercent: 250,
        offers: productIds.map(productId => ({ ...offer, productId })),
      },
      ...changes,
    }
    await send(underwriter, { ...pools, functionName: 'open', args: [terms] })
    return client.readContract({ ...pools, functionName: 'poolIdOf', args: [terms] })
  }
  const pool = await open([whole, any, silent, replaced])
  const early = await open([whole], { isManagerSeller: true })
  const cover = (offer: number) => pool + 2n + BigInt(offer)
  const call = (who: Account, functionName: string, ...args: unknown[]) => send(who, { ...pools, functionName, args })
  async function pay(who: Account, assets: bigint, functionName: string, ...args: unknown[]) {
    await told.fund(who, pools.address, assets)
    await call(who, functionName, ...args)
  }
  async function settle(coverId: bigint, feedId = FEED): Promise<void> {
    const packs = await client.getContractEvents({
      ...{ address: manifest.registry, abi: windowRegistryAbi, eventName: 'PackListed', fromBlock: 0n, strict: true },
      args: { feedId, from: window[0], to: window[1] },
    } as const)
    await call(
      sponsor,
      'settle',
      coverId,
      packs.map(({ args: { aepId, listedAt } }) => ({ aepId, listedAt })),
    )
  }

  const simulated = async (
    contract: typeof pools | typeof products,
    who: Account,
    functionName: string,
    ...args: unknown[]
  ) => {
    const request = { address: contract.address, abi: contract.abi as Abi, functionName, args }
    const { result } = await client.simulateContract({ ...request, account: who.address })
    await send(who, request)
    return result
  }
  const daily = {
    feedId: FEED,
    formulaId: formulaId(RAMP),
    insteadId: zeroHash,
    reportSeconds: 30 * DAY,
    minEql: 3,
    acceptsProvisional: false,
    paysAnyReading: true,
  }
  await simulated(products, sponsor, 'publishWithWindows', daily, { lengthSeconds: 3 * DAY, stepSeconds: DAY })
  // a basket of which one part is never measured, with a sponsor and a commission
  const [from, to] = window
  const basketParts = [whole, silent].map((productId, n) => ({ productId, from, to, limit: 60n + BigInt(n) }))
  const productId = await simulated(products, sponsor, 'publishBasket', { combine: 0, limit: 100n, parts: basketParts })
  const offers = [{ productId, from, to, waitingSeconds: DAY, premiumPpm: 50_001, cancelFeeBps: 1_000, maxBps: 5_000 }]
  const split = (await simulated(
    pools,
    underwriter,
    'openPool',
    {
      asset,
      manager: underwriter.address,
      isManagerSeller: false,
      startsAt,
      seniorPerJunior: 0,
      juniorPremiumPercent: 100,
      offers,
    },
    {
      bonds: zeroAddress,
      maxBondPercent: 0,
      paysDuringDispute: true,
      shares: [{ account: bob.address, bps: 1_250, kind: 3 }],
      offers: [{ documentHash: FEED, sponsor: sponsor.address, subsidyBps: 4_000 }],
    },
  )) as bigint
  await pay(alice, 1_000n * UNIT, 'deposit', split, 1_000n * UNIT, alice.address)
  await pay(sponsor, 50n * UNIT, 'fundSubsidy', split + 2n, underwriter.address, 50n * UNIT)

  await call(governor, 'accept', pool)
  await pay(alice, 1_000n * UNIT, 'deposit', pool, 1_000n * UNIT, alice.address)
  await pay(bob, 2_000n * UNIT, 'deposit', pool + 1n, 2_000n * UNIT, bob.address)
  await pay(alice, 500n * UNIT, 'deposit', early, 500n * UNIT, bob.address)
  await call(governor, 'end', early)
  await call(alice, 'safeTransferFrom', alice.address, ben.address, pool, 0n, '0x')
  await call(alice, 'safeTransferFrom', alice.address, ben.address, 77n, 0n, '0x') // of no pool
  await told.clock.moveTo(startsAt)
  for (const [offer, holder] of [ana, ben, carla, ana].entries())
    await pay(sponsor, 100n * UNIT, 'buy', cover(offer), 200n * UNIT + 1n, holder.address)
  await pay(ana, 100n * UNIT, 'buy', cover(0), 50n * UNIT, ana.address)
  await call(ana, 'cancel', cover(0), 30n * UNIT, ana.address)
  await pay(underwriter, 100n * UNIT, 'buy', split + 2n, 300n * UNIT, ben.address)
  await call(ben, 'cancel', split + 2n, 70n * UNIT, ben.address)
  const parts = [
    [cover(0), cover(3)],
    [20n * UNIT, 40n * UNIT],
  ] as const
  await call(ana, 'safeBatchTransferFrom', ana.address, ben.address, ...parts, '0x')

  await told.clock.moveTo(window[1])
  await told.anchorAgain('a dry day under a pool with offers', { value: 8n, window })
  await told.clock.moveTo(window[1] + 3 * DAY)
  await settle(cover(0))
  await settle(cover(1)) // stays open for a higher reading
  for (const who of [ana, ben]) await call(sponsor, 'collect', cover(0), who.address, who.address)
  await call(sponsor, 'collect', pool, alice.address, alice.address)

  return {
    async toTheEnd(): Promise<void> {
      await told.clock.moveTo(window[1] + 200 * DAY)
      await settle(cover(1))
      await call(sponsor, 'withdrawSubsidy', split + 2n, sponsor.address)
      await settle(split + 2n)
      await call(sponsor, 'collect', split + 0xffffn, bob.address, bob.address)
      await settle(cover(2), SILENT_FEED)
      await settle(cover(3), SILENT_FEED) // another product counts from now on
      await settle(cover(3))
      await call(carla, 'collect', cover(2), carla.address, sponsor.address)
      await pay(sponsor, 10n * UNIT, 'refund', cover(0), 10n * UNIT)
      await pay(sponsor, 10n * UNIT, 'compensate', cover(0), 10n * UNIT)
      await call(sponsor, 'collect', pool, alice.address, alice.address)
    },
  }
}
