import type { Command } from 'commander'
import { addOptions } from '../../src/shared/define.ts'
import { consentOptions } from '../../src/shared/write.ts'

export * from '../../src/shared/write.ts'

export const withConsent = (command: Command): Command => addOptions(command, consentOptions)
