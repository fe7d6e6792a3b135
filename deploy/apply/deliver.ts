/** Who carries out a change: the key at hand, the owners of a Safe, or a later apply with another key. */

import { type Address, zeroAddress } from 'viem'
import { draftName, listOutdatedSigners, readDraft } from './safes/draft-file.ts'
import type { Safe } from './safes/safe.ts'
import { advanceSafe } from './safes/transaction.ts'
import { type Admin, type Calls, type Change, draftNow, type Item, type Note, send, wait, warning } from './step.ts'
import type { World } from './world.ts'

/** The sender of an apply without a key. */
export const NOBODY = zeroAddress

/** A plan without a sender has every change. */
function canDeliver({ sender, safes }: World, change: Change | Calls): boolean {
  if (sender === undefined) return true
  if (sender === NOBODY) return 'run' in change && change.gas === undefined
  return 'run' in change || change.from === sender || safes.has(change.from)
}

/** Turns the changes that need another key into waits. */
export const deferOthers = (world: World, items: readonly Item[]): Item[] =>
  items.map(item => {
    if (item.kind !== 'change' || canDeliver(world, item)) return item
    if ('run' in item) return wait(`apply with a key, to ${item.text}`)
    if (item.from === world.manifest.governance?.safe)
      return wait(
        `the seats govern the Safe ${item.from}: name another account as "admin", which pays and gets no power, to ${item.text}`,
      )
    return wait(
      `apply with the key of ${world.safes.has(item.from) ? 'an owner of ' : ''}${item.from}, to ${item.text}`,
    )
  })

/** Makes the changes that need nobody else. @returns their texts */
export async function deliverOwn(world: World, admin: Admin, items: readonly Item[]): Promise<string[]> {
  const done: string[] = []
  for (const item of items) {
    if (item.kind !== 'change' || !canDeliver(world, item)) continue
    if ('run' in item && item.isForecast) continue
    if ('run' in item) await item.run(admin)
    else if (item.from !== world.sender) continue
    else {
      await (item.sendOnce?.(admin) ?? send(admin, await item.calls(await draftNow(admin))))
      await item.after?.()
    }
    done.push(item.text)
  }
  return done
}

/** The next transaction of each Safe that has work. */
function listBatches({ safes }: World, items: readonly Item[]): { safe: Safe; changes: Calls[] }[] {
  const calls = items.filter(item => 'from' in item)
  return [...safes.values()].flatMap(safe => {
    const all = calls.filter(({ from }) => from === safe.address)
    const first = all.filter(({ isLast }) => !isLast)
    return all.length > 0 ? [{ safe, changes: first.length > 0 ? first : all.slice(0, 1) }] : []
  })
}

/** It stops at the first transaction that is sent, because that changes the world. */
export async function deliverToSafes(world: World, admin: Admin, items: readonly Item[]) {
  const texts: string[] = []
  for (const { safe, changes } of listBatches(world, items)) {
    const countSent = () => world.client.getTransactionCount({ address: admin.account.address })
    const before = await countSent()
    const progress = await advanceSafe(world, admin, safe, changes)
    if (progress === 'sent') return { texts: [...texts, ...changes.map(({ text }) => text)], hasSent: true }
    const name = `transaction ${safe.nonce} of the Safe ${safe.address}`
    if (progress === 'signed') texts.push(`sign ${name}`)
    else if ((await countSent()) > before) texts.push(`deploy the contracts that ${name} needs`)
  }
  return { texts, hasSent: false }
}

/** The owners of which one will send the admin's next transaction, and pay its fee. Empty if the admin is no Safe, or has no work. */
export function listLastSigners(world: World, items: readonly Item[]): Address[] {
  const batch = listBatches(world, items).find(({ safe }) => safe.address === world.file.admin)
  if (!batch) return []
  const { safe, changes } = batch
  const { signatures } = readDraft(
    world,
    safe,
    changes.map(({ text }) => text),
  )
  const absent = safe.owners.filter(owner => !signatures[owner] && owner !== world.payer)
  return safe.owners.length - absent.length >= safe.threshold ? [world.payer] : absent
}

export const describeBatches = (world: World, items: readonly Item[]): Note[] =>
  listBatches(world, items).flatMap(({ safe, changes }) => {
    const texts = changes.map(({ text }) => text)
    const { signatures } = readDraft(world, safe, texts)
    const absent: Address[] = safe.owners.filter(owner => !signatures[owner])
    const count = safe.owners.length - absent.length
    const next = wait(
      `transaction ${safe.nonce} of the Safe ${safe.address} has ${count} of ${safe.threshold} signatures. ${absent.join(' or ') || 'Anyone'} applies next, with the same files and ${draftName(safe.address)}`,
    )
    const outdated = listOutdatedSigners(world, safe, texts).map(owner =>
      warning(
        `${owner} must sign again: the file or the chain has changed since, and so has transaction ${safe.nonce} of the Safe`,
      ),
    )
    return [next, ...outdated]
  })
