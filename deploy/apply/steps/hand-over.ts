/** The admin's transactions of the hand-over. Each rests on the one before, so a Safe signs them one by one. */

import type { Call } from '@nexus/governance/call'
import { foundedSafe } from '@nexus/governance/found'
import { accreditedText } from '@nexus/governance/grievance/accredited'
import { keccak256, stringToHex } from 'viem'
import { HOW_TO_REVOKE } from '../../doctor/remedy.ts'
import { listLayers } from '../../modules/layers.ts'
import { type Founding, planHandOver } from '../../network/hand-over.ts'
import type { SeatsFile } from '../../network/seats.ts'
import { names } from '../folder.ts'
import { type Admin, type AnyCall, type Item, wait } from '../step.ts'
import type { World } from '../world.ts'
import { listOfficerPowers } from './officers.ts'
import { listNodePowers } from './succession.ts'

const HAND_OVER_GAS = 45_000_000n

function describeFounding({ file, manifest, safes }: World) {
  // Days can pass between a Safe's transactions. Other seats must not inherit a constitution that is half set up.
  const holders = file.seats?.map(({ name: _, ...seat }) => seat)
  const salt = safes.has(file.admin)
    ? keccak256(stringToHex(JSON.stringify([manifest.accessManager, holders])))
    : manifest.accessManager
  // Nor must a network that has grown meanwhile.
  const bySystems = manifest.systems ? keccak256(stringToHex(`${salt} ${[...listLayers(manifest.systems)]}`)) : salt
  return { founder: { address: file.admin }, saltNonce: BigInt(bySystems) }
}

/** The seats have the powers, and the manifest does not say so yet. */
export const hasGivenPowers = (world: World): boolean =>
  world.awaitsPowers && world.admins.includes(world.file.nvm?.safe ?? foundedSafe(describeFounding(world)))

/** @param isInstalled the file names an existing Safe, which has the NVM by now */
export function planHandOverCalls(world: World, seats: SeatsFile, text: string, isInstalled = false): Item {
  const { file, folder, sender } = world
  async function run({ account, say }: Admin, senders?: Pick<Founding, 'sendAsAdmin' | 'sendAsSafe'>) {
    const handOver = await planHandOver(world, account, seats, { ...describeFounding(world), ...senders })
    await handOver.execute(folder.at(names.manifest), say)
    for (const one of handOver.arbiters) say(`for the seats to confirm: ${accreditedText(one)}`)
    if (handOver.arbiters.length > 0) say(HOW_TO_REVOKE)
    for (const power of [...handOver.left, ...listNodePowers(world), ...(await listOfficerPowers(world))])
      say(`the admin keeps: ${power}`)
  }
  /** Deploys what the admin's next call needs, and stops there. */
  async function calls(admin: Admin): Promise<AnyCall[]> {
    const next: AnyCall[] = []
    const stop = new Error('the admin must sign')
    async function collect(label: string, calls: readonly Call[]) {
      next.push(...calls.map(call => ({ ...call, label })))
      throw stop
    }
    await run(admin, { sendAsAdmin: call => collect(call.label, [call]), sendAsSafe: collect }).catch(error => {
      if (error !== stop) throw error
    })
    return next
  }
  if (hasGivenPowers(world) || (isInstalled && seats.safe === file.admin))
    return { kind: 'change', text: `check the hand-over, and write it into ${names.manifest}`, run }
  if (world.awaitsPowers) return wait(`${file.admin} needs the powers before it can ${text}`)
  const change = { kind: 'change', text, gas: HAND_OVER_GAS } as const
  if (seats.safe && !isInstalled)
    return {
      ...change,
      text: `put the NVM on the Safe ${seats.safe}, and ${text}`,
      from: seats.safe,
      isLast: true,
      calls,
    }
  return sender === file.admin ? { ...change, run } : { ...change, from: file.admin, isLast: true, calls }
}
