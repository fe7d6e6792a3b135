import type { Manifest } from '@nexus/chain/manifest'
import type { Command } from 'commander'
import type { Abi, Account } from 'viem'
import { addOptions } from '../../../../cli/src/shared/define.ts'
import type { SignerOptions } from '../../../../cli/src/shared/signer.ts'
import {
  type TransactSettings,
  transact,
  type WriteOptions,
  writeOptions,
} from '../../../../cli/src/shared/transact.ts'
import type { Deps, Plan } from '../../../../cli/src/shared/write.ts'

export { sentText, type WriteOptions } from '../../../../cli/src/shared/transact.ts'

export const withWrite = (command: Command): Command => addOptions(command, writeOptions)

interface Acting {
  abi: Abi
  requires?: (manifest: Manifest) => unknown
  verdict?: <T>(act: () => Promise<T>) => Promise<T>
}

export function acting({ verdict = run => run(), ...settings }: Acting) {
  const run = (options: WriteOptions, plan: (deps: Deps) => Promise<Plan>, more: TransactSettings) =>
    verdict(() => transact(options, plan, { ...settings, ...more, revertIsInputError: true }))
  return {
    act: (
      options: WriteOptions,
      plan: (deps: Deps) => Promise<Plan>,
      signer?: (options: SignerOptions) => Promise<Account>,
    ): Promise<void> => run(options, plan, signer ? { signer } : {}),
    actAsAnyone: (options: WriteOptions, plan: (deps: Deps) => Promise<Plan>): Promise<void> =>
      run(options, plan, { sender: 'anyone' }),
  }
}
