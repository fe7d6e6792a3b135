/** The commands for facilities, and the plans of `deposit` and `withdraw` for one. */

import { amountText, parseAmount } from '@nexus/actions/asset'
import { createWiring } from '@nexus/actions/send-calls'
import { type Manifest, writeManifest } from '@nexus/chain/manifest'
import { planOrder, planRoll } from '@nexus/cover/onchain/facilities/invest'
import { hasFacilities, isFacility } from '@nexus/cover/onchain/facilities/read'
import { collectFromFacility, stopStandingOrder } from '@nexus/cover/onchain/holders/declared'
import { parsePoolId } from '@nexus/cover/onchain/pools/ids'
import { assetOfPool, coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { scaleDecimal } from '@nexus/kit/decimal'
import { inputError } from '@nexus/kit/errors'
import { type DepositToFacilityParameters, prepareDepositToFacility } from '@nexus/lib/actions/deposit-to-facility'
import { getFacility } from '@nexus/lib/actions/get-facility'
import { prepareOpenFacility } from '@nexus/lib/actions/open-facility'
import { connectSender } from '@nexus/lib/write'
import { ensureDeployed, ensureSingletonFactory, ownArtifact } from '@nexus/runtime/chain/create2'
import { identifyNetwork, type Note, readNotes, wholeName } from '@nexus/runtime/files/own-names'
import { readPoolsVersion } from '@nexus/runtime/pools/version'
import { type Address, isAddress } from 'viem'
import { planAction } from '../shared/declared.ts'
import { flag, optional, optionalList, orName, required } from '../shared/fields.ts'
import type { CommandNetwork } from '../shared/network.ts'
import { listed, rows } from '../shared/output.ts'
import { commandText } from '../shared/remedies.ts'
import { parseAddress } from '../shared/suite.ts'
import type { TransactOptions } from '../shared/transact.ts'
import { transaction } from '../shared/transaction.ts'
import type { Deps, Plan } from '../shared/write.ts'
import { facilityText, termsRows } from './facility-text.ts'
import { withPoolHints } from './hints.ts'
import { orNothingToDo } from './nothing-to-do.ts'
import { sending } from './plans.ts'

/** Pools of earlier contracts are addresses too. */
export const findFacility = async (network: CommandNetwork, name: string): Promise<Address | null> =>
  isAddress(name) && (await isFacility(network, name)) ? name : null

function parseHundredths(text: string, name: string): number {
  const digits = /^(\d{1,3}(?:\.\d{1,2})?) ?%?$/.exec(text)?.[1]
  if (digits !== undefined) return Number(scaleDecimal(digits, 2))
  throw inputError('usage', `invalid ${name} "${text}": expected a number with at most two decimals, such as 3.5`)
}

function parseAllocation(text: string) {
  const [id = '', ...weight] = text.split('=')
  return {
    poolId: parsePoolId(id),
    weightBps: weight.length > 0 ? parseHundredths(weight.join('='), 'weight') : undefined,
  }
}

export const facility = transaction({
  description:
    'Open a facility: up to 16 pools that share junior and senior capital for one season. It shows what each layer can expect. Anyone can do this.',
  example: '0x0f…0000=60 0x3a…0000=40 --cap "500000 nxUSD" --senior-per-junior 1.5 --coupon 3.3',
  args: {
    pools: orName(
      optionalList(
        'pool',
        'ID of each pool, with its per cent of the deposits: POOL=60 (default: equal parts)',
        parseAllocation,
      ),
      'pool',
    ),
  },
  options: {
    cap: optional('amount', 'limit of all deposits, such as "500000 nxUSD"; required'),
    seniorPerJunior: optional(
      'number',
      'limit of senior capital, in times the junior capital (default: none)',
      parseHundredths,
    ),
    coupon: optional(
      'percent',
      'what senior capital earns in the whole season, as far as premiums pay it',
      parseHundredths,
    ),
    curator: optional('address', "who names the next facility, such as a rail's timelock (default: you)", parseAddress),
    after: orName(
      optional('facility', 'your facility of the last season: its standing orders roll into this one', parseAddress),
      'facility',
    ),
    deploy: {
      ...flag('only add facilities to a network of an earlier release, and to its manifest'),
      conflicts: 'cap',
    },
  },
  async plan(input, deps) {
    if (input.deploy) return planDeployment(deps, input.manifest)
    const { pools = [], cap, coupon: couponBps, seniorPerJunior: maxSeniorPercent, curator, after } = input
    if (!pools[0] || cap === undefined) throw inputError('usage', 'name at least one pool, and give --cap')
    if ((couponBps === undefined) !== (maxSeniorPercent === undefined))
      throw inputError('usage', 'a senior layer needs both --senior-per-junior and --coupon')
    const maxAssets = parseAmount(cap, await assetOfPool(deps.network, pools[0].poolId))
    const { calls, ...effects } = await prepareOpenFacility(deps.network.client, {
      ...sending(deps),
      pools,
      maxAssets,
      couponBps,
      maxSeniorPercent,
      curator,
      after,
    })
    const text = rows(
      calls.length > 0 ? `Open facility ${effects.facility}` : `Facility ${effects.facility} is open already`,
      [
        ...termsRows(effects),
        ...listed('follows', after ? [`${after}, whose standing orders roll after 14 days' notice`] : []),
        ...listed('warning', effects.warnings),
      ],
    )
    const owner = `curated by ${curator ?? deps.account.address}`
    return {
      calls,
      effects,
      text,
      notes: draftFacilityNotes(deps.network.manifest, pools[0].poolId, effects.facility, owner),
    }
  },
})

/** A facility goes by the name of its first pool, and loses it with that pool. */
function draftFacilityNotes(manifest: Manifest, poolId: string, id: Address, owner: string): Note[] {
  const pool = readNotes().find(one => one.id === poolId && one.network === identifyNetwork(manifest))
  return pool ? [{ ...pool, kind: 'facility', of: wholeName(pool), name: 'facility', year: undefined, id, owner }] : []
}

async function planDeployment(deps: Deps, file: string | undefined): Promise<Plan> {
  const { manifest } = deps.network
  if (hasFacilities(manifest)) return { calls: [], effects: {}, text: 'This network has facilities already' }
  if (file === undefined) throw inputError('usage', 'name the file to update with --manifest')
  if ((await readPoolsVersion(deps.network)) === 1)
    throw inputError('not-supported', 'facilities need pools of the second version: add them with `nexus deploy pools`')
  return {
    calls: [],
    effects: { manifest: file },
    text: `Deploy the contract of facilities, which holds no role, and add it to ${file}`,
    async execute() {
      const wiring = createWiring(deps)
      await ensureSingletonFactory(wiring)
      const address = await ensureDeployed(wiring, 'Facilities', ownArtifact('Facilities'), [
        coverPoolsOf(manifest).address,
      ])
      writeManifest(file, { ...manifest, contracts: { ...manifest.contracts, Facilities: address } })
      return {
        json: { address },
        text: `Publish ${file}. Keepers need "facilities": "${address}" under "chain". Give its brake its roles with \`nexus nvm brake --facilities --enable\`.`,
      }
    },
  }
}

export const roll = transaction({
  description:
    "Give or withdraw a standing order, which rolls what returns from a facility into its curator's next one",
  example: '$FACILITY --stop',
  args: { facility: orName(required('facility', 'address of the facility', parseAddress), 'facility') },
  options: {
    stop: flag('withdraw your order, also in the later facilities that your capital has reached'),
    account: {
      ...optional('address', "carry out this account's order now, as a keeper does", parseAddress),
      conflicts: 'stop',
    },
  },
  actions: [stopStandingOrder],
  async plan(input, deps) {
    const { facility, stop, account } = input
    const { client } = deps.network
    if (account) {
      const calls = await planRoll(await connectSender(client, sending(deps)), facility, account)
      const text =
        calls.length > 0 ? `Roll the capital of ${account} into the next facility` : `Nothing is due to ${account} now`
      return { calls, effects: { facility, account }, text }
    }
    if (stop) return planOrderEnd(deps, facility, input)
    const { calls, warnings: advice } = await planOrder(await connectSender(client, sending(deps)), facility, true)
    const warnings = advice.map(commandText)
    const text = orderText(calls.length > 0 ? 'Give a' : 'You already have a', facility, warnings)
    return { calls, effects: { facility, roll: true, warnings }, text }
  },
})

const orderText = (verb: string, facility: Address, warnings: readonly string[]) =>
  rows(`${verb} standing order in facility ${facility}`, listed('note', warnings))

function planOrderEnd(deps: Deps, facility: Address, input: TransactOptions) {
  const describe = (verb: string, warnings: readonly string[]) => ({
    effects: { facility, roll: false, warnings },
    text: orderText(verb, facility, warnings),
  })
  const planning = planAction(deps, input, stopStandingOrder, {
    values: { facility },
    show: ({ effects }) => describe('Withdraw your', effects.warnings),
  })
  return orNothingToDo(planning, 'no-order', async ({ warnings }) => describe('You have no', warnings as string[])) // as the action gives them
}

export async function planFacilityDeposit(
  deps: Deps,
  facility: Address,
  {
    amount,
    layer,
    roll,
    allowUnderpriced,
  }: Pick<DepositToFacilityParameters, 'layer' | 'roll' | 'allowUnderpriced'> & { amount: string },
): Promise<Plan> {
  const { client, manifest } = deps.network
  const shown = await getFacility(client, { manifest, facility })
  const assets = parseAmount(amount, shown.asset)
  const { calls, ...effects } = await withPoolHints(() =>
    prepareDepositToFacility(client, { ...sending(deps), facility, assets, layer, roll, allowUnderpriced }),
  )
  const text = facilityText(shown, [
    ['you pay', `${amountText(assets, shown.asset)} as ${effects.layer} capital`],
    ...listed('note', effects.warnings),
  ])
  return { calls, effects: { ...effects, outlook: shown.outlook }, text }
}

export function planFacilityCollection(
  deps: Deps,
  facility: Address,
  input: TransactOptions & { account?: Address | undefined },
) {
  const owner = input.account ?? deps.account.address
  const planning = planAction(deps, input, collectFromFacility, {
    values: { facility, owner },
    show: ({ effects: { assets, warnings }, asset }) => ({
      text: rows(`Collect from facility ${facility} and its later seasons`, [
        [`${owner} gets`, amountText(assets, asset)],
        ...listed('warning', warnings),
      ]),
    }),
  })
  return orNothingToDo(planning, 'nothing-due', async () => ({
    effects: { assets: 0n, warnings: [] },
    text: `Facility ${facility} has nothing for ${owner} now`,
  }))
}
