import type { OldFault } from '../engine/run.ts'

export const OLD_FAULTS: Record<string, OldFault> = {
  /** Observatories tried only the window of last midnight, which gauges have not delivered. So a flood was paid after its season. */
  'flood-paid-late': {
    seed: 14,
    troubles: [],
    patches: [['Math.min(now - delay,', 'Math.min(now,']],
    caughtAt: '2027: pay for the flood',
    because: /the evidence of the flood/,
  },
}
