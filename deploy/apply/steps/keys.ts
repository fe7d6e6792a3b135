import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { issueCard } from '@nexus/evidence/relayer/operator/card'
import { createOperator } from '@nexus/evidence/relayer/operator/create'
import { createKeeper } from '@nexus/payout/keeper/create'
import { addressIn } from '@nexus/runtime/keystore'
import { createAccountFiles } from '@nexus/runtime/new-account'
import { newFolder } from '@nexus/runtime/new-folder'
import { listenFor, portOffsets } from '../addresses.ts'
import { readOwnCard } from '../cards.ts'
import { names } from '../folder.ts'
import { findKeystore } from '../members.ts'
import { hasDesk } from '../payments/desk.ts'
import { configName } from '../service.ts'
import { describeFollowing, storeUrl } from '../services.ts'
import { type Item, type Step, warning } from '../step.ts'

/** A folder appears whole, and is recorded before its account gets money. */
export const planKeys: Step = async world => {
  const { file, folder, manifest, deps } = world
  const shared = { rpcUrls: deps.rpcUrls, manifest, network: describeFollowing(world) }
  const changes: Item[] = []
  function planKey(name: string, create: (place: string) => Promise<unknown>): void {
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
    planKey(name, place => createOperator({ ...shared, folder: place, url, publicUrl, listen: listenFor(url) }))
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
    createKeeper({ ...shared, folder: place, port: file.port + portOffsets.keeper, relayers: [] }),
  )
  if (file.payments) planKey(names.payments, place => newFolder(place, writeAccount))
  // These keys only pay gas. A lost one can be made again, so the lock file does not have them.
  if (hasDesk(world) && !folder.has(names.node, names.desk)) {
    const run = () => newFolder(folder.at(names.node, names.desk), writeAccount)
    changes.push({ kind: 'change', text: `make the key of ${names.desk}`, run })
  }
  if (file.gasPayer && !folder.has(names.node, names.gasPayer)) {
    const run = () => newFolder(folder.at(names.node, names.gasPayer), writeAccount)
    changes.push({ kind: 'change', text: `make the key of ${names.gasPayer}`, run })
  }
  return changes
}

async function writeAccount(folder: string): Promise<void> {
  for (const [name, text] of Object.entries((await createAccountFiles()).files))
    writeFileSync(path.join(folder, name), text, { mode: 0o600 })
}
