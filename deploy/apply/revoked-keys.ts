/** Gives a service a new key in place of one that `revokedKeys` lists. The service keeps its folder and its database. */

import { copyFileSync } from 'node:fs'
import path from 'node:path'
import { amountText } from '@nexus/actions/asset'
import { readTokenBalances } from '@nexus/payments/accounts/tokens'
import { newFolder } from '@nexus/runtime/files/new-folder'
import { addressIn, openKey } from '@nexus/runtime/keys/keystore'
import { createAccountFiles } from '@nexus/runtime/keys/new-account'
import { testSignature } from '@nexus/runtime/signer/open'
import type { Signer } from '@nexus/runtime/signer/schema'
import { getAddress, type Hex } from 'viem'
import { names, toJson } from './folder.ts'
import { findKeystore, isRevoked, listFormerProviders } from './members.ts'
import { BRIDGE } from './payments/services.ts'
import { configName, readPresent } from './service.ts'
import { type Item, type Step, warning } from './step.ts'
import { listWorlds, type World } from './world.ts'

const listKeys = ({ folder: { lock } }: World) => ({ ...lock.gasKeys, ...lock.keys })

/** The service's present key, if that is revoked. */
export function findRevokedKey(world: World, name: string): Hex | undefined {
  const key = listKeys(world)[name]
  return isRevoked(world, key) ? key : undefined
}

interface Successor {
  signer: Signer | undefined
  /** Makes the service's whole folder, if that is lost. */
  create(place: string): Promise<unknown>
}

/** The lock file gets the new key last, and no account has money before that. So an interrupted replacement starts again. */
export function planReplacement(world: World, name: string, { signer, create }: Successor): Item[] {
  const { folder } = world
  const { lock } = folder
  const old = findRevokedKey(world, name)
  if (!old) return []
  const run = async () => {
    const { files } = await createAccountFiles(signer)
    lock.formerKeys = { ...lock.formerKeys, [name]: [...new Set([...(lock.formerKeys?.[name] ?? []), old])] }
    await folder.saveLock()
    await keepOldKey(world, name, old)
    if (name === BRIDGE.name) await recordInBridge(world)
    if (!folder.has(names.node, name)) await create(folder.at(names.node, name))
    for (const [file, text] of Object.entries(files)) await folder.write(folder.at(names.node, name, file), text, 0o600)
    const address = await addressIn(findKeystore(folder, name))
    if (Object.hasOwn(lock.keys, name)) lock.keys[name] = address
    else lock.gasKeys = { ...lock.gasKeys, [name]: address }
    await folder.saveLock()
  }
  return [{ kind: 'change', text: `replace the revoked key of ${name}. The old one goes to ${placeOf(old)}`, run }]
}

const nameOf = (key: Hex): string => `${names.revoked}/${key.toLowerCase()}`
export const placeOf = (key: Hex): string => `${names.node}/${nameOf(key)}`

/** The revoked accounts of all services. */
export function listFormerKeys(world: World): Hex[] {
  const all = [...(listFormerProviders(world) ?? []), ...Object.values(world.folder.lock.formerKeys ?? {}).flat()]
  return [...new Set(all.map(one => getAddress(one)))]
}

/** The revoked keys that are here and still sign. */
export async function listUsableFormerKeys(world: World): Promise<{ name: string; address: Hex }[]> {
  const usable = []
  for (const address of listFormerKeys(world)) {
    const name = nameOf(address)
    const signer = await openKey(findKeystore(world.folder, name))
      .then(({ account }) => testSignature(account).then(() => account.address))
      .catch(() => undefined)
    if (signer === address) usable.push({ name, address })
  }
  return usable
}

/** Only that key can move what its account has. */
async function keepOldKey({ folder }: World, name: string, key: Hex): Promise<void> {
  if (folder.has(placeOf(key))) return
  await newFolder(folder.at(placeOf(key)), place => {
    for (const file of Object.values(findKeystore(folder, name)))
      if (folder.has(file)) copyFileSync(file, path.join(place, path.basename(file)))
  })
}

/** A bridge that started with the new key alone would not find its journal. */
async function recordInBridge(world: World): Promise<void> {
  const { folder } = world
  const file = folder.at(names.node, configName(BRIDGE))
  if (folder.has(file))
    await folder.write(
      file,
      toJson({ ...readPresent(folder, BRIDGE), formerAccounts: listFormerProviders(world) }),
      0o640,
    )
}

/** What stays with the bridge's revoked accounts. */
export const planFormerProviders: Step = async world => {
  const { asset, partners } = world
  const pending = findRevokedKey(world, BRIDGE.name)
  const warnings: string[] = []
  for (const account of new Set([...(listFormerProviders(world) ?? []), ...(pending ? [getAddress(pending)] : [])])) {
    const { holdings } = await readTokenBalances(world, account, [asset.address], Number.POSITIVE_INFINITY)
    const parts = holdings
      .flatMap(one => [
        { assets: one.bridgeAssets, what: 'in its account' },
        { assets: one.depositAssets, what: 'of deposits' },
        { assets: one.bondAssets, what: 'of bonds, until 90 days after their payments' },
        { assets: one.escrowAssets, what: 'for payments that name it and are not confirmed' },
      ])
      .flatMap(({ assets, what }) => (assets > 0n ? `${amountText(assets, asset)} ${what}` : []))
    if (parts.length > 0)
      warnings.push(
        `stays with ${account}: ${parts.join('; ')}. Only its key can move them: the admin's apply takes back what is free, if ${placeOf(account)} has that key`,
      )
  }
  if (!pending) return warnings.map(warning)
  warnings.push(
    `stays with ${getAddress(pending)}: the pools that it manages, and subsidies that name it as the seller. The new key pays the covers that it sold`,
  )
  for (const { card } of partners)
    warnings.push(
      `"${card.organisation}" must repeat \`nexus node join\` with this release after this apply, to learn the bridge's new account`,
    )
  return warnings.map(warning)
}

/** A mistyped address would leave the leaked key in use. */
export const planUnknownRevocations: Step = async world => {
  const known = listWorlds(world).flatMap(one => [
    ...Object.values(listKeys(one)),
    ...Object.values(one.folder.lock.formerKeys ?? {}).flat(),
  ])
  return (world.file.revokedKeys ?? [])
    .filter(key => !known.some(one => one === key.toLowerCase()))
    .map(key => warning(`revokedKeys: no service has had the key of ${key}, so nothing is replaced: see ${names.lock}`))
}
