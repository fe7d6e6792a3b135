/** The Safes of the file exist, and have the owners that it lists. */
import { rm } from 'node:fs/promises'
import { createWiring } from '@nexus/actions/send-calls'
import { isDevelopmentChain } from '@nexus/runtime/chain'
import { type Address, getAddress, hashTypedData } from 'viem'
import { badNetwork } from '../network-file.ts'
import { draftName, isSpent } from '../safes/draft-file.ts'
import { createOwnerCalls, deploySafe, type Owners, predictSafe, readSafe, type Safe } from '../safes/safe.ts'
import { approvalsAbi, hasApproved, toTypedData } from '../safes/transaction.ts'
import { type Item, type Step, warning } from '../step.ts'
import type { World } from '../world.ts'

/** With Safe's own contracts, which most chains have already. */
const CREATION_GAS = 6_000_000n
const CHANGE_GAS = 200_000n

const ownersText = ({ owners, threshold }: Owners) => `${threshold} of ${owners.join(', ')}`

export const planSafes: Step = async world => {
  const { client, file, folder, safes } = world
  const items: Item[] = []
  for (const [name, wanted] of Object.entries(file.safes ?? {})) {
    const safe = wanted.address && (await readSafe(client, wanted.address)) && safes.get(wanted.address)
    items.push(...(safe ? await planOwners(world, name, safe, wanted) : [planCreation(world, name, wanted)]))
    if (wanted.threshold === wanted.owners.length)
      items.push(warning(`safes.${name} is lost with any one of its keys: add an owner`))
  }
  for (const name of [...safes.values()].filter(safe => isSpent(world, safe)).map(safe => draftName(safe.address)))
    items.push({ kind: 'change', text: `remove ${name}, whose nonce is used`, run: () => rm(folder.at(name)) })
  return isDevelopmentChain(file.chain.id) ? items : [...items, ...(await warnOfSingleKeys(world))]
}

function planCreation({ fileName }: World, name: string, wanted: Owners & { address?: Address | undefined }): Item {
  const address = predictSafe(name, wanted)
  if (!wanted.address) throw badNetwork(fileName, `safes.${name}: add "address": "${address}", which these owners give`)
  if (wanted.address !== address)
    throw badNetwork(
      fileName,
      `safes.${name}: there is no Safe at ${wanted.address}, and this name, owners and threshold give ${address}. If the first has got money, put them back and apply before you change them. If not, use the second throughout the file`,
    )
  return {
    kind: 'change',
    text: `create the Safe "${name}" at ${address}, for ${ownersText(wanted)}`,
    gas: CREATION_GAS,
    run: admin => deploySafe(createWiring(admin), name, wanted),
  }
}

async function planOwners(world: World, name: string, safe: Safe, wanted: Owners): Promise<Item[]> {
  const calls = createOwnerCalls(safe, wanted)
  if (calls.length === 0) return []
  const label = `give the Safe "${name}" to ${ownersText(wanted)}`
  const change = { kind: 'change', gas: CHANGE_GAS } as const
  const items: Item[] = [
    { ...change, text: label, from: safe.address, calls: async () => calls.map(call => ({ ...call, label })) },
  ]
  // A Safe that owns another has no key to sign with. It approves on chain.
  const hash = hashTypedData(toTypedData(world, safe, calls))
  const approval = { label, address: safe.address, abi: approvalsAbi, functionName: 'approveHash', args: [hash] }
  for (const from of safe.owners.filter(owner => world.safes.has(owner)))
    if (!(await hasApproved(world, safe, from, hash)))
      items.push({ ...change, text: `approve as its owner ${from}: ${label}`, from, calls: async () => [approval] })
  return items
}

async function warnOfSingleKeys({ client, file, manifest, safes }: World): Promise<Item[]> {
  const { initiator, approver } = file.payments?.premiums ?? {}
  const texts: string[] = []
  if (!manifest.governance && (safes.get(file.admin)?.threshold ?? 1) === 1)
    texts.push('one key holds every power: make the admin a two-of-three Safe')
  for (const address of [initiator ?? [], approver ?? []].flat().map(one => getAddress(one)))
    if (!safes.has(address) && !(await readSafe(client, address)))
      texts.push(`if the officer ${address} loses its key, its buyers cannot be paid: use a Safe before you sell`)
  return texts.map(text => warning(`${text} (docs/how-to/keys.md)`))
}
