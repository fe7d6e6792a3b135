import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { facilitiesAbi } from '@nexus/chain/abi/Facilities'
import type { Manifest } from '@nexus/chain/manifest'
import { depositToFacility } from '@nexus/lib/actions/deposit-to-facility'
import { openFacility } from '@nexus/lib/actions/open-facility'
import { accounts } from '@nexus/practice/local/accounts'
import type { LocalRpc } from '@nexus/practice/local/rpc'
import { toHex } from 'viem'
import { low, type Row } from './rows.ts'
import type { Story } from './story.ts'

const DAY = 86_400

/**
 * Two seasons whose pools sell nothing, so no coupon is earned. The junior investor rolls on, and the senior one collects.
 * @returns the expected entities
 */
export async function playFacilities(
  { client, send, walletOf }: LocalRpc,
  manifest: Manifest,
  told: Story,
): Promise<Record<string, Row[]>> {
  const { underwriter } = accounts
  const [alice, bob] = accounts.depositors
  const pools = { address: manifest.contracts?.['CoverPools'] ?? '0x', abi: coverPoolsAbi } as const
  const facilities = { address: manifest.contracts?.['Facilities'] ?? '0x', abi: facilitiesAbi } as const
  const [asset = '0x'] = Object.values(manifest.assets)
  const start = await told.clock.nowSeconds()
  async function open(startsAt: number) {
    const terms = {
      asset,
      manager: underwriter.address,
      isManagerSeller: false,
      startsAt,
      seniorPerJunior: 0,
      juniorPremiumPercent: 100,
      offers: [],
    }
    await send(underwriter, { ...pools, functionName: 'open', args: [terms] })
    const poolId = toHex(await client.readContract({ ...pools, functionName: 'poolIdOf', args: [terms] }), { size: 32 })
    const { facility } = await openFacility(walletOf(underwriter), {
      manifest,
      pools: [{ poolId }],
      maxAssets: 9_000n,
      couponBps: 400,
      maxSeniorPercent: 200,
    })
    const row = {
      id: low(facility),
      curator: low(underwriter.address),
      maxAssets: '9000',
      couponBps: 400,
      maxSeniorPercent: 200,
      closesAt: `${startsAt}`,
    }
    return { facility, row, allocation: { facility: { id: row.id }, pool: { id: poolId }, weightBps: 10_000 } }
  }
  const [first, second] = [await open(start + DAY), await open(start + 30 * DAY)]
  const { facility } = first
  for (const who of [alice, bob]) await told.fund(who, facilities.address, 1_000n)
  await depositToFacility(walletOf(alice), { manifest, facility, assets: 1_000n, roll: true })
  await depositToFacility(walletOf(bob), { manifest, facility, assets: 500n, layer: 'senior' })
  await told.clock.moveTo(start + DAY)
  await send(underwriter, { ...facilities, functionName: 'nameNext', args: [facility, second.facility] })
  const [, { rollsFrom }] = await client.readContract({ ...facilities, functionName: 'getFacility', args: [facility] })
  await told.clock.moveTo(rollsFrom)
  await send(bob, { ...facilities, functionName: 'roll', args: [BigInt(facility) * 256n, alice.address] })
  await send(bob, {
    ...facilities,
    functionName: 'collect',
    args: [BigInt(facility) * 256n + 1n, bob.address, bob.address],
  })

  const amounts = (junior: number, senior: number, paid: number) => ({
    juniorAssets: `${junior}`,
    seniorAssets: `${senior}`,
    paidAssets: `${paid}`,
  })
  const investor = ({ row }: typeof first, who: typeof bob) => ({
    facility: { id: row.id },
    account: low(who.address),
    hasStandingOrder: who === alice,
  })
  return {
    facilities: [
      { ...first.row, ...amounts(1_000, 500, 1_500), next: { id: second.row.id }, rollsFrom: `${rollsFrom}` },
      { ...second.row, ...amounts(1_000, 0, 0), next: null, rollsFrom: null },
    ],
    facilityAllocations: [first.allocation, second.allocation],
    facilityInvestors: [
      { ...investor(first, alice), ...amounts(1_000, 0, 1_000) },
      { ...investor(first, bob), ...amounts(0, 500, 500) },
      { ...investor(second, alice), ...amounts(1_000, 0, 0) },
    ],
  }
}
