import type { Asset } from '@nexus/actions/asset'
import type { Measurement } from '@nexus/cover/onchain/pools/measurement'
import { ExitCode, NexusError } from '@nexus/kit/errors'
import { messageText } from '@nexus/kit/message'
import { Refusal, withText } from '@nexus/kit/refusal'
import { flag } from '../shared/fields.ts'
import { commandText } from '../shared/remedies.ts'
import { listRequests } from './measurement-text.ts'

export const allowUnmeasured = flag('go on although operators will not measure the cover, so that it may never pay')

/** Runs an action, and adds to its errors the file, and what to ask operators for. @param file that the action's input came from */
export async function withPoolHints<T>(run: () => Promise<T>, file?: string): Promise<T> {
  try {
    return await run()
  } catch (cause) {
    if (!(cause instanceof NexusError) || 'risk' in cause) throw cause
    const { code, details } = cause
    // The SDK may have added its own words to the message.
    const message = cause instanceof Refusal ? messageText(cause.reason) : cause.message
    // Scripts know this case as the token's revert.
    if (code === 'insufficient-balance')
      throw new NexusError(ExitCode.verification, 'refused', message, {
        details: { ...details, reason: 'ERC20InsufficientBalance' },
        cause,
      })
    const isAboutFile =
      file !== undefined &&
      ['bad-pool', 'bad-document', 'underpriced', 'bad-members', 'other-asset', 'claims-end-early'].includes(code)
    const measurement = code === 'not-measured' && (details['measurement'] as Measurement) // as that finding has it
    const requests = measurement ? `:\n${listRequests([measurement]).join('\n')}\nWait until they measure it` : ''
    const text = `${isAboutFile ? `${file}: ` : ''}${message}${requests}`
    throw withText(cause, text, { ...details, ...(isAboutFile && { file }) })
  }
}

/** As `withPoolHints`, for the refusals that `--allow-unmeasured` lifts. */
export const withMeasurementHints = <T>(run: () => Promise<T>): Promise<T> =>
  run().catch(error => {
    if (error instanceof NexusError && error.details['override']) return withPoolHints(() => Promise.reject(error))
    throw error
  })

/** Reverts whose only numbers are amounts of the pool's token. */
const ABOUT_AMOUNTS = new Set<unknown>(['Pools_TooMuchSenior', 'Pools_SoldOut', 'Pools_BudgetSpent'])

/** As `withPoolHints`, and states the amounts of a revert in the pool's token. */
export async function withAmountHints<T>(asset: Asset, run: () => Promise<T>, file?: string): Promise<T> {
  try {
    return await withPoolHints(run, file)
  } catch (cause) {
    if (!(cause instanceof NexusError && ABOUT_AMOUNTS.has(cause.details['reason']))) throw cause
    const { exitCode, code, message, details } = cause
    const { explainRevert } = await import('@nexus/lib/reverts/describe')
    const { reason, args } = details as { reason: string; args: string[] } // as `would-revert` has them
    const explanation = commandText(explainRevert(reason, args, { unit: asset }))
    throw new NexusError(exitCode, code, message, { details: { ...details, explanation }, cause })
  }
}
