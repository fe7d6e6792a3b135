/** A step compares one part of the network file with the world. */

import { rm } from 'node:fs/promises'
import type { PlannedCall } from '@nexus/actions/planned-call'
import { createWiring, type Sender, sendCalls } from '@nexus/actions/send-calls'
import { encodeCall } from '@nexus/governance/call'
import type { SafeCall } from '@nexus/governance/safe'
import { formatUtcSeconds } from '@nexus/kit/time'
import { mined } from '@nexus/runtime/chain/create2'
import { systemClock } from '@nexus/runtime/service/clock'
import type { Address, Hex, LocalAccount, PublicClient } from 'viem'
import { type ChangeBy, type Note, wait } from '../engine/items.ts'
import { carryOut } from '../network/carry-out.ts'
import type { Plan } from '../network/plan.ts'
import { toJson } from './folder.ts'
import type { World } from './world.ts'

export { planFile, planSettings } from '../engine/files.ts'
export { type Note, wait, warning } from '../engine/items.ts'

/** Whoever applies. The key at hand need not hold any power. */
export interface Admin extends Sender {
  account: LocalAccount
  /** The same account without this chain's limit on fees, for a mirror's chain. */
  key: LocalAccount
  maxGweiPerGas: number
  say(line: string): void
}

/** Each owner of a Safe works the calls out again. So they may depend on time and chance only through these. */
export interface Drafter extends Admin {
  /** Unix seconds: the calls are sent by then, or drafted anew. */
  sendBy: number
  /** The first drafter makes the value, and the others take it unchecked. It must give no power. */
  choose(name: string, make: () => Promise<Hex>): Promise<Hex>
}

export type AnyCall = PlannedCall | (SafeCall & { label: string })

/** What a change costs whoever applies on a mirror's chain, and what that account has there. */
export interface SecondChainCost {
  chainId: number
  feesWei: bigint
  servicesWei: bigint
  heldWei: bigint
}

interface Cost {
  /** An estimate for Prague's gas schedule, which the plan scales to the chain's. A change without one needs no key. */
  gas?: bigint
  /** `gas` follows the chain's own schedule already. */
  isGasMeasured?: true
  /** What leaves the admin's account: the currency for gas, and the token. */
  wei?: bigint
  assets?: bigint
  secondChain?: SecondChainCost
}

/** Of files, or by transactions that any key may send. */
export interface Change extends ChangeBy<Admin>, Cost {
  /** It needs earlier changes. The plan shows it, and apply leaves it out if those could not be made. */
  isForecast?: true
}

/** Calls that one account must send: a key, or a Safe. */
export interface Calls extends Cost {
  kind: 'change'
  text: string
  from: Address
  calls(drafter: Drafter): Promise<readonly AnyCall[]>
  /** A Safe sends them in a transaction of their own, after all others. */
  isLast?: true
  /** For calls whose effect no later plan can see: a key sends them in this way. */
  sendOnce?(admin: Admin): Promise<void>
  after?(): Promise<void>
}

export type Item = Change | Calls | Note
export type Step = (world: World) => Promise<Item[]>

export const toCall = (call: AnyCall): SafeCall =>
  'abi' in call
    ? encodeCall(call)
    : { to: call.to, value: call.value, data: call.data, ...(call.isDelegateCall && { isDelegateCall: true }) }

/** Time for a transaction, and for clocks that differ. */
const SPARE_SECONDS = 3_600

export async function draftNow(admin: Admin): Promise<Drafter> {
  const { timestamp } = await admin.network.client.getBlock()
  return { ...admin, sendBy: Number(timestamp) + SPARE_SECONDS, choose: (_, make) => make() }
}

export async function send(admin: Admin, calls: readonly AnyCall[]): Promise<void> {
  if (calls.every(call => 'abi' in call))
    for (const { label, tx } of await sendCalls(admin, calls)) admin.say(`${label}: ${tx}`)
  else
    for (const call of calls)
      if ('abi' in call) await send(admin, [call])
      else admin.say(`${call.label}: ${(await mined(createWiring(admin), call.label, toCall(call))).transactionHash}`)
}

/** Deploys what the chain lacks of a plan. */
export function deployPlan({ network, account, maxGweiPerGas, say }: Admin, plan: Plan): Promise<void> {
  const client = network.client as PublicClient // it only reads, and sends what is signed
  const { chainId } = network.manifest
  return carryOut(
    { client, chainId, account, clock: systemClock, pollMs: client.pollingInterval, maxGweiPerGas, say },
    plan,
  )
}

interface Decision {
  text: string
  /** The same subject keeps its calls, on which the seats may be voting. */
  subject: string
  /** The last time at which the seats can execute new calls. */
  until?: number
  gas: bigint
  createCalls(drafter: Drafter): Promise<AnyCall[]>
}

/**
 * Calls that need a role. They are the admin's; after the hand-over they become a file for the seats.
 * @param decision undefined if there is nothing to decide
 */
export function planDecision(world: World, topic: string, decision?: Decision): Item[] {
  const { file, folder, manifest, now } = world
  const name = `decisions/${topic}.json`
  const { decisions } = folder.lock
  const written = folder.has(name) ? decisions[topic] : undefined
  if (!decision)
    return written
      ? [{ kind: 'change', text: `remove ${name}, which is no longer needed`, run: () => rm(folder.at(name)) }]
      : []
  const { text, subject, gas, createCalls } = decision
  if (world.awaitsPowers) return [wait(`${file.admin} needs the powers before it can ${text}`)]
  if (!manifest.governance) return [{ kind: 'change', text, gas, from: file.admin, calls: createCalls }]
  const isKept = written?.subject === subject && (written.until === undefined || now < written.until)
  const { until } = isKept ? written : decision
  const deadline = until === undefined ? '' : `, and execute it by ${formatUtcSeconds(until)}`
  const waiting = wait(`the seats decide to ${text}${deadline}: nexus nvm open --seat N --calls ${name} --reason TEXT`)
  async function run(admin: Admin) {
    const drafter = await draftNow(admin)
    const calls = (await createCalls({ ...drafter, sendBy: until ?? drafter.sendBy })).map(toCall)
    await folder.write(name, toJson(calls.map(({ to, value, data }) => ({ to, value: value || undefined, data }))))
    decisions[topic] = { subject, until }
    await folder.saveLock()
  }
  return isKept ? [waiting] : [{ kind: 'change', text: `write ${name}`, run }, waiting]
}
