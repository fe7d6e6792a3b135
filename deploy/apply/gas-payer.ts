/** The gas payer that the section `gasPayer` adds to your node. */
import { existsSync } from 'node:fs'
import path from 'node:path'
import { operatorFiles } from '@nexus/evidence/relayer/operator/files'
import { chainOf } from '@nexus/payments/payouts/passkeys/config'
import { accountsAddress } from '@nexus/payments/payouts/passkeys/deploy'
import { DEFAULT_MAX_GWEI, MEMBERS_FILE } from '@nexus/payments/payouts/passkeys/role'
import { readSettings } from '@nexus/runtime/backup/named-files'
import { chainProfile } from '@nexus/runtime/chain/profiles'
import { address } from '@nexus/runtime/service/config'
import { type Address, getAddress } from 'viem'
import { listenForSite, portOffsets } from './addresses.ts'
import { names } from './folder.ts'
import { readPath } from './overlay.ts'
import { createService, readPresent, type Service } from './service.ts'
import type { World } from './world.ts'

const GAS_PAYER = { name: names.gasPayer, role: 'gas-payer' } as const
/** For her account, her letter and her ballot. */
const GAS_PER_VOTER = 1_500_000

/** People's accounts are bound to the contract, so the site's first one stays through every release. */
function findAccounts({ file, folder }: World): Address {
  const pages = folder.at(names.site, 'nexus.json')
  const known =
    readPath(file.site.settings, ['passkeys', 'contract']) ??
    readPath(folder.has(pages) ? readSettings(pages) : {}, ['passkeys', 'contract']) ??
    readPath(readPresent(folder, GAS_PAYER), ['chain', 'accounts'])
  return getAddress(known === undefined ? accountsAddress() : address.parse(known))
}

/** A gas payer whose list is missing refuses every order, so only a list that exists is named. */
function findMembersFile({ folder }: World): string | undefined {
  const name = `${readPresent(folder, GAS_PAYER)['membersFile'] ?? MEMBERS_FILE}`
  return existsSync(path.resolve(folder.at(names.node, GAS_PAYER.name), name)) ? name : undefined
}

/** For the site's nexus.json. */
export const describePasskeys = (world: World) =>
  world.file.gasPayer && { contract: findAccounts(world), gasPayers: [world.file.gasPayer.url] }

export function describeGasPayer(world: World): Service[] {
  const { file, manifest, deps } = world
  if (!file.gasPayer) return []
  const { url, registers, votersPerDay } = file.gasPayer
  const membersFile = findMembersFile(world)
  const settings = {
    account: { keystoreFile: operatorFiles.keystore, passphraseFile: operatorFiles.passphrase },
    chain: { ...chainOf(world.newest ?? manifest, deps.rpcUrls, findAccounts(world)), registers },
    listen: listenForSite(url, file.port, portOffsets.gasPayer),
    limits: { membersPerDay: votersPerDay * GAS_PER_VOTER },
    ...(membersFile && { membersFile }),
    transactions: { mostGweiPerGas: chainProfile(manifest.chainId)?.gasPayerMaxFeeGwei ?? DEFAULT_MAX_GWEI },
    databaseFile: readPresent(world.folder, GAS_PAYER)['databaseFile'] ?? 'gas-payer.db',
  }
  return [createService(file, GAS_PAYER, settings)]
}
