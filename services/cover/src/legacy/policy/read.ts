import { type Asset, assetAt } from '@nexus/actions/asset'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { policyBookAbi } from '@nexus/chain/abi/PolicyBook'
import { riskPoolAbi } from '@nexus/chain/abi/RiskPool'
import { termsStoreAbi } from '@nexus/chain/abi/TermsStore'
import { requirePolicyBook } from '@nexus/chain/frozen'
import { anchorStateOf, type PolicyStatus, policyStatusOf } from '@nexus/chain/states'
import { inputError } from '@nexus/kit/errors'
import { decodeFormula, type Formula } from '@nexus/kit/formula'
import type { Address, Hex } from 'viem'
import { type Terms, termsOfStruct } from '../../terms/terms.ts'
import { splitPolicyId } from './quote.ts'

/** Terms that the store has. */
export interface PublishedTerms {
  terms: Terms
  termsHash: Hex
  formula: Formula
  mostAssets: bigint
}

/** @param termsIndex the terms' place in the store */
export async function publishedTerms({ client, manifest }: Readable, termsIndex: number): Promise<PublishedTerms> {
  const store = { address: manifest.termsStore, abi: termsStoreAbi } as const
  const [struct, termsHash, mostAssets] = await withChainErrors(() =>
    client.readContract({ ...store, functionName: 'termsAt', args: [termsIndex] }),
  )
  const terms = termsOfStruct(struct)
  const [header, words] = await withChainErrors(() =>
    client.readContract({ ...store, functionName: 'formulaOf', args: [terms.formulaId] }),
  )
  return { terms, termsHash, formula: decodeFormula({ header, words }), mostAssets }
}

/** The reading of an evidence pack, and its state. */
export async function readAnchor({ client, manifest }: Readable, aepId: Hex) {
  const registry = { address: manifest.registry, abi: evidenceRegistryAbi } as const
  const [feedId, anchor, state] = await withChainErrors(() =>
    client.readContract({ ...registry, functionName: 'evidenceOf', args: [aepId] }),
  )
  return { feedId, ...anchor, state: anchorStateOf(state) }
}

/** A policy as the chain has it. */
export interface PolicyView {
  policyId: bigint
  status: PolicyStatus
  holder: Address
  pool: Address
  asset: Asset
  terms: Terms
  termsHash: Hex
  formula: Formula
  paidAssets: bigint
  premiumAssets: bigint
  mostAssets: bigint
  openHolds: bigint
  /** Unix seconds; null once it is closed. */
  lapsesAt: number | null
}

/** @throws NexusError `no-such-policy` */
export async function viewPolicy(network: Readable, policyId: bigint): Promise<PolicyView> {
  const { client, manifest } = network
  const book = { address: requirePolicyBook(manifest), abi: policyBookAbi } as const
  const { pool } = splitPolicyId(policyId)
  const policy = await withChainErrors(() =>
    client.readContract({ ...book, functionName: 'policyOf', args: [policyId] }),
  )
  const status = policyStatusOf(policy.status)
  if (status === 'none' || status === 'cancelled')
    throw inputError('no-such-policy', `policy ${policyId} does not exist: no one has bought it. Check its ID`, {
      policyId,
      status,
    })
  const [published, holder, openHolds, asset, lapsesAt] = await withChainErrors(() =>
    Promise.all([
      publishedTerms(network, policy.termsIndex),
      client.readContract({ ...book, functionName: 'ownerOf', args: [policyId] }),
      client.readContract({ ...book, functionName: 'openHoldsOf', args: [policyId] }),
      client.readContract({ address: pool, abi: riskPoolAbi, functionName: 'asset' }),
      status === 'active' ? client.readContract({ ...book, functionName: 'lapsesAt', args: [policyId] }) : null,
    ]),
  )
  return {
    ...published,
    policyId,
    status,
    holder,
    pool,
    asset: await assetAt(network, asset),
    paidAssets: policy.paidAssets,
    premiumAssets: policy.premiumAssets,
    openHolds,
    lapsesAt: lapsesAt === null ? null : Number(lapsesAt),
  }
}
