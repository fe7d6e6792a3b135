import { existsSync } from 'node:fs'
import { findAsset } from '@nexus/actions/asset'
import { readManifest } from '@nexus/chain/manifest'
import { inputError } from '@nexus/kit/errors'
import { addressIn, openKey } from '@nexus/runtime/keys/keystore'
import { address, resolveFrom, url } from '@nexus/runtime/service/config'
import { type Account, getAddress } from 'viem'
import { z } from 'zod'
import { readBridgeConfig } from '../formats/config/bridge.ts'
import { readTemplate, type Template } from '../formats/template.ts'
import { memberPath } from '../payouts/list-store/protocol.ts'
import type { PayoutTerms } from '../payouts/prepare.ts'
import type { OpenVault } from '../people/vault/types.ts'
import { createVaultKey, openVault } from '../people/vault/vault.ts'
import type { Accepted } from '../policies/local-currency/rate-rule.ts'
import type { SenderNetwork } from '../store/onchain/known-orders.ts'
import type { VaultFiles } from '../store/place.ts'

const vault = z.strictObject({ folder: z.string(), keyFile: z.string() })

/** docs/how-to/desk.md explains each field. */
export const payoutsSchema = z
  .strictObject({
    bridge: z.string(),
    manifest: z.string(),
    rpcUrls: z.array(url).min(1),
    vault,
    initiator: address,
    approver: address,
    provider: address,
    through: z.string(),
    asset: z.string(),
    wholeUnits: z.boolean(),
    account: z.strictObject({ keystoreFile: z.string(), passphraseFile: z.string() }),
    providerVault: vault,
  })
  .partial()

export interface PayoutSettings {
  /** `account` only pays gas. Without one, the approver's wallet sends the orders. */
  connect(): Promise<{ network: SenderNetwork; terms: PayoutTerms; account?: Account | undefined }>
  openVault(): OpenVault
  openProviderVault?: (() => OpenVault) | undefined
  /** The programme's vault, if no bridge reads it: the provider gets one of its own. */
  privateVault?: VaultFiles | undefined
  hasAccount: boolean
  /** What the programme's own bridge pays at most, if it has no book in which to say so. */
  readAccepts?(): readonly Accepted[] | undefined
}

export type OpenNetwork = (options: { rpc: string; manifest: string }) => Promise<SenderNetwork>

interface Context {
  file: string
  providers: readonly { name: string; template: Template }[]
  openNetwork: OpenNetwork
}

/** A programme that is its own provider names its bridge's file, which has most of the fields. @throws NexusError `bad-config` */
export function readPayoutSettings(
  given: z.infer<typeof payoutsSchema>,
  { file, providers, openNetwork }: Context,
): PayoutSettings {
  const at = resolveFrom(file)
  const refuse = (problem: string) => inputError('bad-config', `${file}: ${problem}`, { file })
  const need = <T>(field: string, value: T | undefined): T => {
    if (value === undefined) throw refuse(`payouts.${field} is missing: see docs/how-to/desk.md`)
    return value
  }
  const bridge = given.bridge === undefined ? undefined : readBridgeConfig(at(given.bridge))
  const manifest = at(need('manifest', given.manifest ?? bridge?.premiums?.manifest))
  const rpc = need('rpcUrls', given.rpcUrls ?? bridge?.chain.rpcUrls).join(',')
  const own = need('vault', given.vault ?? bridge?.vault)
  const initiator = getAddress(need('initiator', given.initiator ?? bridge?.premiums?.initiator))
  const approver = getAddress(need('approver', given.approver ?? bridge?.premiums?.approver))
  if (initiator === approver) throw refuse('payouts.initiator and payouts.approver must be two accounts')
  const payer = need('provider', given.provider ?? bridge?.account)
  const named = providers.find(({ name }) => name === given.through)
  if (given.through !== undefined && !named)
    throw refuse(`payouts.through is "${given.through}", and "providers" has no such name`)
  const template = need('through', named?.template ?? (bridge && readTemplate(bridge.payments.template)))
  const symbols = Object.keys(readManifest(manifest).assets)
  const token = need('asset', given.asset ?? (symbols.length === 1 ? symbols[0] : undefined))
  const { account: key, providerVault: theirs, wholeUnits } = given

  async function connect() {
    const provider = getAddress(typeof payer === 'string' ? payer : await addressIn(payer))
    const network = await openNetwork({ rpc, manifest })
    const asset = await findAsset(network, token)
    const account =
      key && (await openKey({ keystoreFile: at(key.keystoreFile), passphraseFile: at(key.passphraseFile) })).account
    if (account && [initiator, approver, provider].includes(getAddress(account.address)))
      throw refuse(
        "payouts.account is an officer's or the provider's key: give the desk one of its own, which only pays gas",
      )
    return { network, account, terms: { initiator, approver, provider, template, asset, wholeUnits } }
  }
  let connected: Awaited<ReturnType<typeof connect>> | undefined
  if (theirs && !existsSync(at(theirs.keyFile)) && !existsSync(at(theirs.folder))) createVaultKey(at(theirs.keyFile))
  return {
    async connect() {
      connected ??= await connect()
      // Operators change while the desk runs.
      const { publicStores, listStores } = readManifest(manifest)
      // Beside its bridge, the desk reaches the members without the site's proxy.
      const direct = given.bridge === undefined ? [] : readBridgeConfig(at(given.bridge)).members
      const reachable = listStores?.map(url => direct.find(member => url.endsWith(memberPath(member))) ?? url)
      Object.assign(connected.network.manifest, { publicStores, listStores: reachable })
      return connected
    },
    openVault: () => openVault(at(own.folder), at(own.keyFile)),
    openProviderVault: theirs && (() => openVault(at(theirs.folder), at(theirs.keyFile))),
    privateVault: theirs && !bridge ? { folder: at(own.folder), keyFile: at(own.keyFile) } : undefined,
    hasAccount: key !== undefined,
    readAccepts: () =>
      given.bridge === undefined || given.provider || bridge?.premiums
        ? undefined
        : readBridgeConfig(at(given.bridge)).accepts,
  }
}
