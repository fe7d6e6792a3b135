import { passkeyAccountsAbi } from '@nexus/chain/abi/PasskeyAccounts'
import { inputError } from '@nexus/kit/errors'
import { readLimited } from '@nexus/kit/read-file'
import { type Chain, readChain } from '@nexus/runtime/chain/chain'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { GasScale } from '@nexus/runtime/gas/schedule'
import { explainFailure, revertDataOf } from '@nexus/runtime/rpc/failures'
import type { Sender } from '@nexus/runtime/sender/sender'
import { describeRevert } from '@nexus/runtime/sender/signing'
import { type Address, type Hex, isAddressEqual, zeroHash } from 'viem'
import type { Budget, BudgetName } from './budget.ts'
import type { Settings } from './config.ts'
import { accountsCallOf, addressOf, decodeOrder, encodeOrder, nextBlockTime, type Order } from './order.ts'
import type { RateLimit } from './rate-limit.ts'
import { concernsResident } from './registers.ts'
import { requireInScope } from './scope.ts'
import { isSigned } from './signature.ts'
import { findVotersRail } from './votes.ts'

export interface AcceptDeps {
  settings: Settings
  chain: Chain
  store: Store
  budget: Budget
  /** The scale of the budget's limits. */
  scale?: GasScale
  sender: Sender
  /** The account that pays. */
  payer: Address
  rateLimit: RateLimit
  /** Limits how many orders are checked on the chain at once. */
  admit<T>(work: () => Promise<T>): Promise<T>
}

/** Orders that wait for cheaper gas must expire, or they would pile up over days. */
const MAX_LIFE_SECONDS = 86_400n

/**
 * Takes a signed order if it would succeed and the limits allow it. It is on the disk when this returns. Safe to repeat.
 * @param address the client's IP address
 * @returns the budget that pays; null if the order was taken before
 * @throws NexusError that says why it is not taken
 */
export async function acceptOrder(deps: AcceptDeps, text: string, address: string): Promise<BudgetName | null> {
  const { settings, store, budget, sender } = deps
  const signed = decodeOrder(text)
  const { order } = signed
  // The chain gets exactly what was checked, whatever else the text had.
  const call = { key: `${order.account}:${order.nonce}`, to: settings.chain.accounts, data: encodeOrder(signed) }

  function isTaken(): boolean {
    const known = sender.get(call.key)
    if (!known || known.state === 'dropped' || (known.state === 'confirmed' && !known.success)) return false
    if (known.data === call.data) return true
    throw inputError('other-order', `another order of ${order.account} has the nonce ${order.nonce}`)
  }
  if (isTaken()) return null

  const { chainId, accounts } = settings.chain
  const signer = isSigned(chainId, accounts, signed) ? addressOf(accounts, signed.key) : null
  const uncount = deps.rateLimit.count({
    signer: signer && `${signer}:${order.nonce}`,
    isMember: signer !== null && isListed(settings, [signer]),
    address,
  })
  if (!signer) throw inputError('bad-order', 'invalid order: its passkey has not signed it for this chain')
  const booking = await deps.admit(() => planBooking(deps, order, call.data))
  const paying = store.atomically(() => {
    if (isTaken()) return null // by another request meanwhile
    const name = budget.book(booking)
    sender.submit(call)
    return name
  })
  uncount()
  return paying
}

/** Makes all the requests to the endpoint that an order costs before it is taken. */
async function planBooking(deps: AcceptDeps, order: Order, data: Hex) {
  const { settings, chain } = deps
  await requireInScope(chain.client, settings.chain, order)
  if (order.deadline > (await readChain(() => nextBlockTime(chain.client))) + MAX_LIFE_SECONDS)
    throw inputError('late-deadline', 'the deadline of an order must be within a day')
  const estimate = await estimateOf(deps, data)
  await deps.scale?.measure()
  const rail = await readChain(() => findVotersRail(chain.client, settings.chain, order))
  const budgets = await budgetsOf(deps, order)
  return {
    account: order.account,
    data,
    gas: Number(estimate + estimate / 4n), // the margin of the sender
    budgets: rail ? (['votes', ...budgets] as const) : budgets,
    rail,
  }
}

function isListed({ membersFile }: Settings, accounts: readonly Address[]): boolean {
  const members = membersFile ? readLimited(membersFile).toString().toLowerCase() : ''
  return accounts.some(one => members.includes(one.toLowerCase()))
}

async function estimateOf({ chain, settings, payer }: AcceptDeps, data: Hex): Promise<bigint> {
  try {
    return await chain.client.estimateGas({ account: payer, to: settings.chain.accounts, data })
  } catch (error) {
    const revert = revertDataOf(error)
    if (revert === undefined) throw explainFailure(error)
    throw inputError('would-revert', `the chain refuses the order: ${describeRevert(revert, passkeyAccountsAbi)}`)
  }
}

/** A trusted person who helps a member counts as that member. */
async function budgetsOf({ chain, settings }: AcceptDeps, order: Order): Promise<BudgetName[]> {
  const { account, calls } = order
  const { accounts, registers = [] } = settings.chain
  const [first] = calls
  const only = first && calls.length === 1 && isAddressEqual(first.to, accounts) ? accountsCallOf(first.data) : null
  const concerned = only?.functionName === 'support' ? [account, only.args[0]] : [account]
  const isMember =
    isListed(settings, concerned) ||
    (await readChain(() => concernsResident(chain.client, registers, order, concerned)))
  const budgets: BudgetName[] = isMember ? ['members', 'strangers'] : ['strangers']
  if (only?.functionName !== 'stopRecovery') return budgets
  const { newKeyHash } = await readChain(() =>
    chain.client.readContract({
      address: accounts,
      abi: passkeyAccountsAbi,
      functionName: 'accountOf',
      args: [account],
    }),
  )
  return newKeyHash === zeroHash ? budgets : [...budgets, 'stops']
}
