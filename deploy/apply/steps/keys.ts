import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { issueCard } from '@nexus/evidence/relayer/operator/card'
import { createOperator } from '@nexus/evidence/relayer/operator/create'
import { createKeeper } from '@nexus/payout/keeper/create'
import { newFolder } from '@nexus/runtime/files/new-folder'
import { addressIn } from '@nexus/runtime/keys/keystore'
import { createAccountFiles } from '@nexus/runtime/keys/new-account'
import { readSignerAddress } from '@nexus/runtime/signer/open'
import { resolveSigner, type Signer } from '@nexus/runtime/signer/schema'
import { listenFor, portOffsets } from '../addresses.ts'
import { readOwnCard } from '../cards.ts'
import { names } from '../folder.ts'
import { findKeystore, isRevoked } from '../members.ts'
import { badNetwork, findRepeats } from '../network-file.ts'
import { hasDesk } from '../payments/desk.ts'
import { findRevokedKey, planReplacement } from '../revoked-keys.ts'
import { configName } from '../service.ts'
import { describeFollowing, storeUrl } from '../services.ts'
import { hasFiles, planSignerUpdate } from '../signers.ts'
import { type Item, type Step, warning } from '../step.ts'
import type { World } from '../world.ts'
import { RESTART } from './node.ts'

/** A folder appears whole, and is recorded before its account gets money. */
export const planKeys: Step = async world => {
  const { file, folder, manifest, deps } = world
  if (!world.hasNode)
    return [
      warning(
        `${names.node}/ is not here, so keys, services and site stay as they are: apply on the node's machine too, which needs no key. If that is lost, restore its backup: apply never makes a key again`,
      ),
    ]
  const signers = listSigners(world)
  const shared = { rpcUrls: deps.rpcUrls, manifest, network: describeFollowing(world) }
  const changes = await planSigners(world, signers)
  const createAccount = (name: string) =>
    newFolder(folder.at(names.node, name), place => writeAccount(place, signers.get(name)))
  function planKey(name: string, create: (place: string) => Promise<unknown>): void {
    changes.push(...planReplacement(world, name, { signer: signers.get(name), create }))
    if (Object.hasOwn(folder.lock.keys, name)) return
    const isMade = folder.has(names.node, name)
    async function run() {
      mkdirSync(folder.at(names.node), { recursive: true, mode: 0o700 })
      if (!isMade) await create(folder.at(names.node, name))
      folder.lock.keys[name] = await addressIn(findKeystore(folder, name))
      await folder.saveLock()
    }
    changes.push({ kind: 'change', text: `${isMade ? 'record' : 'make'} the key of ${name}`, run })
  }
  for (const one of world.own) {
    const { name, url } = one
    const { organisation } = file
    const publicUrl = storeUrl(file, one)
    planKey(name, place =>
      createOperator({ ...shared, folder: place, url, publicUrl, listen: listenFor(url), signer: signers.get(name) }),
    )
    const card = await readOwnCard(world, name)
    if (card?.organisation === organisation && card.url === url && card.publicUrl === publicUrl) continue
    if (card?.publicUrl && card.publicUrl !== publicUrl)
      changes.push(
        warning(
          `the store of ${name} moves: keep serving ${new URL(card.publicUrl).origin} for partners and earlier links`,
        ),
      )
    changes.push({
      kind: 'change',
      text: `sign the card of ${name}: ${organisation}, at ${url}`,
      run: () =>
        issueCard(folder.at(names.node, configName({ name, role: 'relayer' })), { organisation, url, publicUrl }),
    })
  }
  planKey(names.keeper, place =>
    createKeeper({
      ...shared,
      manifest: { ...shared.manifest, mirrors: undefined }, // apply must own these settings, to remove them later
      folder: place,
      port: file.port + portOffsets.keeper,
      relayers: [],
      signer: signers.get(names.keeper),
    }),
  )
  if (file.payments) planKey(names.payments, () => createAccount(names.payments))
  for (const name of [...(hasDesk(world) ? [names.desk] : []), ...(file.gasPayer ? [names.gasPayer] : [])]) {
    changes.push(...planReplacement(world, name, { signer: signers.get(name), create: () => createAccount(name) }))
    if (findRevokedKey(world, name)) continue
    const isMade = folder.has(names.node, name)
    const readAddress = () => addressIn(findKeystore(folder, name))
    if (isMade && isRevoked(world, await readAddress()))
      throw badNetwork(
        world.fileName,
        `${names.node}/${name} has a revoked key: add ${folder.lock.gasKeys?.[name]} to "revokedKeys" too, or restore a newer backup`,
      )
    if (isMade && folder.lock.gasKeys?.[name] === (await readAddress())) continue
    async function run() {
      if (!isMade) await createAccount(name)
      folder.lock.gasKeys = { ...folder.lock.gasKeys, [name]: await readAddress() }
      await folder.saveLock()
    }
    changes.push({ kind: 'change', text: `${isMade ? 'record' : 'make'} the key of ${name}`, run })
  }
  return changes
}

function listSigners({ file, folder, own }: World): Map<string, Signer> {
  const services = (['keeper', 'payments', 'desk', 'gasPayer'] as const).map(field => ({
    name: names[field],
    signer: file[field]?.signer,
  }))
  return new Map(
    [...own, ...services].flatMap(({ name, signer }) => (signer ? [[name, resolveSigner(signer, folder.at)]] : [])),
  )
}

async function planSigners(world: World, signers: ReadonlyMap<string, Signer>): Promise<Item[]> {
  const { file, fileName, folder, own, partners } = world
  const items: Item[] = []
  const accounts = new Map(Object.entries({ ...folder.lock.keys, ...folder.lock.gasKeys }))
  for (const [name, signer] of signers) {
    const isOperator = own.some(one => one.name === name)
    if (folder.has(names.node, name) && !findRevokedKey(world, name)) {
      const remedy = isOperator
        ? 'a new key needs a new "name" and port'
        : 'to replace a key, add the old one to "revokedKeys"'
      const run = await planSignerUpdate(folder.at(names.node, name), signer, remedy)
      if (run) items.push({ kind: 'change', text: `update the signer of ${name}`, run }, warning(RESTART))
      continue
    }
    if (!hasFiles(signer)) throw badNetwork(fileName, `the signer of ${name} names a file that does not exist`)
    accounts.set(name, await readSignerAddress(signer))
    if (isRevoked(world, accounts.get(name)))
      throw badNetwork(fileName, `the signer of ${name} has a revoked key: give it another`)
    if (isOperator && 'url' in signer && partners.length > 0)
      items.push(warning(`${name} has a remote signer: partners need this release or a later one to read its receipts`))
  }
  const people = new Set([file.admin, ...Object.values(file.safes ?? {}).flatMap(({ owners }) => owners)])
  const [shared] = findRepeats([...accounts.values(), ...people].map(one => one.toLowerCase()))
  if (shared && signers.size > 0)
    throw badNetwork(fileName, `the key of ${shared} is used twice: give each signer its own`)
  return items
}

async function writeAccount(folder: string, signer: Signer | undefined): Promise<void> {
  for (const [name, text] of Object.entries((await createAccountFiles(signer)).files))
    writeFileSync(path.join(folder, name), text, { mode: 0o600 })
}
