import type { Account } from 'viem'
import { purseSettings } from '../../src/agent/shared.ts'
import type { SignerOptions } from '../../src/shared/signer.ts'
import { transact, type WriteOptions } from '../../src/shared/transact.ts'
import type { Deps, Plan } from '../../src/shared/write.ts'

export * from '../../src/agent/shared.ts'

// The release declared it by destructuring, and its record holds that form.
export const { act } = {
  act: (
    options: WriteOptions,
    plan: (deps: Deps) => Promise<Plan>,
    signer?: (options: SignerOptions) => Promise<Account>,
  ): Promise<void> => transact(options, plan, { ...purseSettings, ...(signer && { signer }) }),
}
