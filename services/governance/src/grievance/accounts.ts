import { type Asset, assetAt } from '@nexus/actions/asset'
import { withChainErrors } from '@nexus/actions/reading'
import type { SmallChainReader } from '@nexus/runtime/chain/reader'
import type { Address } from 'viem'
import { grievanceContracts } from './contracts.ts'

/** The token of bonds and compensation, and the contracts that take it. */
export async function grievanceAssets(chain: SmallChainReader) {
  const { ledger } = grievanceContracts(chain)
  const asset = await chain.client.readContract({ ...ledger, functionName: 'asset' })
  return { asset, spender: ledger.address }
}

/** The amount that the ledger keeps for somebody, to be sent by anyone. Base units. */
export async function owedTo(chain: SmallChainReader, owner: Address): Promise<bigint> {
  const { ledger } = grievanceContracts(chain)
  const account = await chain.client.readContract({ ...ledger, functionName: 'accountOf', args: [owner] })
  return chain.client.readContract({ ...ledger, functionName: 'balanceOf', args: [account] })
}

/** The reserve that pays arbiters where the bonds of a case do not. Base units. */
export async function reserveAssets(chain: SmallChainReader): Promise<bigint> {
  const { ledger } = grievanceContracts(chain)
  const account = await chain.client.readContract({ ...ledger, functionName: 'reserve' })
  return chain.client.readContract({ ...ledger, functionName: 'balanceOf', args: [account] })
}

/** A respondent's bond. `releasableAt`: unix seconds; 0 without a notice. */
export async function viewBond(chain: SmallChainReader, respondent: Address) {
  const { respondents } = grievanceContracts(chain)
  const [bondAssets, releasableAt, owedAssets] = await Promise.all([
    chain.client.readContract({ ...respondents, functionName: 'bondOf', args: [respondent] }),
    chain.client.readContract({ ...respondents, functionName: 'releasableAt', args: [respondent] }),
    owedTo(chain, respondent),
  ])
  return { bondAssets, releasableAt, owedAssets }
}

/**
 * The reserved part of a bond. Contracts deployed before this existed have no such functions: the call reverts there.
 * `setAsideAt`: unix seconds; cases filed later cannot claim `noticedAssets`. 0: they can.
 */
export async function viewReserved(chain: SmallChainReader, respondent: Address) {
  const bonds = grievanceContracts(chain).respondents
  const args = [respondent] as const
  const [reservedAssets, noticedAssets, setAsideAt] = await Promise.all([
    chain.client.readContract({ ...bonds, functionName: 'reservedAssets', args }),
    chain.client.readContract({ ...bonds, functionName: 'noticedAssets', args }),
    chain.client.readContract({ ...bonds, functionName: 'setAsideAt', args }),
  ])
  return { reservedAssets, noticedAssets, setAsideAt }
}

/** Does the same as `grievanceAssets`, and reads the token's symbol and decimals. */
export async function readGrievanceToken(chain: SmallChainReader): Promise<{ token: Asset; spender: Address }> {
  const { asset, spender } = await withChainErrors(() => grievanceAssets(chain))
  return { token: await assetAt(chain, asset), spender }
}
