/** The bridge and the members that the section `payments` adds to your node. */

import { generationOf } from '@nexus/chain/generations'
import { operatorFiles } from '@nexus/evidence/relayer/operator/files'
import type { SmsLanguage } from '@nexus/kit/sms-languages'
import { bridgeSchema } from '@nexus/payments/formats/config/bridge'
import { describeCountry } from '@nexus/payments/formats/country'
import { listKey } from '@nexus/payments/payouts/list-store/protocol'
import { recipientKeys } from '@nexus/payments/people/vault/entry'
import { listenSchema, parseConfig } from '@nexus/runtime/service/config'
import { type Hex, zeroAddress } from 'viem'
import { portOffsets } from '../addresses.ts'
import { names } from '../folder.ts'
import { manifestNameOf, rootFrom } from '../generations/folder.ts'
import { listFormerProviders } from '../members.ts'
import { mergeSettings } from '../overlay.ts'
import { createService, readPresent, type Service } from '../service.ts'
import type { World } from '../world.ts'
import { describeChain, describeMember, isTemplateFile } from './member.ts'
import { nameTemplate, type Payments } from './schema.ts'

export const BRIDGE = { name: names.payments, role: 'payments' } as const
export const secretFiles = { sales: 'sales.token', ussd: 'ussd.secret' } as const

/** The vault stays where it is, whoever applies: every buyer's account follows from its key. */
export function findVault({ folder, file, fileName, deps }: World) {
  const { vault } = mergeSettings({ vault: deps.vault }, readPresent(folder, BRIDGE), file.settings[BRIDGE.name])
  return parseConfig(vault, bridgeSchema.shape.vault, `${fileName}: settings.payments.vault`)
}

/** Undefined until apply has made the vault's key. */
export function findListKey(world: World): Hex | undefined {
  const keyFile = world.folder.at(names.node, BRIDGE.name, findVault(world).keyFile)
  return world.folder.has(keyFile) ? listKey({ recipientKey: recipientKeys(keyFile) }).address : undefined
}

/** That of the country. Earlier releases had no Portuguese, and a bridge that they set up goes on in English. */
export function chooseLanguage({ folder }: Pick<World, 'folder'>, country: string | undefined): SmsLanguage {
  const language = country ? describeCountry(country).language : 'en'
  if (language !== 'pt') return language
  const present: { premiums?: { sms?: { language?: string } } } = readPresent(folder, BRIDGE)
  return present.premiums && (present.premiums.sms?.language ?? 'en') === 'en' ? 'en' : language
}

/** A buyer is paid at the rate of her purchase, so the bridge accepts the highest. */
export const getMaxRate = ({ rate, premiums }: Payments): string =>
  (premiums?.offers ?? []).reduce((max, one) => (one.rate && Number(one.rate) > Number(max) ? one.rate : max), rate)

/**
 * @param operators all whose relayers run here, each with a number that never changes
 * @param locate gives the path at which a service finds a file that the network file names
 */
export function describePayments(
  world: World,
  operators: readonly { name: string; number: number; publish: unknown }[],
  locate: (name: string) => string,
): Service[] {
  const { file, fileName, folder, manifest, asset, deps, provider = zeroAddress } = world
  const { payments } = file
  if (!payments) return []
  const formerAccounts = listFormerProviders(world)
  const chain = describeChain(manifest, deps.rpcUrls)
  const template = isTemplateFile(payments.template) ? locate(payments.template) : nameTemplate(payments)
  const connection = locate(payments.connection)
  // An empty database could pay or sign twice, so one that a restore has left elsewhere stays there.
  const findDatabase = (service: Pick<Service, 'name' | 'role'>) =>
    readPresent(folder, service)['databaseFile'] ?? 'payments.db'

  const officers = payments.premiums && [payments.premiums.initiator, payments.premiums.approver]
  const seats = operators.map(({ name: operator, number, publish }) => {
    const member = { name: `${operator}-member`, role: 'payment-member' } as const
    const listen = { port: file.port + portOffsets.members + number }
    const { port } = listenSchema.parse(createService(file, member, { listen }).settings['listen'])
    return { operator, member, listen, publish, url: `http://127.0.0.1:${port}` }
  })
  const ownUrls = seats.map(({ url }) => url)
  const allUrls = [...new Set([...ownUrls, ...listPartnerUrls(world)])].sort()
  const publicStores = manifest.publicStores?.toSorted() ?? []
  const publishers = chain.payoutRuns ? [findListKey(world) ?? zeroAddress] : []
  const members = seats.map(({ operator, member, listen, publish, url }) => {
    const lists = { publish, stores: [...ownUrls.filter(other => other !== url).sort(), ...publicStores], publishers }
    const settings = describeMember({
      operator,
      chain,
      listen,
      provider,
      formerAccounts,
      template,
      connection,
      officers,
      lists,
    })
    // Without partners, `lists.stores` names all other members.
    const others = allUrls.length > ownUrls.length && { members: allUrls.filter(other => other !== url) }
    return createService(file, member, {
      ...settings,
      ...(chain.payoutRuns && others),
      databaseFile: findDatabase(member),
    })
  })

  const { premiums, purpose, rate, country } = payments
  const language = premiums?.sms.language ?? chooseLanguage(world, country)
  const bridge = createService(file, BRIDGE, {
    account: { keystoreFile: operatorFiles.keystore, passphraseFile: operatorFiles.passphrase },
    formerAccounts,
    chain,
    listen: { port: file.port + portOffsets.payments },
    databaseFile: findDatabase(BRIDGE),
    payments: { template, connection, folder: 'files' },
    vault: findVault(world),
    purpose,
    accepts: [{ asset: asset.address, decimals: asset.decimals, rate: getMaxRate(payments) }],
    members: allUrls,
    listStores: chain.payoutRuns && publicStores,
    premiums: premiums && {
      ...premiums,
      manifest: `${rootFrom(manifest)}/${names.site}/${names.published}/${world.newest ? manifestNameOf(generationOf(manifest)) : names.manifest}`,
      tokenFile: secretFiles.sales,
      offers: premiums.offers.map(offer => ({ rate, ...offer })),
      sms: { seller: file.organisation, ...premiums.sms, language, gateway: locate(premiums.sms.gateway) },
      ussd: premiums.ussd && { ...premiums.ussd, secretFile: secretFiles.ussd },
    },
  })
  parseConfig(bridge.settings, bridgeSchema, `${fileName}: payments`)
  return [...members, bridge]
}

/** The URLs at which the bridges among these services reach the payment committee. */
export const listMemberUrls = (services: readonly Service[]): string[] =>
  services.flatMap(({ role, settings }) =>
    role === 'payments' ? bridgeSchema.shape.members.parse(settings['members']) : [],
  )

/** A partner that the file no longer lists confirms payments until its committee has ended. */
function listPartnerUrls({ folder, partners, own, former, serving }: World): string[] {
  const known = [...partners.map(one => one.card), ...[...own, ...former].flatMap(one => one.registration ?? [])]
  const hasLeaver = [...serving].some(address => !known.some(({ operator }) => operator === address))
  const earlier = bridgeSchema.shape.members.safeParse(readPresent(folder, BRIDGE)['members']).data ?? []
  return [...partners.flatMap(({ member }) => member ?? []), ...(hasLeaver ? earlier : [])]
}
