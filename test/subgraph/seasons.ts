import { idleCapitalAbi } from '@nexus/chain/abi/IdleCapital'
import { policyBookAbi } from '@nexus/chain/abi/PolicyBook'
import { seasonPoolAbi } from '@nexus/chain/abi/SeasonPool'
import { requirePolicyBook } from '@nexus/chain/frozen'
import type { Manifest } from '@nexus/chain/manifest'
import { formulaId } from '@nexus/cover/terms/formula'
import type { Hex } from '@nexus/kit/canonical'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import type { LocalRpc } from '@nexus/practice/local/rpc'
import type { Abi } from 'viem'
import { FEED, RAMP, type Story } from './story.ts'

const DAY = 86_400
const HOUR = 3600
const UNIT = 10n ** 6n
/** For which the first depositors paid a unit. */
const SHARE = UNIT * 10n ** 6n

/** The limits of a pool for its underwriters. */
export interface Template {
  feedId: Hex
  formulaId: Hex
  minEql: number
  evidence: number
  readings: number
}

/** A pool with seasons, listed in a book, with one deposit. Its first season starts tomorrow. */
export async function openSeasonPool(
  { client, send }: LocalRpc,
  manifest: Manifest,
  told: Story,
  { bytecode, book, templates }: { bytecode: Hex; book: Hex; templates: readonly Template[] },
) {
  const { governor, deployer, underwriter } = accounts
  const [alice] = accounts.depositors
  const token = Object.values(manifest.assets)[0] as Hex
  const start = (await told.clock.nowSeconds()) + DAY
  const settings = {
    firstStartsAt: start,
    periodSeconds: 30 * DAY,
    coverSeconds: 10 * DAY,
    reportingLagSeconds: DAY,
    maxDeadlineSeconds: 200 * DAY,
    choiceSeconds: HOUR,
    minJuniorBps: 1_000,
    juniorWeightBps: 20_000,
    minPremiumBps: 0,
    minCapitalAssets: 1_000n * UNIT,
    firstPool: '0x0000000000000000000000000000000000000000',
  }
  const address = await told.deployContract(seasonPoolAbi, bytecode, [
    ...[token, 'Season Pool', 'nxSEASON', manifest.accessManager, book],
    settings,
  ])
  const pool = { address, abi: seasonPoolAbi } as const
  const junior = {
    address: await client.readContract({ ...pool, functionName: 'juniorShares' }),
    abi: seasonPoolAbi, // the junior shares have the same functions
  } as const
  const deposit = async (account: Account, layer: typeof pool | typeof junior, assets: bigint) => {
    await told.fund(account, layer.address, assets)
    await send(account, { ...layer, functionName: 'deposit', args: [assets, account.address] })
  }

  await deposit(alice, pool, 500n * UNIT) // before it is listed
  await send(governor, { address: book, abi: policyBookAbi, functionName: 'listPool', args: [address] })
  await send(deployer, { ...pool, functionName: 'setUnderwriter', args: [underwriter.address, true] })
  await send(deployer, { ...pool, functionName: 'setUnderwriterLimit', args: [underwriter.address, 10n ** 12n] })
  const limits = {
    ...{ maxGroupAssets: 10n ** 12n, expectedLossWad: 10n ** 17n },
    ...{ maxWindowSeconds: 10 * DAY, minWaitingSeconds: 0, group: 1 },
  }
  for (const template of templates)
    await send(deployer, { ...pool, functionName: 'setTemplateLimits', args: [template, limits] })
  return { pool, junior, deposit, start, settings }
}

/** A pool with seasons and depositors in both layers: three seasons, with what is held back after each. */
export async function playSeasons(
  rpc: LocalRpc,
  manifest: Manifest,
  told: Story,
  { pool: bytecode, vault }: { pool: Hex; vault: { abi: Abi; bytecode: Hex } },
) {
  const { client, send } = rpc
  const { deployer, sponsor } = accounts
  const [alice, bob] = accounts.depositors
  const [ana, ben, carla] = accounts.holders
  const token = Object.values(manifest.assets)[0] as Hex
  const book = { address: requirePolicyBook(manifest), abi: policyBookAbi } as const
  const { pool, junior, deposit, start, settings } = await openSeasonPool(rpc, manifest, told, {
    ...{ bytecode, book: book.address },
    templates: [{ feedId: FEED, formulaId: formulaId(RAMP), minEql: 3, evidence: 0, readings: 0 }],
  })
  const leave = (account: Account, layer: typeof pool | typeof junior, shares: bigint) =>
    send(account, { ...layer, functionName: 'requestRedeem', args: [shares, account.address, account.address] })
  const idle = {
    address: await client.readContract({ ...pool, functionName: 'idleCapital' }),
    abi: idleCapitalAbi,
  } as const
  const vaultAddress = await told.deployContract(vault.abi, vault.bytecode, [token])
  await send(deployer, { ...idle, functionName: 'setVault', args: [vaultAddress] })

  /** A week with evidence in a season, and policies on it that can pay `coverAssets` each. */
  async function bindIn(season: number, coverAssets: bigint, policies: [holder: Account, nonce: bigint][]) {
    const from = start + (season - 1) * settings.periodSeconds + 2 * DAY
    const window: [number, number] = [from, from + DAY]
    const terms = await told.publishTerms({
      coverAssets,
      from,
      to: window[1],
      reportingDeadline: window[1] + 181 * DAY,
    })
    const bound: bigint[] = []
    for (const [holder, nonce] of policies) bound.push(await told.bind(terms, holder, nonce, 30n * UNIT, pool.address))
    await told.clock.moveTo(window[1] + HOUR)
    const aep = await told.anchorAgain(`a dry week in season ${season}`, { value: 8n, window })
    await told.clock.moveTo(window[1] + 3 * DAY)
    return { bound, aep }
  }
  /** Pays what is due, and closes. */
  const conclude = (policyId: bigint | undefined, aep: Hex) =>
    send(sponsor, { ...book, functionName: 'lapse', args: [policyId, aep] })
  async function payOut() {
    await told.clock.moveTo(Number(await client.readContract({ ...pool, functionName: 'paysOutAt' })))
    await send(sponsor, { ...pool, functionName: 'payOut', args: [] })
  }

  let first: Awaited<ReturnType<typeof bindIn>>
  return {
    /** Everything until the payout of the first season; one of its two policies is still open then. */
    async firstSeason() {
      await deposit(alice, pool, 700n * UNIT)
      await deposit(bob, junior, 600n * UNIT)
      await deposit(bob, pool, 100n * UNIT)
      await leave(bob, junior, 50n * SHARE) // at once: the season is open
      await send(bob, { ...junior, functionName: 'transfer', args: [carla.address, 10n * SHARE] })
      await told.clock.moveTo(start + 10)
      await leave(alice, pool, 200n * SHARE) // at the payout, as the next
      await leave(bob, junior, 100n * SHARE)
      await send(deployer, { ...idle, functionName: 'lend', args: [300n * UNIT] })
      first = await bindIn(1, 200n * UNIT, [
        [ana, 1n],
        [ben, 2n],
      ])
      await conclude(first.bound[0], first.aep)
    },
    /** Pays out twice: what is still open in the second season can take all that the junior layer has. */
    async payOuts() {
      await send(deployer, { ...idle, functionName: 'takeBack', args: [] })
      await payOut()
      await send(alice, { ...pool, functionName: 'redeem', args: [50n * SHARE, alice.address, alice.address] })
      await send(bob, { ...junior, functionName: 'redeem', args: [120n * SHARE, bob.address, bob.address] })
      await conclude(first.bound[1], first.aep)
      await send(bob, { ...junior, functionName: 'claimHoldback', args: [1n, bob.address, bob.address] })

      await told.clock.moveTo(start + settings.periodSeconds + 10)
      const second = await bindIn(2, 600n * UNIT, [[ana, 3n]])
      await payOut()
      await conclude(second.bound[0], second.aep)
    },
  }
}
