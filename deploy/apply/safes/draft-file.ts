/** The next transaction of a Safe, while it collects signatures. Safe's Transaction Builder imports the same file. */

import type { Call } from '@nexus/governance/call'
import { hasDelegateCall } from '@nexus/governance/safe'
import { safeBatch } from '@nexus/governance/safe-batch'
import { DAY } from '@nexus/kit/time'
import { hash, readConfig } from '@nexus/runtime/service/config'
import type { Address, Hex } from 'viem'
import { z } from 'zod'
import { toJson } from '../folder.ts'
import type { World } from '../world.ts'
import type { Safe } from './safe.ts'

/** A new committee starts so much later, so it is short. */
export const SIGNING_SECONDS = DAY

/** No call is ever read from the file: an owner signs only what its own apply has worked out. */
const draftSchema = z.object({
  nonce: z.int(),
  changes: z.array(z.string()),
  sendBy: z.int(),
  choices: z.record(z.string(), hash),
  signatures: z.record(z.string(), z.templateLiteral(['0x', z.string()])),
})
export type Draft = z.infer<typeof draftSchema>

export const draftName = (safe: Address): string => `decisions/safe-${safe.slice(0, 10)}.json`

function readStored({ folder }: World, { address }: Safe): Draft | undefined {
  const name = draftName(address)
  return folder.has(name) ? readConfig(folder.at(name), z.object({ draft: draftSchema })).draft : undefined
}

export const isSpent = (world: World, safe: Safe): boolean =>
  (readStored(world, safe)?.nonce ?? safe.nonce) < safe.nonce

/** The owners who signed other changes at the Safe's present nonce. */
export function listOutdatedSigners(world: World, safe: Safe, changes: string[]): string[] {
  const stored = readStored(world, safe)
  return stored?.nonce === safe.nonce && `${stored.changes}` !== `${changes}` ? Object.keys(stored.signatures) : []
}

/** A new one, unless the file has these changes at the Safe's present nonce. */
export function readDraft(world: World, safe: Safe, changes: string[]): Draft {
  const [{ now }, { nonce }] = [world, safe]
  const stored = readStored(world, safe)
  const sendBy = now + SIGNING_SECONDS
  if (stored?.nonce !== nonce || `${stored.changes}` !== `${changes}`)
    return { nonce, changes, sendBy, choices: {}, signatures: {} }
  // Signatures outlast a new date, unless a call has it.
  return now < stored.sendBy && stored.sendBy <= sendBy ? stored : { ...stored, sendBy }
}

export function writeDraft(
  { folder, file }: World,
  safe: Address,
  draft: Draft,
  calls: readonly Call[],
  safeTxHash?: Hex,
) {
  const about = {
    chainId: file.chain.id,
    safe,
    name: `${file.organisation}: only for nonce ${draft.nonce}`,
    description: draft.changes.join('; '),
    createdAtMs: (draft.sendBy - SIGNING_SECONDS) * 1_000,
  }
  // The Transaction Builder would make a plain call of a delegate call. An owner can approve the hash instead.
  const text = toJson(hasDelegateCall(calls) ? { safe, safeTxHash, draft } : safeBatch(about, calls, { draft }))
  return folder.read(draftName(safe)) === text ? undefined : folder.write(draftName(safe), text)
}
