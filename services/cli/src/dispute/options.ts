import { type Field, flag, required } from '../shared/fields.ts'
import { reasonOptions } from '../shared/reason.ts'
import { parseAepId } from '../shared/suite.ts'

export const EXAMPLE_PACK = '0x9a40c7d1b3e85f62a7c90e14d8b36f25c1e7a04bd92f8365e0b1c4a7f6d83e59'

export const packArgument = { aepId: required('evidence-id', 'ID of the evidence pack', parseAepId) }

export const publicReasonOptions = {
  ...reasonOptions,
  publishReason: flag('Also publish the text of the reason, for ever, in a last transaction'),
}

/** For the steps after a dispute was opened. */
export const disputedPackArgument = {
  aepId: {
    ...required('evidence-id', 'ID of the evidence pack, or the name of a pool with one disputed pack', parseAepId),
    naming: {
      kinds: ['pool'],
      follow: async (id, options) => (await import('./of-pool.ts')).findDisputedPack(id, options),
    },
  } satisfies Field,
}
