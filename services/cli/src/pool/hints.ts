import { type Asset, amountText } from '@nexus/actions/asset'
import type { Measurement } from '@nexus/cover/onchain/pools/measurement'
import { ExitCode, NexusError } from '@nexus/kit/errors'
import { flag } from '../shared/fields.ts'
import { listRequests } from './measurement-text.ts'

export const allowUnmeasured = flag('go on although operators will not measure the cover, so that it may never pay')

const GO_ON_UNMEASURED = '\nTo go on although it may never pay, add --allow-unmeasured'

function adviseOnMeasurement(details: Record<string, unknown>): string {
  const measurement = details['measurement'] as Measurement // as that finding has it
  return `:\n${listRequests([measurement]).join('\n')}${GO_ON_UNMEASURED}`
}

/** The way back from a pool whose group cannot be insured. */
export const startAgainText = (poolId: string): string =>
  `To start again, the seller runs nexus pool end ${poolId}, and each depositor nexus pool collect ${poolId}. Then create a pool with another startsAt`

/** What a user of the command line can do about an error of the SDK. */
const HINTS: Readonly<Record<string, (details: Record<string, unknown>) => string>> = {
  'plans-exceed-bonds': () => ', or add --beyond-bonds if you trust the operators',
  'not-measured': adviseOnMeasurement,
  'feed-capped': () => GO_ON_UNMEASURED,
  'measurement-unchecked': () => GO_ON_UNMEASURED,
  'bad-members': ({ holders }) => (holders === undefined ? '' : ' (--again)'),
  'no-bonds': () => ". Without it, a plan's covers are bought with --beyond-bonds",
  'other-asset': ({ asset }) => `: make the list with --asset ${asset}`,
  'claims-end-early': () => '. Make the list with a later --claims-end',
  'rehearsal-failed': ({ causes }) =>
    `${causes}`.includes('login-needed')
      ? '\nName the file with your login: --login NAME=FILE'
      : `${causes}`.includes('history-')
        ? '\nThe price holds only for the data that were priced. Correct the source or its unit, or price the cover again on its data. "histories" in the pool file names the priced files'
        : '\nCorrect the terms or the source. --source NAME=FILE or NAME=URL says where operators read a dataset, and NAME=none that it has no past yet',
  'sold-out': ({ groupPoolId }) => (groupPoolId ? `\n${startAgainText(`${groupPoolId}`)}` : ''),
  'no-seller': () => ' with --seller',
  'cover-closed': () => ' with `nexus pool collect`',
}

/** Runs an action, and names the flags and the file in its errors. @param file that the action's input came from */
export async function withPoolHints<T>(run: () => Promise<T>, file?: string): Promise<T> {
  try {
    return await run()
  } catch (cause) {
    if (!(cause instanceof NexusError) || 'risk' in cause) throw cause
    const { exitCode, code, message, details } = cause
    // Scripts know this case as the token's revert.
    if (code === 'insufficient-balance')
      throw new NexusError(ExitCode.verification, 'refused', message, {
        details: { ...details, reason: 'ERC20InsufficientBalance' },
        cause,
      })
    const isAboutFile =
      file !== undefined &&
      ['bad-pool', 'bad-document', 'underpriced', 'bad-members', 'other-asset', 'claims-end-early'].includes(code)
    const text = `${isAboutFile ? `${file}: ` : ''}${message}${HINTS[code]?.(details) ?? ''}`
    throw new NexusError(exitCode, code, text, { details: { ...details, ...(isAboutFile && { file }) }, cause })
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
    const { refusalText } = await import('@nexus/lib/revert-messages')
    const { reason, args } = details as { reason: string; args: string[] } // as `would-revert` has them
    const explanation = refusalText(reason, args).replace(/\b(\d+)\b(?: base units)?/g, (_, assets) =>
      amountText(BigInt(assets), asset),
    )
    throw new NexusError(exitCode, code, message, { details: { ...details, explanation }, cause })
  }
}
