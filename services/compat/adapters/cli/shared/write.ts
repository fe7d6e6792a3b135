import type { Command } from 'commander'
import { addOptions } from '../../../../cli/src/shared/define.ts'
import { consentOptions } from '../../../../cli/src/shared/write.ts'

export * from '../../../../cli/src/shared/write.ts'

export const withConsent = (command: Command): Command => addOptions(command, consentOptions)
