import { inputError } from '@nexus/kit/errors'
import { type Hex, keccak256, stringToBytes } from 'viem'
import { flag, optional } from './fields.ts'
import { readText } from './files.ts'

export interface ReasonOptions {
  reason?: string
  reasonFile?: string
}

export const reasonOptions = {
  reason: optional('text', 'Reason for the decision; its keccak256 hash goes on chain'),
  reasonFile: optional('file', 'Read the reason from this UTF-8 file'),
}

export const publishOption = {
  publishReason: flag('Also publish the text of the reason on chain, where it stays public for ever'),
}

/** The file can be a pipe, and the text that is published must be the one that was hashed. */
const readReasons = new WeakMap<ReasonOptions, Promise<string>>()

/** Reads the reason of one command once. @throws NexusError `no-reason` */
export function reasonTextOf(options: ReasonOptions): Promise<string> {
  const text = readReasons.get(options) ?? readReason(options)
  readReasons.set(options, text)
  return text
}

async function readReason({ reason, reasonFile }: ReasonOptions): Promise<string> {
  if ((reason === undefined) === (reasonFile === undefined))
    throw inputError('no-reason', 'a reason is required: give either --reason TEXT or --reason-file FILE')
  const text = reason ?? (await readText(`${reasonFile}`))
  if (text.trim() === '')
    throw inputError('no-reason', 'the reason is empty: write at least one word', { file: reasonFile ?? null })
  return text
}

/** @throws NexusError `no-reason` */
export const reasonHashOf = async (options: ReasonOptions): Promise<Hex> =>
  keccak256(stringToBytes(await reasonTextOf(options)))
