import { type BrakeScope, brakeAbi } from '@nexus/cover/onchain/brake'
import { simulateCall } from '@nexus/cover/onchain/send-calls'
import { type BrakeAction, planBrake, toAdminCall } from '@nexus/governance/brake'
import type { Call } from '@nexus/governance/call'
import { inputError, NexusError } from '@nexus/kit/errors'
import { durationText } from '@nexus/kit/time'
import { decodeFunctionData } from 'viem'
import { action } from '../shared/define.ts'
import { sending } from '../shared/example.ts'
import { flag, optional } from '../shared/fields.ts'
import { reading } from '../shared/network.ts'
import { rows } from '../shared/output.ts'
import { transact } from '../shared/transact.ts'
import type { Deps, Plan } from '../shared/write.ts'
import { actAsSeat, seatOptions } from './as-seat.ts'
import { planDecision } from './open.ts'
import { parseSeatId, rationaleOf, rationaleOptions } from './options.ts'

const HOUR = 3_600

function parseHours(text: string, what: string): number {
  if (/^[1-9]\d?$/.test(text) && Number(text) <= 72) return Number(text) * HOUR
  throw inputError('bad-number', `invalid ${what} "${text}": expected a whole number of hours from 1 to 72`, {
    what,
    text,
  })
}

interface Choice {
  pause?: number | undefined
  extend?: number | undefined
  end?: true | undefined
  enable?: true | undefined
}

function chooseAction({ pause, extend, end, enable }: Choice): BrakeAction {
  const [only, other] = [
    pause !== undefined && ({ kind: 'pause', seconds: pause } as const),
    extend !== undefined && ({ kind: 'extend', seconds: extend } as const),
    end && ({ kind: 'end' } as const),
    enable && ({ kind: 'enable' } as const),
  ].filter(one => !!one)
  if (other) throw inputError('usage', 'use only one of --pause, --extend, --end and --enable')
  return only ?? { kind: 'pause', seconds: 72 * HOUR }
}

function actionText(scope: BrakeScope, chosen: BrakeAction): string {
  const what =
    scope === 'pools' ? 'deposits and sales of all pools and facilities' : 'deposits and rolls of all facilities'
  if (chosen.kind === 'pause') return `Pause ${what} for ${durationText(chosen.seconds)}`
  if (chosen.kind === 'extend') return `Keep ${what} paused for another ${durationText(chosen.seconds)}`
  return chosen.kind === 'end' ? `End ${what} PERMANENTLY` : `Give the brake of the ${scope} its roles`
}

/** An account that has the role, and is not the admin, calls the brake itself. */
async function chooseCall(deps: Deps, calls: readonly Call[], reason: string) {
  const withReason = await reading(() => toAdminCall(deps.network, calls, reason))
  const [first] = calls
  try {
    await simulateCall(deps, withReason)
    return { call: withReason, hasReason: true }
  } catch (error) {
    const lacksRole = error instanceof NexusError && error.details['reason'] === 'AccessManagerUnauthorizedCall'
    // the calls of --enable go to the access manager
    if (!lacksRole || !first || first.to === deps.network.manifest.accessManager) throw error
    const { functionName, args = [] } = decodeFunctionData({ abi: brakeAbi, data: first.data })
    const call = { label: 'brake', address: first.to, abi: brakeAbi, functionName, args }
    await simulateCall(deps, call)
    return { call, hasReason: false }
  }
}

export const brake = action({
  description:
    'Pause the deposits and sales of all pools and facilities, or end them permanently. Payouts, refunds and collections go on. A seat opens the decision; before the hand-over, the admin acts at once.',
  example: `--seat 2 --reason "Pools count a refund twice" ${sending}`,
  options: {
    seat: optional('n', 'Number of the seat that opens the decision; leave it out before the hand-over', parseSeatId),
    pause: optional('hours', 'Pause for so many hours; two seats decide (default: 72, the maximum)', parseHours),
    extend: optional('hours', 'Extend the running pause once, by at most 72 hours; a ratification', parseHours),
    end: flag('End deposits and sales permanently; a ratification. Nobody can undo it'),
    enable: flag('Give roles and classes to the brake of a contract that was added later, if `nexus doctor` asks'),
    facilities: flag('Stop only facilities, and leave the pools open'),
    ...rationaleOptions,
    ...seatOptions,
  },
  async run(input) {
    const { seat } = input
    const scope = input.facilities ? 'facilities' : 'pools'
    const chosen = chooseAction(input)
    const { text: reason } = await rationaleOf(input)
    const readCalls = ({ network }: Deps) => reading(() => planBrake(network, scope, chosen, reason))
    if (seat !== undefined)
      return actAsSeat(input, seat, async (deps, keys) => {
        // The reason goes on chain, because pages show it to buyers and depositors.
        const plan = await planDecision({ ...input, seat }, deps, keys, {
          calls: await readCalls(deps),
          rationale: reason,
        })
        const after = async () => 'Next, the seats vote with `nexus nvm vote`, and anyone runs `nexus nvm execute`.'
        return { ...plan, after }
      })

    async function planAsAdmin(deps: Deps): Promise<Plan> {
      if (deps.network.manifest.governance)
        throw inputError('usage', 'the seats govern this network: add --seat with the number of yours')
      const { call, hasReason } = await chooseCall(deps, await readCalls(deps), reason)
      const shown = hasReason ? JSON.stringify(reason) : 'none: only an admin that has the role can publish it'
      const text = rows(actionText(scope, chosen), [['public reason', shown]])
      return { calls: [call], effects: { scope, ...chosen, hasReason }, text }
    }
    return transact(input, planAsAdmin, { exportable: true })
  },
})
