/** The Safes of the file exist, and have the owners that it lists. */
import { rm } from 'node:fs/promises'
import { createWiring } from '@nexus/actions/send-calls'
import type { Call } from '@nexus/governance/call'
import { findTimelock, listTimelocks } from '@nexus/governance/officers/recovery'
import { approvalsAbi } from '@nexus/governance/safe-abi'
import { isDevelopmentChain } from '@nexus/runtime/chain/chain'
import { hashTypedData } from 'viem'
import { badNetwork } from '../network-file.ts'
import { draftName, isSpent } from '../safes/draft-file.ts'
import { DELAY_TEXT, planRecovery } from '../safes/recovery.ts'
import { createOwnerCalls, deploySafe, ownersText, predictSafe, readSafe, type Safe } from '../safes/safe.ts'
import {
  createOptInCalls,
  createOptOutCalls,
  describeExtensions,
  ensureTimelock,
  estimateTimelockGas,
  findUnusedTimelock,
} from '../safes/timelock.ts'
import { hasApproved, toTypedData } from '../safes/transaction.ts'
import type { SafeEntry } from '../schema.ts'
import { type Admin, type Item, type Step, warning } from '../step.ts'
import type { World } from '../world.ts'

/** With Safe's own contracts, which most chains have already. */
const CREATION_GAS = 6_000_000n
const CHANGE_GAS = 200_000n

export const planSafes: Step = async world => {
  const { client, file, folder, manifest, safes } = world
  const items: Item[] = []
  for (const [name, wanted] of Object.entries(file.safes ?? {})) {
    const safe = wanted.address && (await readSafe(client, wanted.address)) && safes.get(wanted.address)
    items.push(...(safe ? await planSafe(world, name, safe, wanted) : [planCreation(world, name, wanted)]))
    if (wanted.threshold === wanted.owners.length && !wanted.recoverable)
      items.push(warning(`safes.${name} is lost with any one of its keys: add an owner`))
  }
  for (const name of [...safes.values()].filter(safe => isSpent(world, safe)).map(safe => draftName(safe.address)))
    items.push({ kind: 'change', text: `remove ${name}, whose nonce is used`, run: () => rm(folder.at(name)) })
  if (!isDevelopmentChain(file.chain.id) && !manifest.governance && (safes.get(file.admin)?.threshold ?? 1) === 1)
    items.push(warning('one key holds every power: make the admin a two-of-three Safe (docs/how-to/keys.md)'))
  return items
}

function planCreation(world: World, name: string, wanted: SafeEntry): Item {
  const { fileName } = world
  const address = predictSafe(name, wanted)
  if (!wanted.address) throw badNetwork(fileName, `safes.${name}: add "address": "${address}", which these owners give`)
  if (wanted.address !== address)
    throw badNetwork(
      fileName,
      `safes.${name}: there is no Safe at ${wanted.address}, and this name, owners and threshold give ${address}. If the first has got money, put them back and apply before you change them. If not, use the second throughout the file`,
    )
  return {
    kind: 'change',
    text: `create the Safe "${name}" at ${address}, for ${ownersText(wanted)}${wanted.recoverable ? `. They then sign to ${describeOptIn(name)}` : ''}`,
    gas: CREATION_GAS + (wanted.recoverable ? estimateTimelockGas() : 0n),
    async run(admin) {
      await deploySafe(createWiring(admin), name, wanted)
      if (wanted.recoverable) await ensureTimelock(world, createWiring(admin), address)
    },
  }
}

const describeOptIn = (name: string) =>
  `let the seats, or without seats the admin, recover the Safe "${name}" after ${DELAY_TEXT} without its objection`

/** Without `recoverable`, the Safe's modules stay as they are. */
async function planSafe(world: World, name: string, safe: Safe, wanted: SafeEntry): Promise<Item[]> {
  const timelock = await findTimelock(world, safe.address)
  const recovery =
    timelock && wanted.recoverable !== false && (await planRecovery(world, name, safe, wanted, timelock.address))
  const { items = [], isRecovering = false } = recovery || {}
  const calls = isRecovering ? [] : createOwnerCalls(safe, wanted)
  const labels = calls.length > 0 ? [`give the Safe "${name}" to ${ownersText(wanted)}`] : []
  if (wanted.recoverable !== undefined)
    for (const text of await describeExtensions(world, safe.address, timelock?.address))
      items.push(
        warning(`the Safe "${name}" has ${text}. Unless they chose it, its owners should remove it in Safe's app`),
      )
  if (wanted.recoverable && !timelock) {
    const { address, exists } = await findUnusedTimelock(world, safe.address)
    labels.push(describeOptIn(name))
    items.push(warning(`the Safe "${name}" cannot be recovered until its present owners have signed for that`))
    // Calls of an address without code would succeed, and do nothing.
    if (!exists) {
      const text = `deploy a timelock for the Safe "${name}". Its owners then sign to ${labels.join(', and ')}`
      const run = (admin: Admin) => ensureTimelock(world, createWiring(admin), safe.address)
      return [{ kind: 'change', text, gas: estimateTimelockGas(), run }, ...items]
    }
    calls.push(...createOptInCalls(world, safe.address, address))
  } else if (wanted.recoverable === false) {
    const timelocks = await listTimelocks(world, safe.address)
    calls.push(...createOptOutCalls(safe.address, timelocks))
    if (timelocks.length > 0) labels.push(`let nobody recover the Safe "${name}"`)
  }
  return [...(await planTransaction(world, safe, labels.join(', and '), calls)), ...items]
}

async function planTransaction(world: World, safe: Safe, label: string, calls: readonly Call[]): Promise<Item[]> {
  if (calls.length === 0) return []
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
