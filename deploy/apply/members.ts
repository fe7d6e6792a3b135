/** The accounts of a network's services: your own keys, and the cards of partners. */

import path from 'node:path'
import { hasSystem } from '@nexus/chain/systems'
import { readCard } from '@nexus/evidence/relayer/operator/card'
import { operatorFiles } from '@nexus/evidence/relayer/operator/files'
import { type Registration, readRegistrations } from '@nexus/evidence/relayer/operator/registration'
import { inputError } from '@nexus/kit/errors'
import { readSettings } from '@nexus/runtime/backup/named-files'
import { addressIn } from '@nexus/runtime/keys/keystore'
import { CARDS_FILE, type Card, selectCards } from '@nexus/runtime/network/card'
import { NODE_FILE, readConfig } from '@nexus/runtime/service/config'
import { getAddress, type Hex } from 'viem'
import { z } from 'zod'
import type { Deployment, Given } from './deployment.ts'
import { type Folder, names } from './folder.ts'
import { badNetwork, findRepeats } from './network-file.ts'
import { readPath } from './overlay.ts'
import { listOwnOperators, type OwnOperator } from './schema.ts'
import { needsNode } from './systems.ts'

export interface Own extends OwnOperator {
  /** Undefined until its keys are made. */
  registration: Registration | undefined
}

export interface Members {
  /** False on a machine that has only the files in version control. Addresses and cards then stand for the keys. */
  hasNode: boolean
  own: Own[]
  partners: { card: Card; sponsored: boolean; member?: string | undefined }[]
  /** Your operators that the file no longer lists, and whose keys are still here. */
  former: { name: string; registration: Registration }[]
  /** Undefined until its key is made. */
  keeper: Hex | undefined
  /** The bridge's account. Undefined until its key is made. */
  provider: Hex | undefined
}

const { keystore, passphrase, pqKey, certificateKey, config, registration } = operatorFiles
const OPERATOR_FILES = [keystore, passphrase, pqKey, certificateKey, config, registration]
const KEEPER_FILES = [keystore, passphrase, 'keeper.json']

export const findKeystore = (folder: Folder, name: string) => ({
  keystoreFile: folder.at(names.node, name, keystore),
  passphraseFile: folder.at(names.node, name, passphrase),
})

/** One that apply has begun to replace stays revoked, even if the file no longer lists it. */
export const isRevoked = ({ file, folder }: Pick<Given, 'file' | 'folder'>, key: string | undefined): boolean =>
  [...(file.revokedKeys ?? []), ...Object.values(folder.lock.formerKeys ?? {}).flat()].some(
    one => one.toLowerCase() === key,
  )

/** The manifest has them too, in case the lock file is old. Oldest first. */
export function listFormerProviders({
  folder,
  manifest,
}: Pick<Given, 'folder'> & Pick<Deployment, 'manifest'>): Hex[] | undefined {
  const all = [...(manifest.formerProviders ?? []), ...(folder.lock.formerKeys?.[names.payments] ?? [])]
  return all.length > 0 ? [...new Set(all.map(one => getAddress(one)))] : undefined
}

const hasRole = (folder: Folder, name: string): boolean =>
  folder.has(names.node, NODE_FILE) &&
  readPath(readSettings(folder.at(names.node, NODE_FILE)), ['roles', name]) !== undefined

/** @throws NexusError `key-missing`, `bad-card`, `bad-network` */
export async function readMembers(
  { file, fileName, folder }: Given,
  { manifest, contracts }: Deployment,
): Promise<Members> {
  const { keys, fixed } = folder.lock
  // Without the lock file of a deployed network, nothing tells a new key from a lost one.
  const isLockLost = !contracts && !fixed && hasSystem(manifest, 'oracle')
  const services = Object.keys(keys)
  const hasNode =
    !needsNode(file) || services.length === 0 || [NODE_FILE, ...services].some(name => folder.has(names.node, name))
  const published = hasNode || !folder.has(CARDS_FILE) ? [] : readConfig(folder.at(CARDS_FILE), z.unknown())
  const ownCards = await selectCards(published, manifest, Object.values(keys))
  async function readKey(name: string, files: readonly string[], otherwise: string): Promise<Hex | undefined> {
    const recorded = Object.hasOwn(keys, name) ? keys[name] : undefined
    if (isRevoked({ file, folder }, recorded)) return undefined
    if (!hasNode) return recorded
    if (!recorded && !isLockLost && !folder.has(names.node, name)) return undefined
    const missing = files.find(one => !folder.has(names.node, name, one))
    const address = missing ? undefined : await addressIn(findKeystore(folder, name))
    if (address && address === (recorded ?? address)) return address
    const problem = missing ? `${missing} is missing` : `${keystore} is not the key of ${recorded}`
    const remedy = isLockLost ? `Restore ${names.lock} too` : `Without a backup, ${otherwise}`
    throw inputError(
      'key-missing',
      `${names.node}/${name}/${problem}. Apply never makes a key again: \`nexus node restore ${file.backup ? fileName : 'BACKUP'} --dir ${path.join(path.dirname(fileName), names.node)}\` puts back what is missing. ${remedy}`,
      { name },
    )
  }
  const readOwn = (name: string) => readRegistrations([folder.at(names.node, name, registration)])

  const own: Own[] = []
  for (const one of listOwnOperators(file)) {
    if (isRevoked({ file, folder }, keys[one.name]))
      throw badNetwork(fileName, `the key of ${one.name} is revoked: give that operator a new "name" and port`)
    const address = await readKey(one.name, OPERATOR_FILES, 'replace the operator by one with a new name')
    const registration = address && (hasNode ? readOwn(one.name)[0] : ownCards.get(address))
    if (address && !registration)
      throw inputError(
        'key-missing',
        `${names.node}/ is not here, and ${CARDS_FILE} has no card of ${one.name}: copy that file from the node's machine or the site. Apply never makes a key again`,
        { name: one.name },
      )
    own.push({ ...one, registration })
  }
  const partners: Members['partners'] = []
  for (const one of file.operators.filter(entry => 'card' in entry)) {
    if (!folder.has(one.card)) throw badNetwork(fileName, `operators: there is no card ${one.card}`)
    partners.push({ ...one, card: await readCard(folder.at(one.card), manifest) })
  }
  const former = Object.keys(keys)
    .filter(
      name => !own.some(one => one.name === name) && OPERATOR_FILES.every(one => folder.has(names.node, name, one)),
    )
    .flatMap(name => readOwn(name).map(found => ({ name, registration: found })))
    // A key that has moved to another machine is listed by its card. A second copy could sign twice.
    .filter(one => !partners.some(({ card }) => card.operator === one.registration.operator))
  const revoke = (name: string) => `add ${keys[name] ?? 'its address'} to "revokedKeys" in ${fileName}`
  const keeper = needsNode(file) ? await readKey(names.keeper, KEEPER_FILES, revoke(names.keeper)) : undefined
  if (file.payments && !keys[names.payments] && !isLockLost && hasRole(folder, names.payments))
    throw badNetwork(
      fileName,
      'the node has a service "payments" that apply did not make: go on without the section "payments"',
    )
  const provider = file.payments
    ? await readKey(names.payments, [keystore, passphrase], revoke(names.payments))
    : keys[names.payments]

  const cards = partners.map(({ card }) => card)
  const operators = [...own.flatMap(one => one.registration ?? []), ...cards].map(({ operator }) => operator)
  const people = [
    file.admin,
    ...Object.values(file.safes ?? {}).flatMap(({ owners }) => owners),
    ...(file.seats ?? []).flatMap(({ owner }) => owner ?? []),
    ...(file.arbiters?.accounts ?? []),
    ...Object.keys(file.officers),
    ...(file.payments?.premiums ? [file.payments.premiums.initiator, file.payments.premiums.approver] : []),
  ]
  const onNodes = new Set<string | undefined>([...operators, keeper, provider])
  const problems = [
    ...[...people, ...cards.map(({ operator }) => operator)]
      .filter(one => isRevoked({ file, folder }, one.toLowerCase()))
      .map(one => `the key of ${one} is revoked, and the file still gives it a part: replace it there`),
    ...findRepeats([...operators, ...[...own, ...cards].map(({ url }) => url)]).map(one => `two operators have ${one}`),
    ...people
      .filter(one => onNodes.has(one.toLowerCase()))
      .map(one => `${one} is a key on a node: give the admin, seats, arbiters and officers keys of their own`),
  ]
  if (problems.length > 0) throw badNetwork(fileName, ...problems)
  return { hasNode, own, partners, former, keeper, provider }
}
