import { createInterface } from 'node:readline/promises'
import type { PlannedCall } from '@nexus/actions/planned-call'
import type { SendingContext, SentCall } from '@nexus/actions/send-calls'
import type { Episode } from '@nexus/governance/agents/episodes'
import type { TypedData } from '@nexus/governance/signing/signature'
import { inputError } from '@nexus/kit/errors'
import type { Note } from '@nexus/runtime/files/own-names'
import type { Abi, Account } from 'viem'
import { flag, jsonOption } from './fields.ts'
import { writeNotices } from './invocation.ts'
import type { CommandNetwork } from './network.ts'

export { sendCalls as send, simulateCall as simulate } from '@nexus/actions/send-calls'
export type { PlannedCall, SentCall }

export interface ConsentOptions {
  yes?: true
  dryRun?: true
  json?: true
}

export const consentOptions = {
  yes: flag('Send without asking for confirmation'),
  dryRun: flag('Show what would happen, but send nothing'),
  ...jsonOption,
}

/** A file that must be written once the calls are mined. It is data, so that a resumed run can write it too. */
export type FollowUp = { file: string; document: object } | { file: string; episode: Omit<Episode, 'at' | 'tx'> }

/** The calls that will be sent, and their effects. */
export interface Plan {
  calls: readonly PlannedCall[]
  /** The calls by which a repetition is known and the plan is checked again, if `calls` has others or wraps them. */
  mainCalls?: readonly PlannedCall[]
  /** Decoded, for machines. */
  effects: Record<string, unknown>
  /** The same for people. */
  text: string
  /** More fields of the command's document. Those of `execute` replace them. */
  json?: Record<string, unknown>
  /** For `--unsigned`: what the sender can sign instead of sending the calls. */
  readTypedData?: () => Promise<TypedData>
  /** The first step after the user has agreed. */
  before?: () => Promise<void>
  /** Work after the calls that is no fixed list, such as a deployment. Its `json` joins the command's document. */
  execute?: (sent: readonly SentCall[]) => Promise<{ json: Record<string, unknown>; text: string }>
  /** A resumed run plans again, because another command may have done the rest. `deps.sending.done` has what was sent. */
  isReplanned?: boolean
  /** The last step. It may return a note for people. A resumed run skips it, and applies `followUp`. */
  after?: (sent: readonly SentCall[]) => Promise<string> | Promise<void>
  followUp?: FollowUp | undefined
  /** The names of what the calls make. They are noted once it exists, also if it existed before. A resumed run needs them as a list. */
  notes?: readonly Note[] | ((sent: readonly SentCall[]) => readonly Note[]) | undefined
  /** What people must still do after the calls. A resumed run prints it too. */
  nextStep?: string | undefined
  /** The output for people when nothing is sent. */
  unsentText?: string
  /** Runs after all was sent and printed. It throws if the command must fail. */
  verify?: () => Promise<void>
}

export interface Deps {
  sending?: SendingContext | undefined
  network: CommandNetwork
  account: Account
  /** The events and errors to decode. */
  abi: Abi
}

/** Asks on the terminal unless told to go on. @returns false for a dry run or a no */
export async function consent({ yes, dryRun, json }: ConsentOptions, effects: string): Promise<boolean> {
  if (!json || (!yes && !dryRun)) process.stderr.write(`${effects}\n`)
  writeNotices()
  if (dryRun) return false
  if (yes) return true
  if (!process.stdin.isTTY)
    throw inputError(
      'not-confirmed',
      'nothing was sent, because there is no terminal to ask for confirmation: add --yes to send, or --dry-run to only look',
    )
  const terminal = createInterface({ input: process.stdin, output: process.stderr })
  try {
    const answer = await terminal.question('Send this? [y/N] ')
    return /^y(es)?$/i.test(answer.trim())
  } finally {
    terminal.close()
  }
}
