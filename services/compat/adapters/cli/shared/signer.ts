import type { Command } from 'commander'
import { addOptions } from '../../../../cli/src/shared/define.ts'
import { signerOptions } from '../../../../cli/src/shared/signer.ts'

export * from '../../../../cli/src/shared/signer.ts'

export const withSigner = (command: Command): Command => addOptions(command, signerOptions)
