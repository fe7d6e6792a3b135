import type { Command } from 'commander'
import { addOptions } from '../../src/shared/define.ts'
import { signerOptions } from '../../src/shared/signer.ts'

export * from '../../src/shared/signer.ts'

export const withSigner = (command: Command): Command => addOptions(command, signerOptions)
