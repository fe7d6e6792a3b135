/** Where the money of a closed case is: what was sent, what waits, and what is still due. Commands and pages render it. */

import { commonsFundAbi } from '@nexus/chain/abi/CommonsFund'
import { sumAssets } from '@nexus/kit/bigint'
import { tryAgainError } from '@nexus/kit/errors'
import { blockTimes, type SmallChainReader } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, encodeAbiParameters, type Hex, keccak256, pad, parseAbiParameters, toHex } from 'viem'
import { compensationIdOf } from '../commons/award.ts'
import type { CaseStanding } from './case.ts'
import { grievanceContracts } from './contracts.ts'
import type { Payments, Unpaid } from './payments.ts'
import { findAward } from './ruling.ts'

/** The part of a transfer that belongs to the case. The ledger pays what all cases owe an account at once. */
export interface CaseTransfer {
  /** `respondent` and `commons` pay the complainant. The `deposit` goes back to the filer, and that of an `appeal` to the appellant. */
  source: 'respondent' | 'commons' | 'deposit' | 'appeal'
  assets: bigint
  /** Unix seconds. */
  at: number
  tx: Hex
}

export interface Deposit {
  assets: bigint
  state: 'sent' | 'ready' | 'lost'
}

/** The award is `sentAssets`, `readyAssets`, `lapsedAssets` and `unpaid` together. */
export interface CaseMoney {
  sentAssets: bigint
  /** Anyone can have it sent now. */
  readyAssets: bigint
  /** The commons set it aside, and nobody collected it in time. */
  lapsedAssets: bigint
  unpaid: Unpaid | null
  /** Null if it was waived. */
  deposit: Deposit | null
  /** The deposit of the appeal. Null if nobody appealed. */
  appeal: (Deposit & { appellant: Address }) | null
  transfers: CaseTransfer[]
}

type ClosedCase = Pick<CaseStanding, 'caseId' | 'outcome' | 'complainant' | 'filer'>

const sinceDeployment = ({ manifest }: SmallChainReader) =>
  ({ fromBlock: BigInt(manifest.deployedAtBlock), strict: true }) as const

/** The payments of the commons for a case, and what they set aside and can no longer pay. */
async function readCommonsPart(chain: SmallChainReader, { caseId, complainant }: ClosedCase, asset: Address) {
  const { client, manifest } = chain
  const { orders } = grievanceContracts(chain)
  const { awardedAssets } = await client.readContract({ ...orders, functionName: 'ordersOf', args: [caseId] })
  if (!manifest.commons || awardedAssets === 0n) return { paid: [], lapsedAssets: 0n }
  const fund = { address: manifest.commons, abi: commonsFundAbi } as const
  const awardId = compensationIdOf(orders.address, toHex(caseId, { size: 32 }), asset, complainant)
  const [paid, collectable] = await Promise.all([
    readEvents(client, { ...fund, ...sinceDeployment(chain), eventName: 'AwardPaid', args: { awardId } }),
    client.readContract({ ...fund, functionName: 'collectableAssets', args: [awardId] }),
  ])
  return { paid, lapsedAssets: awardedAssets - sumAssets(paid.map(({ args }) => args)) - collectable }
}

/** Who appealed for which deposit, and whether the closing gave it back. Null if nobody did. */
async function readAppeal(chain: SmallChainReader, caseId: bigint) {
  const { rail, ledger } = grievanceContracts(chain)
  const since = sinceDeployment(chain)
  const [appealed] = await readEvents(chain.client, { ...rail, ...since, eventName: 'CaseAppealed', args: { caseId } })
  if (!appealed) return null
  const { appellant, bondAssets } = appealed.args
  // The two accounts are named as in Accounts.sol.
  const from = keccak256(encodeAbiParameters(parseAbiParameters('string, uint256'), ['appeal', caseId]))
  const moves = await readEvents(chain.client, { ...ledger, ...since, eventName: 'Moved', args: { from } })
  const isReturned = moves.some(({ args }) => args.to === pad(appellant).toLowerCase())
  return { appellant, assets: bondAssets, isReturned }
}

/** @param payments what `paymentsTo` gives for the complainant */
export async function readCaseMoney(chain: SmallChainReader, one: ClosedCase, payments: Payments): Promise<CaseMoney> {
  const { client } = chain
  const { caseId, outcome, complainant, filer } = one
  const { rail, ledger } = grievanceContracts(chain)
  const ofCase = { ...rail, ...sinceDeployment(chain), args: { caseId } } as const
  const [[closed], settled, [fixed], withdrawals, commons, appeal] = await Promise.all([
    readEvents(client, { ...ofCase, eventName: 'CaseClosed' }),
    readEvents(client, { ...ofCase, eventName: 'CaseSettled' }),
    readEvents(client, { ...ofCase, eventName: 'CaseFixed' }),
    readEvents(client, { ...ledger, ...sinceDeployment(chain), eventName: 'Withdrawn' }),
    readCommonsPart(chain, one, payments.asset),
    readAppeal(chain, caseId),
  ])
  if (!closed || !fixed)
    throw tryAgainError('chain-unavailable', `the endpoint lacks events of the closed case ${caseId}: try again`)
  const timeline = [...settled, closed].map(({ eventName, args }) => ({ event: eventName, args }))
  const { awardedAssets } = findAward({ claimedAssets: 0n, timeline })

  // The closing credits the ledger, and a withdrawal takes an account's whole balance.
  const findWithdrawal = (owner: Address) =>
    withdrawals.find(
      ({ args, blockNumber, logIndex }) =>
        args.owner === owner && (Number(blockNumber - closed.blockNumber) || logIndex - closed.logIndex) > 0,
    )
  const depositAssets = fixed.args.bondAssets
  const refund = outcome === 'dismissed' ? undefined : findWithdrawal(filer)
  const appealRefund = appeal?.isReturned ? findWithdrawal(appeal.appellant) : undefined
  const parts = [
    { source: 'respondent', assets: awardedAssets - closed.args.dueAssets, log: findWithdrawal(complainant) } as const,
    { source: 'deposit', assets: depositAssets, log: refund } as const,
    { source: 'appeal', assets: appeal?.assets ?? 0n, log: appealRefund } as const,
    ...commons.paid.map(log => ({ source: 'commons', assets: log.args.assets, log }) as const),
  ]
  const timeOf = blockTimes(chain)
  const transfers: CaseTransfer[] = []
  for (const { source, assets, log } of parts)
    if (log && assets > 0n)
      transfers.push({ source, assets, at: await timeOf(log.blockNumber), tx: log.transactionHash })

  const sentAssets = sumAssets(transfers.filter(({ source }) => source === 'respondent' || source === 'commons'))
  const unpaid = payments.unpaid.find(part => part.caseId === caseId) ?? null
  const { lapsedAssets } = commons
  const state = outcome === 'dismissed' ? 'lost' : refund ? 'sent' : 'ready'
  return {
    sentAssets,
    readyAssets: awardedAssets - sentAssets - lapsedAssets - (unpaid?.assets ?? 0n),
    lapsedAssets,
    unpaid,
    deposit: depositAssets > 0n ? { assets: depositAssets, state } : null,
    appeal: appeal && {
      appellant: appeal.appellant,
      assets: appeal.assets,
      state: !appeal.isReturned ? 'lost' : appealRefund ? 'sent' : 'ready',
    },
    transfers,
  }
}
