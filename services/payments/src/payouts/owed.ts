/** Who waits for an order. */
import type { Asset } from '@nexus/actions/asset'
import type { Address, Hex } from 'viem'
import { currencyDecimals } from '../formats/currency.ts'
import { recipientIdOf } from '../formats/orders/order.ts'
import type { Template } from '../formats/template.ts'
import { eachPayee, type RegisteredPayee } from '../people/register/payees.ts'
import { sumOf } from '../policies/shillings/amounts.ts'
import type { AccountClaims } from '../policies/shillings/claims.ts'
import { dustAssets, readAllOwed } from '../store/onchain/chain.ts'
import type { PayoutDeps } from './deps.ts'
import { type ClaimReader, openClaims } from './legacy/claims.ts'
import { listAccountOwners } from './legacy/owners.ts'
import { listFundedGroups, readShares } from './runs/shares.ts'
import { readRuns } from './runs/view.ts'

/** Who acts for a programme's people, and who pays them. */
export interface PayoutTerms {
  initiator: Address
  approver: Address
  provider: Address
  template: Template
  asset: Asset
  wholeUnits?: boolean | undefined
}

export interface OwedPayout extends RegisteredPayee {
  assets: bigint
  /** What is promised at published rates, with any rest, and the tokens that it takes. */
  promised?: { amount: bigint; assets: bigint }
}

/**
 * Who has money on chain or a rest to get, also if she is held. It leaves out the two cents or less that rounding leaves behind.
 * @returns also why people may be owed more
 */
export async function readOwedPayouts(
  deps: PayoutDeps,
  { initiator, approver, asset, template, wholeUnits }: PayoutTerms,
): Promise<{ owed: OwedPayout[]; notes: string[] }> {
  const { store, vault, network } = deps
  const payer = { initiator, approver, asset: asset.address }
  const minAmount = wholeUnits ? 10n ** BigInt(currencyDecimals(template.currency)) : 1n
  const sums = new Map<Hex, Pick<OwedPayout, 'assets' | 'promised'>>()
  function add(id: Hex, assets: bigint, { claims }: AccountClaims): void {
    const own = claims.filter(({ rate }) => rate.currency === template.currency)
    const isPromised = own.some(({ amount }) => amount >= minAmount)
    if (!isPromised && assets - sumOf(own, 'assets') <= dustAssets(asset)) return
    const sum = sums.get(id) ?? { assets: 0n }
    const parts = sum.promised ? [...own, sum.promised] : own
    sum.assets += assets
    if (isPromised) sum.promised = { amount: sumOf(parts, 'amount'), assets: sumOf(parts, 'assets') }
    sums.set(id, sum)
  }

  const view = await readRuns(network)
  const owners = Array.from(await listAccountOwners(deps, view, payer), id => ({ initiator, approver, id }))
  const balances = await readAllOwed(network, owners, asset.address)
  let readClaims: ClaimReader | undefined
  for (const [n, owner] of owners.entries()) {
    const assets = balances[n]
    if (!assets) continue
    readClaims ??= await openClaims(store, network, asset.address)
    add(owner.id, assets, await readClaims(recipientIdOf(owner), assets))
  }
  const notes = new Set<string>()
  if (view)
    for (const origin of await listFundedGroups(deps, view, payer)) {
      const shares = await readShares(deps, view, payer, origin)
      for (const note of shares.notes) notes.add(note)
      for (const [id, { owedAssets }] of shares.members) add(id, owedAssets, shares.fundsOf(id))
    }
  const owed: OwedPayout[] = []
  for await (const person of eachPayee(store, vault, sums)) owed.push({ ...person, assets: 0n, ...sums.get(person.id) })
  return { owed, notes: [...notes] }
}
