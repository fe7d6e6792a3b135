import { coverBookAbi } from '@nexus/chain/abi/CoverBook'
import { coverStoreAbi } from '@nexus/chain/abi/CoverStore'
import { riskPoolAbi } from '@nexus/chain/abi/RiskPool'
import { windowRegistryAbi } from '@nexus/chain/abi/WindowRegistry'
import type { Manifest } from '@nexus/chain/manifest'
import { coverQuoteTypedData } from '@nexus/cover/legacy/cover/quote'
import { policyIdOf } from '@nexus/cover/legacy/policy/quote'
import { NO_LIMIT } from '@nexus/cover/terms/covers/formula'
import { type CoverTerms, coverHash, coverStruct } from '@nexus/cover/terms/covers/terms'
import type { Hex } from '@nexus/kit/canonical'
import { accounts } from '@nexus/practice/local/accounts'
import type { LocalRpc } from '@nexus/practice/local/rpc'
import { privateKeyToAccount } from 'viem/accounts'
import { openList } from './distributions.ts'
import { openSeasonPool } from './seasons.ts'
import { FEED, type Story } from './story.ts'

const DAY = 86_400
const HOUR = 3600
const UNIT = 10n ** 6n

/** Covers that pay, in one settlement and in two, and that are cancelled, in both kinds of pools. One is held by a list. */
export async function playCovers(
  rpc: LocalRpc,
  manifest: Manifest,
  told: Story,
  bytecodes: { riskPool: Hex; seasonPool: Hex },
): Promise<void> {
  if (!manifest.covers) throw new Error('the local chain has no covers')
  const { client, send } = rpc
  const { governor, deployer, underwriter, sponsor } = accounts
  const [alice] = accounts.depositors
  const [ana, ben, carla, dana] = accounts.holders
  const store = { address: manifest.covers.store, abi: coverStoreAbi } as const
  const book = { address: manifest.covers.book, abi: coverBookAbi } as const
  const token = Object.values(manifest.assets)[0] as Hex
  const start = await told.clock.nowSeconds()
  const windows = [3, 4].map((day): [number, number] => [start + day * DAY, start + (day + 1) * DAY])

  const parts: Hex[] = []
  for (const [from, to] of windows)
    parts.push(
      await told.publishTerms({ coverAssets: 400n * UNIT, from, to, reportingDeadline: to + 181 * DAY, minEql: 3 }),
    )
  async function publish(changes: Partial<CoverTerms>): Promise<Hex> {
    const terms: CoverTerms = {
      parts,
      combination: 'sum',
      occurrenceAssets: NO_LIMIT,
      annualAssets: NO_LIMIT,
      limitAssets: NO_LIMIT,
      reinstatementBps: 0,
      refundBps: 0,
      refundSeconds: 0,
      ...changes,
    }
    await send(underwriter, { ...store, functionName: 'publishCover', args: [coverStruct(terms)] })
    return coverHash(terms)
  }
  let nonce = 0n
  async function bind(cover: Hex, holder: Hex, pool: Hex): Promise<bigint> {
    const quote = {
      ...{ coverHash: cover, holder, premium: 20n * UNIT, pool },
      ...{ nonce: ++nonce, expiry: start + 3 * DAY },
    }
    const signature = await privateKeyToAccount(underwriter.privateKey).signTypedData(
      coverQuoteTypedData(manifest.chainId, book.address, quote),
    )
    await told.fund(sponsor, pool, quote.premium)
    await send(sponsor, { ...book, functionName: 'bind', args: [quote, underwriter.address, signature] })
    return policyIdOf(pool, quote.nonce)
  }
  /** With all packs of each part's window, as the registry lists them. */
  async function settle(policyId: bigint, count: number): Promise<void> {
    const histories = await Promise.all(
      windows.slice(0, count).map(async ([from, to]) => {
        const listed = await client.getContractEvents({
          ...{
            address: manifest.registry,
            abi: windowRegistryAbi,
            eventName: 'PackListed',
            fromBlock: 0n,
            strict: true,
          },
          args: { feedId: FEED, from, to },
        })
        return listed.map(({ args: { aepId, listedAt } }) => ({ aepId, listedAt }))
      }),
    )
    await send(sponsor, { ...book, functionName: 'settle', args: [policyId, histories] })
  }

  const pool = await told.deployContract(riskPoolAbi, bytecodes.riskPool, [
    ...[token, 'Cover Pool', 'nxCOVER', manifest.accessManager, book.address, 30 * DAY],
  ])
  await send(governor, { ...book, functionName: 'listPool', args: [pool] })
  await send(deployer, {
    address: pool,
    abi: riskPoolAbi,
    functionName: 'setUnderwriter',
    args: [underwriter.address, true],
  })
  await told.fund(alice, pool, 9_000n * UNIT)
  await send(alice, { address: pool, abi: riskPoolAbi, functionName: 'deposit', args: [9_000n * UNIT, alice.address] })

  const single = await publish({ parts: parts.slice(0, 1), refundBps: 8_000, refundSeconds: 4 * DAY })
  const limited = await publish({ limitAssets: 300n * UNIT })
  const smallest = await publish({ combination: 'smallest', occurrenceAssets: 250n * UNIT, annualAssets: 260n * UNIT })
  const templates = await Promise.all(
    [single, limited].map(async cover => {
      const [termsIndex] = await client.readContract({ ...store, functionName: 'bindingOf', args: [cover] })
      return (await client.readContract({ ...store, functionName: 'termsAt', args: [termsIndex] }))[0]
    }),
  )
  const season = await openSeasonPool(rpc, manifest, told, {
    ...{ bytecode: bytecodes.seasonPool, book: book.address },
    templates,
  })
  await season.deposit(alice, season.pool, 3_000n * UNIT)
  await season.deposit(alice, season.junior, 3_000n * UNIT)
  await told.clock.moveTo(season.start + 10)

  const list = await openList(rpc, manifest, start + 10 * DAY)
  const paying = await bind(single, ana.address, pool)
  const twice = await bind(limited, list.holder, pool)
  const once = await bind(limited, carla.address, season.pool.address)
  const lesser = await bind(smallest, dana.address, pool)
  for (const [holder, where] of [
    [ana, pool],
    [ben, season.pool.address],
  ] as const) {
    const given = await bind(single, holder.address, where)
    await send(holder, { ...book, functionName: 'cancel', args: [given] })
  }
  await send(underwriter, { ...book, functionName: 'cancelNonce', args: [pool, 99n] })
  await send(ana, { ...book, functionName: 'transferFrom', args: [ana.address, dana.address, paying] })

  for (const [i, window] of windows.entries()) {
    await told.clock.moveTo(window[1] + HOUR)
    await told.anchorAgain(`a dry day ${i} under covers`, { value: i === 0 ? 8n : 5n, window })
  }
  const [first, second] = windows as [[number, number], [number, number]]
  await told.clock.moveTo(first[1] + 2 * DAY + 2 * HOUR)
  await settle(paying, 1)
  await settle(twice, 2)
  await told.clock.moveTo(second[1] + 2 * DAY + 2 * HOUR)
  for (const policyId of [twice, once, lesser]) await settle(policyId, 2)
  await list.share(told.clock.moveTo)
  await send(governor, { ...book, functionName: 'pause', args: [HOUR] })
}
