/** The pages plan these calls with the declared actions now. */
import { assetAt } from '@nexus/actions/asset'
import { grievanceAssets } from '@nexus/governance/grievance/accounts'
import { filingCost, subjectKinds } from '@nexus/governance/grievance/case'
import { grievanceContracts } from '@nexus/governance/grievance/contracts'
import type { Address } from 'viem'
import type { Suite } from '../../../../dapp/src/chain/open.ts'
import type { Draft } from '../../../../dapp/src/complaint/draft.ts'
import { filingTexts } from '../../../../dapp/src/complaint/file.ts'
import type { Sealed } from '../../../../dapp/src/complaint/sealed.ts'
import { approvalCalls, balanceOf } from '../../../../dapp/src/wallet/approval.ts'
import type { Call } from '../../../../dapp/src/wallet/send.ts'

export * from '../../../../dapp/src/complaint/file.ts'

/** @returns null when the account has too little money for the deposit */
export async function filingCalls(
  suite: Suite,
  account: Address,
  draft: Draft & { claim: Sealed },
  parties: { complainant: Address; respondent: Address },
): Promise<Call[] | null> {
  const { bondAssets, asset } = await filingCost(suite, account)
  const deposit = await depositCalls(suite, account, bondAssets)
  const { subjectId, claimHash, compensation = '' } = filingTexts(draft, await assetAt(suite, asset), parties)
  const subjectKind = subjectKinds.indexOf('policy')
  const filing = {
    ...parties,
    railId: 0n,
    subjectKind,
    subjectId,
    claimHash,
    claimedAssets: BigInt(compensation),
    remedies: 0,
  }
  return deposit && [...deposit, { ...grievanceContracts(suite).rail, functionName: 'open', args: [filing] }]
}

/** @returns null when the account does not have the money */
export async function depositCalls(suite: Suite, account: Address, assets: bigint): Promise<Call[] | null> {
  if (assets === 0n) return []
  const { asset, spender } = await grievanceAssets(suite)
  if ((await balanceOf(suite, asset, account)) < assets) return null
  return approvalCalls(suite, account, { token: asset, spender, assets })
}
