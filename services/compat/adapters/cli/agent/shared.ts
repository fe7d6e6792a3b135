import type { Account } from 'viem'
import { purseSettings } from '../../../../cli/src/agent/shared.ts'
import type { SignerOptions } from '../../../../cli/src/shared/signer.ts'
import { transact, type WriteOptions } from '../../../../cli/src/shared/transact.ts'
import type { Deps, Plan } from '../../../../cli/src/shared/write.ts'

export * from '../../../../cli/src/agent/shared.ts'

// The release declared it by destructuring, and its record holds that form.
export const { act } = {
  act: (
    options: WriteOptions,
    plan: (deps: Deps) => Promise<Plan>,
    signer?: (options: SignerOptions) => Promise<Account>,
  ): Promise<void> => transact(options, plan, { ...purseSettings, ...(signer && { signer }) }),
}
