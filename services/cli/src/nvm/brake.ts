import { simulateCall } from '@nexus/actions/send-calls'
import { type BrakeScope, brakeAbi } from '@nexus/cover/onchain/brake'
import { type BrakeAction, planBrake, toAdminCall } from '@nexus/governance/brake'
import type { Call } from '@nexus/governance/call'
import { eventsAndErrorsAbi } from '@nexus/governance/contracts'
import { getRequiredRole } from '@nexus/governance/required-role'
import { inputError, NexusError } from '@nexus/kit/errors'
import { durationText, HOUR } from '@nexus/kit/time'
import { decodeFunctionData, encodeFunctionData, slice } from 'viem'
import { toAccount } from 'viem/accounts'
import { action } from '../shared/define.ts'
import { sending } from '../shared/example.ts'
import { flag, optional } from '../shared/fields.ts'
import { roleOptions } from '../shared/named-calls.ts'
import { type CommandNetwork, openNetwork, withChainErrors } from '../shared/network.ts'
import { emit, rows } from '../shared/output.ts'
import { asVerdict } from '../shared/refusal.ts'
import { transact } from '../shared/transact.ts'
import { isExport } from '../shared/unsigned.ts'
import type { Deps, Plan } from '../shared/write.ts'
import { actAsSeat, seatOptions } from './as-seat.ts'
import { planDecision } from './open.ts'
import { parseSeatId, rationaleOf, rationaleOptions } from './options.ts'
import { planStop } from './stop.ts'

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
  const withReason = await withChainErrors(() => toAdminCall(deps.network, calls, reason))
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

/** An account that can send the calls. The admin comes first, because only it can publish the reason. */
async function findSender(network: CommandNetwork, [first]: readonly Call[]) {
  if (!first) throw new Error('a brake without a call')
  const selector = slice(first.data, 0, 4)
  const { role, holders } = await getRequiredRole(network, first.to, selector)
  // The manager's own functions have no role assigned, which means the admin's.
  const admins = (await getRequiredRole(network, network.manifest.accessManager, selector)).holders
  const sender = holders.find(one => admins.includes(one)) ?? holders[0]
  if (sender) return toAccount(sender)
  throw inputError('nobody-holds', `no account holds the role ${role}: grant the role first`, { role })
}

export const brake = action({
  description:
    'Pause the deposits and sales of all pools and facilities, or end them permanently. Payouts, refunds and collections go on. To pause, two seats each run this: the first opens the decision and votes yes, and the second votes for it and executes it. Before the hand-over, the admin acts at once, or with --as-calls if it is a Safe.',
  example: `--seat 2 --reason "Pools count a refund twice" ${sending}`,
  options: {
    seat: optional('n', 'Number of your seat; leave it out before the hand-over', parseSeatId),
    pause: optional('hours', 'Pause for so many hours; two seats decide (default: 72, the maximum)', parseHours),
    extend: optional('hours', 'Extend the running pause once, by at most 72 hours; a ratification', parseHours),
    end: flag('End deposits and sales permanently; a ratification. Nobody can undo it'),
    enable: flag('Give roles and classes to the brake of a contract that was added later, if `nexus doctor` asks'),
    facilities: flag('Stop only facilities, and leave the pools open'),
    asCalls: roleOptions.asCalls,
    ...rationaleOptions,
    ...seatOptions,
  },
  async run(input) {
    const { seat } = input
    if (input.asCalls && (seat !== undefined || isExport(input)))
      throw inputError('usage', '--as-calls is for the admin: leave out --seat, --unsigned and --for-safe')
    const scope = input.facilities ? 'facilities' : 'pools'
    const chosen = chooseAction(input)
    const { text: reason } = await rationaleOf(input)
    const readCalls = ({ network }: Pick<Deps, 'network'>) =>
      withChainErrors(() => planBrake(network, scope, chosen, reason))
    if (seat !== undefined)
      return actAsSeat(input, seat, async (deps, keys) => {
        // The reason goes on chain, because pages show it to buyers and depositors.
        const content = { calls: await readCalls(deps), rationale: reason }
        if (chosen.kind === 'pause') return planStop({ ...input, seat }, deps, keys, content)
        const plan = await planDecision({ ...input, seat }, deps, keys, content)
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
    if (!input.asCalls) return transact(input, planAsAdmin, { exportable: true })
    await asVerdict(async () => {
      const network = await openNetwork(input)
      const account = await withChainErrors(async () => findSender(network, await readCalls({ network })))
      const { calls, text } = await planAsAdmin({ network, abi: eventsAndErrorsAbi, account })
      process.stderr.write(
        `${text}\nNothing is stopped until ${account.address} sends this: nexus deploy apply --calls FILE\n`,
      )
      const file = calls.map(call => ({ to: call.address, data: encodeFunctionData(call) }))
      emit(false, null, () => JSON.stringify(file, null, 2))
    })
  },
})
