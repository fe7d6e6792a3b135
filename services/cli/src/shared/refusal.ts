import { eventsAndErrorsAbi } from '@nexus/governance/contracts'
import { stateNames } from '@nexus/governance/decision'
import { ExitCode, NexusError } from '@nexus/kit/errors'
import { decodeErrorResult, type Hex, isHex } from 'viem'
import { commandText } from './remedies.ts'

interface Inner {
  errorName: string
  args: string[]
}

/** An error of a target comes wrapped in the NVM's own. */
function innerError(bytes: string): Inner | null {
  if (!isHex(bytes) || bytes.length < 10) return null
  try {
    const { errorName, args = [] } = decodeErrorResult({ abi: eventsAndErrorsAbi, data: bytes as Hex })
    return { errorName, args: args.map(String) }
  } catch {
    return null
  }
}

const PASSES = /^(Guard_TooEarly|Hearings_StillWaiting|Lost_NotNow|Lost_OtherUnderway|Nvm_SeatMustWait|Panels_NoHash)$/

/** Such as a decision that has its votes and not its delay yet, or an announcement that is not old enough. */
const passes = (reason: string | null | undefined, args: readonly string[]): boolean =>
  PASSES.test(reason ?? '') || (reason === 'Nvm_NotReady' && stateNames[Number(args[1])] === 'passed')

/**
 * A contract's refusal is a verdict, not a mistake in the command line: exit 3, or 75 where waiting is all it takes. The message says in
 * words what the error means, and names it in brackets. Other errors stay as they are.
 */
export async function asVerdict<T>(act: () => Promise<T>): Promise<T> {
  try {
    return await act()
  } catch (error) {
    if (!(error instanceof NexusError) || error.code !== 'would-revert') throw error
    const {
      reason,
      args = [],
      explanation,
    } = error.details as { reason?: string | null; args?: string[]; explanation?: string }
    const isForNow = passes(reason, args) || error.exitCode === ExitCode.tryAgain
    const inner = reason === 'Nvm_CallFailed' ? innerError(args[1] ?? '') : null
    const because = inner && `${inner.errorName}(${inner.args.join(', ')})`
    // needs many modules, and most commands refuse nothing
    const { explainRevert } = await import('@nexus/lib/reverts/describe')
    const text = inner
      ? `Call ${args[0]} of the decision failed. ${commandText(explainRevert(inner.errorName, inner.args))} (${inner.errorName})`
      : reason
        ? `${explanation ?? commandText(explainRevert(reason, args))} (${reason})`
        : error.message
    throw new NexusError(isForNow ? ExitCode.tryAgain : ExitCode.verification, 'refused', text, {
      details: { ...error.details, ...(because ? { because } : {}) },
      cause: error,
    })
  }
}
