import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { facilitiesAbi } from '@nexus/chain/abi/Facilities'
import { brakeAbi, FOR_EVER } from '@nexus/cover/onchain/brake'
import { canRoll, divideReturns, encodeLayerId, layers, STANDING } from '@nexus/cover/onchain/facilities/layers'
import type { Layer } from '@nexus/cover/onchain/pools/deposit'
import { min } from '@nexus/kit/bigint'
import type { Hex } from '@nexus/kit/canonical'
import { DAY, HOUR } from '@nexus/kit/time'
import { type ContractFunctionReturnType, zeroAddress } from 'viem'
import { eventsOf, type Job, type KeeperCall, type Plan, type Skipped, sourceOf, type View } from '../tasks/job.ts'
import { possible } from './possible.ts'
import { lower, type Token, type Tokens } from './tokens.ts'

type Facility = ContractFunctionReturnType<typeof facilitiesAbi, 'view', 'getFacility'>

interface Due {
  layer: Layer
  account: Hex
  assets: bigint
  paidAssets: bigint
  hasOrder: boolean
}

const KIND = 'facilities'
/** Enough to roll from 16 pools into 16 others. */
const MAX_GAS = 5_000_000

/** Rolls the standing orders of facilities, and pays their other investors as money returns. */
export function createFacilitiesJob(address: Hex, tokens: Tokens): Job {
  const call = (functionName: string, ...args: unknown[]) => ({ address, abi: facilitiesAbi, functionName, args })

  /** Now, or when the later of the two brakes ends. Contracts of earlier releases have none, and revert. */
  async function readOpensAt(view: View): Promise<number> {
    const pools = await view.read<Hex>(call('pools'))
    const products = await view.read<Hex>({ address: pools, abi: coverPoolsAbi, functionName: 'products', args: [] })
    const questions = [address, products].map(one => ({ address: one, abi: brakeAbi, functionName: 'pausedUntil' }))
    const answers = await view.simulate<number>(questions.map(one => ({ ...one, args: [] })))
    const until = Math.max(view.head.timestamp, ...answers.map(answer => (answer.ok ? answer.result : 0)))
    return until === FOR_EVER ? Number.POSITIVE_INFINITY : until
  }

  async function readDue(view: View, facility: Hex, [terms, state]: Facility, returned: bigint): Promise<Due[]> {
    // Contracts of earlier releases revert, and pay the whole coupon.
    const [coupon] = await view.simulate<bigint>([call('earnedCoupon', facility)])
    const parts = divideReturns(returned, state.seniorAssets, terms.couponBps, coupon?.ok ? coupon.result : null)
    const accounts = [...new Set(view.values(KIND, facility))].map(lower)
    async function readOne(layer: Layer, account: Hex): Promise<Due> {
      const [[deposited, paidAssets], order] = await Promise.all([
        view.read<[bigint, bigint]>(call('positions', encodeLayerId(facility, layer), account)),
        view.read<number>(call('orders', facility, account)),
      ])
      const assets = deposited === 0n ? 0n : (parts[layer] * deposited) / state[`${layer}Assets`] - paidAssets
      return { layer, account, assets, paidAssets, hasOrder: order === STANDING }
    }
    return Promise.all(layers.flatMap(layer => accounts.map(account => readOne(layer, account))))
  }

  function toStep(
    facility: Hex,
    token: Token,
    verb: 'roll' | 'pay',
    { layer, account, assets, paidAssets }: Due,
  ): KeeperCall {
    const id = encodeLayerId(facility, layer)
    return {
      key: `facility:${verb}:${id}:${account}:${paidAssets}`,
      call: verb === 'roll' ? call('roll', id, account) : call('collect', id, account, account),
      what: `${verb} ${token.text(assets)} of the ${layer} capital of ${account} in facility ${facility}`,
      command: `nexus pool ${verb === 'roll' ? 'roll' : 'withdraw'} ${facility} --account ${account}`,
      budget: 'covers',
      weight: token.wholeTokens(assets),
      maxGas: MAX_GAS,
    }
  }

  /** The rolls that fit, the largest first. Senior capital waits for junior capital, which makes room for it. */
  async function fitRolls(view: View, next: Hex, orders: readonly Due[], minAssets: bigint): Promise<Due[]> {
    for (const layer of layers) {
      let room = await view.read<bigint>(call('maxDeposit', encodeLayerId(next, layer)))
      const fitting: Due[] = []
      for (const due of orders.filter(one => one.layer === layer).sort((a, b) => Number(b.assets - a.assets))) {
        const assets = min(due.assets, room)
        // A partial roll takes all the room that it finds, so it goes after the others are mined.
        if (assets < minAssets || (assets < due.assets && fitting.length > 0)) break
        fitting.push({ ...due, assets })
        room -= assets
      }
      if (fitting.length > 0) return fitting
    }
    return []
  }

  async function plan(id: string, view: View): Promise<Plan> {
    const [facility, now] = [lower(id), view.head.timestamp]
    const record = await view.read<Facility>(call('getFacility', facility))
    const [{ curator }, { asset, closesAt, next, rollsFrom, paidAssets }] = record
    if (closesAt === 0) return {}
    if (now < closesAt) return { lookAt: closesAt }
    const skipAll = (why: string): Skipped[] => [
      { what: `pay the investors of facility ${id}`, why, command: `nexus pool collect ${id}` },
    ]
    if (!tokens.isAllowed(asset)) return { skipped: skipAll(`its token ${asset} is not in chain.assets`) }

    const rollsUntil = next === zeroAddress ? 0 : (await view.read<Facility>(call('getFacility', next)))[1].closesAt
    // One look a day pays once for all covers that closed in it. Compensation can come at any time.
    const lookAt = Math.min(...[now + DAY, rollsFrom, rollsUntil - HOUR, rollsUntil].filter(at => at > now))
    // This asks the token, which may be a stranger's.
    const [returned] = await view.simulate<bigint>([call('returnedAssets', facility)])
    if (!returned?.ok) return { skipped: skipAll('its token does not answer'), lookAt }
    const token = await tokens.get(view, asset)
    if (returned.result - paidAssets < token.minAssets) return { lookAt }

    const due = (await readDue(view, facility, record, returned.result)).filter(one => one.assets >= token.minAssets)
    const orders = due.filter(({ hasOrder }) => hasOrder)
    const opensAt = orders.length > 0 ? await readOpensAt(view) : now
    const isWaiting = canRoll(opensAt, next === zeroAddress ? null : rollsUntil, curator !== zeroAddress)
    const isRolling = rollsFrom <= now && now < rollsUntil && opensAt === now
    const rolls = isRolling ? await fitRolls(view, next, orders, token.minAssets) : []
    const wanted = [
      ...rolls.map(one => toStep(facility, token, 'roll', one)),
      ...due.filter(({ hasOrder }) => !(hasOrder && isWaiting)).map(one => toStep(facility, token, 'pay', one)),
    ]
    // Each is tried alone: together they could exceed the gas of one simulation.
    const steps: KeeperCall[] = []
    for (const step of wanted) steps.push(...(await possible(view, [step])))
    const refused = wanted.filter(step => !steps.includes(step))
    return {
      steps,
      skipped: refused.map(({ what, command }) => ({ what, why: 'the token refuses it', command })),
      lookAt: opensAt > now ? Math.min(lookAt, opensAt) : lookAt,
    }
  }

  const events = eventsOf(facilitiesAbi, 'CapitalDeposited', 'CapitalPaid', 'StandingOrderSet', 'NextFacilityNamed')
  const source = sourceOf(KIND, address, events, ({ eventName, args }) => {
    const task = { kind: KIND, id: lower(args.facility) }
    if (eventName !== 'CapitalDeposited') return [task]
    return args.assets > 0n ? [{ ...task, value: lower(args.account) }] : []
  })
  return { kind: KIND, sources: [source], plan }
}
