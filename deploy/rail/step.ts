/** A step compares one part of a rail's file with the world. */

import path from 'node:path'
import type { PlannedCall } from '@nexus/actions/planned-call'
import { type Sender, sendCalls } from '@nexus/actions/send-calls'
import type { Call } from '@nexus/governance/call'
import type { RailAction } from '@nexus/governance/rail/actions/action'
import type { PlannedRail } from '@nexus/governance/rail/actions/limits'
import { planAction } from '@nexus/governance/rail/actions/plan'
import { ExitCode, NexusError } from '@nexus/kit/errors'
import { Refusal } from '@nexus/kit/refusal'
import type { Hex } from 'viem'
import { planFile } from '../engine/files.ts'
import { toJson } from '../engine/folder.ts'
import type { ChangeBy, Note } from '../engine/items.ts'
import type { Motion } from './motion.ts'
import type { RailWorld } from './world.ts'

/** Whoever applies the file. */
export interface Clerk extends Sender {
  say(line: string): void
  allowUnmeasured?: boolean | undefined
}

/** What the members should know before they vote, such as a playbook's past. */
export interface Fact {
  kind: 'fact'
  text: string
}

export type RailChange = ChangeBy<Clerk>
export type RailItem = RailChange | Note | Fact | Motion
export type RailStep = (world: RailWorld) => Promise<RailItem[]>

export const fact = (text: string): Fact => ({ kind: 'fact', text })

export async function send(clerk: Clerk, calls: readonly PlannedCall[]): Promise<void> {
  for (const { label, tx } of await sendCalls(clerk, calls)) clerk.say(`${label}: ${tx}`)
}

/** A motion's `createCalls`. @param settings what earlier calls of its proposal bring about */
export function callsOf(
  { network, rail, file, budget }: RailWorld,
  action: RailAction,
  settings?: { feeBps: number; models: readonly Hex[] },
): Motion['createCalls'] {
  const planned: PlannedRail | undefined = rail && { ...rail, planned: { budget, ...settings } }
  return planned && (() => planAction(network, planned, action, file.reason))
}

/** A file beside the rail's, as a command names it. */
export const shownPath = ({ fileName }: RailWorld, name: string): string => path.join(path.dirname(fileName), name)

export const planCallsFile = ({ folder }: RailWorld, name: string, calls: readonly Call[]): RailChange[] =>
  planFile(folder, name, toJson(calls))

/** A store that gives no answer refuses an unmeasured cover like any other cause, and stops no other change. */
export function refuseUnmeasured(error: unknown): never {
  if (!(error instanceof Refusal) || error.details['override'] !== 'allowUnmeasured') throw error
  throw new Refusal(error.code, error.reason, error.details, { remedies: error.remedies, cause: error })
}

/** A failed request, or a bug, is no refusal: it is thrown again. */
export function refusalText(error: unknown): string {
  if (error instanceof NexusError && error.exitCode !== ExitCode.tryAgain) return error.message
  throw error
}
