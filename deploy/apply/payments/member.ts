/** An operator's member of the payment committee, in your node or in a partner's. */
import type { Manifest } from '@nexus/chain/manifest'
import { operatorFiles } from '@nexus/evidence/relayer/operator/files'
import { feedOf } from '@nexus/payments/formats/orders/order'
import { TEMPLATE_NAME } from '@nexus/payments/formats/template'
import { ordersAt } from '@nexus/payments/store/onchain/contract'
import { address } from '@nexus/runtime/service/config'
import type { Hex } from 'viem'
import { z } from 'zod'
import type { Listen } from '../addresses.ts'
import type { Settings } from '../overlay.ts'

/** What the site tells partners. A template goes only by name, so that the site cannot choose a file of theirs. */
export const providerSchema = z.object({
  address,
  template: z.string().regex(TEMPLATE_NAME).optional(),
  /** The address with which the programme's officers have lists stored. */
  listKey: address.optional(),
})
export type Provider = z.infer<typeof providerSchema>

export const isTemplateFile = (template: string): boolean => /\.json$/i.test(template)

/** Released networks lack the contract, and go on with single orders. */
export const findRuns = (manifest: Manifest): Hex | undefined => manifest.payoutRuns

export const describeChain = (manifest: Manifest, rpcUrls: readonly string[]) => ({
  chainId: manifest.chainId,
  rpcUrls,
  fiatOrders: ordersAt(manifest).address,
  payoutRuns: findRuns(manifest),
  registry: manifest.registry,
  fromBlock: manifest.deployedAtBlock,
})

interface MemberOptions {
  /** The folder with the key, beside the member's own. */
  operator: string
  chain: ReturnType<typeof describeChain>
  listen: Partial<Listen>
  provider: Hex
  formerAccounts?: readonly Hex[] | undefined
  template: string
  connection: string
  /** Only for a member of the seller's own organisation. */
  officers?: readonly Hex[] | undefined
  /** `publish` is that of the operator's relayer, whose folder is as deep as the member's. */
  lists: { publish: unknown; stores: readonly string[]; publishers: readonly Hex[] }
}

export const describeMember = ({
  operator,
  chain,
  listen,
  provider,
  formerAccounts,
  template,
  connection,
  officers,
  lists,
}: MemberOptions) => ({
  account: {
    keystoreFile: `../${operator}/${operatorFiles.keystore}`,
    passphraseFile: `../${operator}/${operatorFiles.passphrase}`,
  },
  chain,
  listen,
  providers: [{ address: provider, formerAccounts, payments: { template, connection, folder: 'files' } }],
  ...(officers && { officers }),
  ...(chain.payoutRuns && { lists }),
})

/** A relayer's `signedElsewhere` with a provider's feeds. No feed ever leaves it, because its signatures stay on chain. */
export function listSignedElsewhere(manifest: Manifest, provider: Hex, ...relayers: Settings[]): unknown[] {
  const contracts = [ordersAt(manifest).address, findRuns(manifest)].filter(one => one !== undefined)
  const feeds = [provider, ...(manifest.formerProviders ?? [])].flatMap(account =>
    contracts.map(contract => feedOf(manifest.chainId, contract, account)),
  )
  return [...new Set([...feeds, ...relayers.flatMap(one => one['signedElsewhere'] ?? [])])]
}
