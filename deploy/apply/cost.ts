/** What a plan costs, and who lacks money for it. */

import { amountText, readBalance } from '@nexus/actions/asset'
import { readGasFactor, scaleGas } from '@nexus/runtime/gas/schedule'
import type { Address } from 'viem'
import { TEST_TOKEN_SUPPLY } from '../modules/network.ts'
import { getDefaultMaxFee } from '../network/contracts.ts'
import { etherText, FEE_MARGIN } from '../network/requirements.ts'
import { listLastSigners, NOBODY } from './deliver.ts'
import { readGasPrice } from './fee-limit.ts'
import type { Calls, Change, Item } from './step.ts'
import { needsNode } from './systems.ts'
import type { World } from './world.ts'

export interface Funding {
  /** Fees at the present price, and what goes to services and bonds. */
  cost: { feesWei: bigint; servicesWei: bigint; assets: bigint; maxGweiPerGas: number; text: string }
  /** What the admin and the key that applies should be sent, with a margin for fees. Null if they have enough. */
  shortfall: {
    wei: bigint
    assets: bigint
    text: string
    /** True if only the owner who will send a Safe's transaction lacks gas. Apply then goes on, and signs. */
    canSign?: boolean
  } | null
}

const sumField = (changes: readonly (Change | Calls)[], field: 'gas' | 'wei' | 'assets') =>
  changes.reduce((total, change) => total + (change[field] ?? 0n), 0n)
const lack = (needed: bigint, held: bigint) => (needed > held ? needed - held : 0n)

async function scaleToChain({ client }: World, changes: (Change | Calls)[]): Promise<(Change | Calls)[]> {
  if (sumField(changes, 'gas') === 0n) return changes
  const factor = await readGasFactor(client)
  return changes.map(one => (one.gas && !one.isGasMeasured ? { ...one, gas: scaleGas(one.gas, factor) } : one))
}

/** Adds up what the changes cost on each mirror's chain. */
function sumSecondChains({ payer }: World, changes: readonly (Change | Calls)[]) {
  const costs = changes.flatMap(({ secondChain }) => secondChain ?? [])
  return [...Map.groupBy(costs, ({ chainId }) => chainId)].map(([chainId, all]) => {
    const sum = (field: 'feesWei' | 'servicesWei') => all.reduce((total, one) => total + one[field], 0n)
    const native = (wei: bigint) => etherText(wei, chainId)
    const missingWei = lack(sum('feesWei') * FEE_MARGIN + sum('servicesWei'), all[0]?.heldWei ?? 0n)
    const text = `${native(missingWei + sum('feesWei'))} on chain ${chainId} to ${payer}, which applies`
    return {
      text: `. On chain ${chainId}, about ${native(sum('feesWei'))} in fees and ${native(sum('servicesWei'))} for the keeper's gas`,
      // The totals of a shortfall are in the currency of the network's own chain.
      lacking: missingWei > 0n ? [{ wei: 0n, tokens: 0n, text }] : [],
    }
  })
}

export async function readCost(world: World, items: readonly Item[]): Promise<Funding> {
  const { client, file, asset, contracts, safes, sender, payer } = world
  const changes = await scaleToChain(
    world,
    items.filter(item => item.kind === 'change'),
  )
  const price = await readGasPrice(world)
  const maxGweiPerGas = contracts?.maxGweiPerGas ?? world.deps.maxFee ?? getDefaultMaxFee(file.chain.id, price)
  const feesOf = (some: typeof changes) => (contracts?.cost.wei ?? 0n) + sumField(some, 'gas') * price
  const [feesWei, servicesWei, assets] = [feesOf(changes), sumField(changes, 'wei'), sumField(changes, 'assets')]
  const native = (wei: bigint) => etherText(wei, file.chain.id)
  const parts = [
    `about ${native(feesWei)} in fees`,
    ...(needsNode(file) ? [`${native(servicesWei)} for the services' gas`] : []),
    ...(file.operators.length > 0 || assets > 0n ? [`and ${amountText(assets, asset)} in bonds`] : []),
  ]
  const secondChains = sumSecondChains(world, changes)
  const text = `${parts.join(', ')}${secondChains.map(one => one.text).join('')}. Apply stops if gas costs more than ${maxGweiPerGas} gwei`

  // An owner without gas can still sign.
  const ownFees = feesOf(changes.filter(change => !(sender && 'from' in change && safes.has(change.from))))
  const getsMinted = file.token === 'test token' && (contracts || (world.awaitsPowers && !world.latest))
  async function readLack(address: Address) {
    const fees = address === payer ? ownFees : 0n
    const isAdmin = address === file.admin
    const missingWei = lack(fees * FEE_MARGIN + (isAdmin ? servicesWei : 0n), await client.getBalance({ address }))
    // It asks for more than it needs, so that a higher fee until the apply takes no second funding.
    const wei = missingWei > 0n ? missingWei + fees : 0n
    const tokens = isAdmin
      ? lack(assets, getsMinted ? TEST_TOKEN_SUPPLY : await readBalance(world, asset.address, address))
      : 0n
    const amounts = [wei > 0n && native(wei), tokens > 0n && amountText(tokens, asset)].filter(Boolean)
    return amounts.length > 0
      ? [{ wei, tokens, text: `${amounts.join(' and ')} to ${address}${isAdmin ? '' : ', which applies'}` }]
      : []
  }
  async function readLastSignerLack() {
    const fees =
      sumField(
        changes.filter(change => 'from' in change && change.from === file.admin),
        'gas',
      ) * price
    // Without a sender, the payer's fees include the Safe's.
    const signers = listLastSigners(world, items).filter(one => one !== NOBODY && (sender || one !== payer))
    const balances = await Promise.all(signers.map(address => client.getBalance({ address })))
    if (signers.length === 0 || balances.some(held => held >= fees * FEE_MARGIN)) return []
    const wei = fees * (FEE_MARGIN + 1n)
    return [{ wei, tokens: 0n, text: `${native(wei)} to ${signers.join(' or ')}, which sends the Safe's transaction` }]
  }
  const required = (await Promise.all([...new Set([file.admin, payer])].map(readLack))).flat()
  required.push(...secondChains.flatMap(one => one.lacking))
  const lacking = [...required, ...(await readLastSignerLack())]
  const shortfall = {
    wei: lacking.reduce((total, { wei }) => total + wei, 0n),
    assets: lacking.reduce((total, { tokens }) => total + tokens, 0n),
    text: `send at least ${lacking.map(one => one.text).join(', and ')}`,
    canSign: required.length === 0,
  }
  return {
    cost: { feesWei, servicesWei, assets, maxGweiPerGas, text },
    shortfall: lacking.length > 0 ? shortfall : null,
  }
}
