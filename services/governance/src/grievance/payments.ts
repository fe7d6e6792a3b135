import { type Asset, amountText } from '@nexus/actions/asset'
import { commonsFundAbi } from '@nexus/chain/abi/CommonsFund'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { SmallChainReader } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, type Hex, pad, toHex } from 'viem'
import { compensationIdOf } from '../commons/award.ts'
import { grievanceAssets, owedTo } from './accounts.ts'
import { orderKinds, orderStates } from './case.ts'
import { grievanceContracts } from './contracts.ts'

const COMPENSATION = orderKinds.indexOf('compensation')

/** A call that anyone can send. */
export interface PaymentCall {
  contract: 'GrievanceLedger' | 'GrievanceOrders' | 'CommonsFund'
  function: string
  args: readonly unknown[]
}

/** Compensation of a case that cannot be collected now. */
export interface Unpaid {
  caseId: bigint
  assets: bigint
  /** Unix seconds, exclusive: the commons can award it until then. */
  until: number
  /** `empty` and `limit`: it is still due. `missed`: its time is over. */
  reason: 'empty' | 'limit' | 'missed'
}

export function unpaidText({ assets, until, reason }: Unpaid, token: Asset): string {
  const amount = amountText(assets, token)
  const time = formatUtcSeconds(until)
  if (reason === 'missed')
    return `${amount} was never paid: the commons did not award it by ${time}, and it cannot be collected any more.`
  const why = reason === 'empty' ? 'has no money for it now' : 'has reached its limit of compensation for 30 days'
  return `${amount} is still due: the commons ${why}. Collect it later, before ${time}; then the claim ends.`
}

export interface Payments {
  asset: Address
  /** From bonds: returned ones, and what respondents bonded. */
  bondAssets: bigint
  /** From the commons, where the bond of a respondent was too small. */
  commonsAssets: bigint
  /** The amount for which the commons has no money now. */
  missingAssets: bigint
  /** What is missing, and what was missed, by case. */
  unpaid: Unpaid[]
  /** The calls that pay all of it, in this order. */
  calls: PaymentCall[]
}

/** The money that grievance cases owe an account, wherever the money is. */
export async function paymentsTo(network: SmallChainReader, owner: Address): Promise<Payments> {
  const { asset } = await grievanceAssets(network)
  const bondAssets = await owedTo(network, owner)
  const fromCommons = await compensationFor(network, owner, asset)
  const withdrawal: PaymentCall = { contract: 'GrievanceLedger', function: 'withdraw', args: [owner] }
  return {
    ...{ asset, bondAssets, ...fromCommons },
    calls: bondAssets === 0n && fromCommons.calls.length > 0 ? fromCommons.calls : [withdrawal, ...fromCommons.calls],
  }
}

async function compensationFor(
  network: SmallChainReader,
  owner: Address,
  asset: Address,
): Promise<Pick<Payments, 'commonsAssets' | 'missingAssets' | 'unpaid' | 'calls'>> {
  const { client, manifest } = network
  const { orders } = grievanceContracts(network)
  let [commonsAssets, missingAssets] = [0n, 0n]
  const calls: PaymentCall[] = []
  const unpaid: Unpaid[] = []
  if (!manifest.commons) return { commonsAssets, missingAssets, unpaid, calls }
  const fund = { address: manifest.commons, abi: commonsFundAbi } as const
  const [{ timestamp }, compensable, inFund, issued] = await Promise.all([
    client.getBlock(),
    client.readContract({ ...fund, functionName: 'compensableAssets', args: [asset] }),
    client.readContract({ ...fund, functionName: 'freeAssets', args: [asset] }),
    readEvents(client, {
      ...{ ...orders, eventName: 'OrderIssued', args: { kind: COMPENSATION, subject: pad(owner) } },
      ...{ fromBlock: BigInt(manifest.deployedAtBlock), strict: true },
    } as const),
  ])
  let free = compensable
  for (const { args } of issued) {
    const { caseId, until } = args
    const { dueAssets, awardedAssets, states } = await client.readContract({
      ...{ ...orders, functionName: 'ordersOf', args: [caseId] },
    } as const)
    const isOpen = orderStates[states[COMPENSATION] ?? 0] === 'open' && timestamp < until
    const due = isOpen ? dueAssets : 0n
    const next = due < free ? due : free
    free -= next
    missingAssets += due - next
    const shortage = inFund > compensable ? 'limit' : 'empty'
    if (dueAssets > next) unpaid.push({ caseId, assets: dueAssets - next, until, reason: isOpen ? shortage : 'missed' })
    if (next > 0n) calls.push({ contract: 'GrievanceOrders', function: 'award', args: [caseId] })
    const awardId: Hex = compensationIdOf(orders.address, toHex(caseId, { size: 32 }), asset, owner)
    const awarded =
      awardedAssets === 0n
        ? 0n
        : await client.readContract({ ...fund, functionName: 'collectableAssets', args: [awardId] })
    if (awarded + next > 0n) calls.push({ contract: 'CommonsFund', function: 'collect', args: [awardId] })
    commonsAssets += awarded + next
  }
  return { commonsAssets, missingAssets, unpaid, calls }
}
