import { inputError } from '@nexus/kit/errors'
import type { Notes } from '@nexus/payments/provider'
import { z } from 'zod'

const attempts = z.object({
  /** Noted before a request leaves, and cleared after its answer. */
  isSending: z.boolean().optional(),
  /** When a request last ended without a clear answer. It may still arrive. */
  doubtAt: z.number().optional(),
  /** How often pawaPay answered with an error of its own. */
  errors: z.number().optional(),
  /** The failure code. pawaPay forgets a rejected payout, and would pay it the next time: it never leaves again. */
  rejected: z.string().optional(),
  /** pawaPay is still working on a payout that this one replaces. */
  isWaiting: z.boolean().optional(),
})
const progress = z.object({
  /** When the file counted as handed over. */
  givenAt: z.number().optional(),
  /** No payout of the file has been requested from here yet. */
  isNew: z.boolean().optional(),
  /** Another copy of the ledger sent the file, and may have replaced any payment of it. None leaves from here. */
  isSentElsewhere: z.boolean().optional(),
  /** How far pawaPay's clock was behind ours when it accepted a payout, as that of a practice world can be. */
  lagMs: z.number().optional(),
  /** The payments that pawaPay has not accepted, by their IDs. */
  open: z.record(z.string(), attempts),
})
export type Attempts = z.infer<typeof attempts>
/** How far the payouts of one file have got. */
export type Progress = z.infer<typeof progress>

const keyOf = (file: string) => `payouts/${file}.json`

export const saveProgress = (notes: Notes, file: string, value: Progress): Promise<void> =>
  notes.set(keyOf(file), JSON.stringify(value))

/** Undefined for a file that was not sent from here. @throws NexusError `notes-damaged` */
export async function loadProgress(notes: Notes, file: string, now: number): Promise<Progress | undefined> {
  const text = notes.get(keyOf(file))
  if (text === undefined) return undefined
  const found = parse(text, file)
  const interrupted = Object.values(found.open).filter(({ isSending }) => isSending)
  for (const one of interrupted) Object.assign(one, { isSending: undefined, doubtAt: now })
  if (interrupted.length > 0) await saveProgress(notes, file, found)
  return found
}

function parse(text: string, file: string): Progress {
  try {
    return progress.parse(JSON.parse(text))
  } catch (cause) {
    const message = `${keyOf(file)} is damaged. It says which payouts were rejected: put back a copy`
    throw inputError('notes-damaged', message, { file }, cause)
  }
}
