/** A step compares one part of the network file with the world. */
import { rm } from 'node:fs/promises'
import type { PlannedCall } from '@nexus/cover/onchain/planned-call'
import { type Sender, sendCalls } from '@nexus/cover/onchain/send-calls'
import { formatUtcSeconds } from '@nexus/kit/time'
import { encodeFunctionData, type LocalAccount } from 'viem'
import { type ChangeBy, type Note, wait } from '../engine/items.ts'
import { toJson } from './folder.ts'
import type { World } from './world.ts'

export { planFile, planSettings } from '../engine/files.ts'
export { type Note, wait, warning } from '../engine/items.ts'

export interface Admin extends Sender {
  account: LocalAccount
  maxGweiPerGas: number
  say(line: string): void
}

export interface Change extends ChangeBy<Admin> {
  /** An estimate. */
  gas?: bigint
  /** What leaves the admin's account: the currency for gas, and the token. */
  wei?: bigint
  assets?: bigint
}

export type Item = Change | Note
export type Step = (world: World) => Promise<Item[]>

export async function send(admin: Admin, calls: readonly PlannedCall[]): Promise<void> {
  for (const { label, tx } of await sendCalls(admin, calls)) admin.say(`${label}: ${tx}`)
}

interface Decision {
  text: string
  /** The same subject keeps its calls, on which the seats may be voting. */
  subject: string
  /** The last time at which new calls can be executed. */
  until?: number
  gas: bigint
  createCalls(admin: Admin): Promise<PlannedCall[]>
}

/**
 * Calls that need a role. The admin sends them; after the hand-over they become a file for the seats.
 * @param decision undefined if there is nothing to decide
 */
export function planDecision({ folder, manifest, now }: World, topic: string, decision?: Decision): Item[] {
  const name = `decisions/${topic}.json`
  const { decisions } = folder.lock
  const written = folder.has(name) ? decisions[topic] : undefined
  if (!decision)
    return written
      ? [{ kind: 'change', text: `remove ${name}, which is no longer needed`, run: () => rm(folder.at(name)) }]
      : []
  const { text, subject, gas, createCalls } = decision
  if (!manifest.governance)
    return [{ kind: 'change', text, gas, run: async admin => send(admin, await createCalls(admin)) }]
  const isKept = written?.subject === subject && (written.until === undefined || now < written.until)
  const { until } = isKept ? written : decision
  const deadline = until === undefined ? '' : `, and execute it by ${formatUtcSeconds(until)}`
  const waiting = wait(`the seats decide to ${text}${deadline}: nexus nvm open --seat N --calls ${name} --reason TEXT`)
  async function run(admin: Admin) {
    const calls = await createCalls(admin)
    await folder.write(name, toJson(calls.map(call => ({ to: call.address, data: encodeFunctionData(call) }))))
    decisions[topic] = { subject, until }
    await folder.saveLock()
  }
  return isKept ? [waiting] : [{ kind: 'change', text: `write ${name}`, run }, waiting]
}
