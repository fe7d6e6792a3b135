/**
 * Import this file in a test, or in its helper, that listens on the fixed ports of the manual.
 * The runner never runs two steps with such tests at once.
 */
import { claimFixedPorts } from './fixed-ports.ts'

/** Waits for a test of another run. Its services would answer in place of ours, and know nothing of our chain. */
export const claimManualPorts = (): Promise<void> => claimFixedPorts(7_400)
