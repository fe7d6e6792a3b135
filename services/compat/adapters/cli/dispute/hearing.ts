import type { Command } from 'commander'
import { hearingSteps } from '../../../../cli/src/dispute/hearing.ts'

export function hearingCommands(dispute: Command): void {
  for (const [name, define] of Object.entries(hearingSteps))
    dispute.addCommand(define(['dispute', name]).copyInheritedSettings(dispute))
}
