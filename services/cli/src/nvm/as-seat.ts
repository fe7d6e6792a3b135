/** The one way in which a command acts for a seat: it sends, or exports its calls and typed data. */

import { type ActionPlan, type DeclaredAction, planParsed } from '@nexus/actions/action'
import type { ActionFields, ActionInput } from '@nexus/actions/fields'
import { eventsAndErrorsAbi } from '@nexus/governance/contracts'
import { findTypedData, signingOnce } from '@nexus/governance/nvm/holder'
import type { SeatContext } from '@nexus/governance/nvm/own-seat'
import { requireSeat, type SeatView } from '@nexus/governance/seats'
import type { TypedData } from '@nexus/governance/signing/signature'
import { NexusError } from '@nexus/kit/errors'
import { toAccount } from 'viem/accounts'
import { action, type Definition, type NoFields, type Spec } from '../shared/define.ts'
import { sending } from '../shared/example.ts'
import type { Fields, Input } from '../shared/fields.ts'
import { openNetwork, withChainErrors } from '../shared/network.ts'
import { asVerdict } from '../shared/refusal.ts'
import { transact, type WriteOptions, writeOptions } from '../shared/transact.ts'
import { exportOptions, exportUnsigned, isExport, requireFrom, signatureOption } from '../shared/unsigned.ts'
import { type Deps, type Plan, simulate } from '../shared/write.ts'
import { findSigner, type HolderOptions, holderOptions, holderUnlessOwner } from './holder.ts'
import { bySeat } from './settings.ts'

export const seatOptions = { ...holderOptions, ...exportOptions, ...signatureOption, ...writeOptions }
export type SeatOptions = WriteOptions & HolderOptions

/** @param makePlan without a key in `keys`, it plans for the seat's owner as the sender */
export async function actAsSeat(
  options: SeatOptions,
  seatId: number,
  makePlan: (deps: Deps, keys: HolderOptions) => Promise<Plan>,
): Promise<void> {
  if (!isExport(options)) return transact(options, deps => makePlan(deps, options), bySeat)
  await asVerdict(async () => {
    const network = await openNetwork(options)
    const from =
      (options.from ?? options.safe)
        ? requireFrom(options)
        : (await withChainErrors(() => requireSeat(network, seatId))).owner
    const deps = { network, abi: eventsAndErrorsAbi, account: toAccount(from) }
    const by = await findSigner(network, options, seatId)
    const typedData = await findTypedData(by, holder => makePlan(deps, { holder })).catch(error => {
      // After a withdrawal, only a signed ballot needs an end. The owner's own call does not.
      if (!(error instanceof NexusError) || error.code !== 'needs-until') throw error
      process.stderr.write(`The export has no typed data: ${error.message}\n`)
      return undefined
    })
    const signer = 'address' in by ? by.address : undefined
    await exportUnsigned(network, options, { ...(await makePlan(deps, {})), from, signer, typedData })
  })
}

/** Plans and simulates a declared action for the seat that a command names. */
export async function planForSeat<F extends ActionFields, P extends ActionPlan>(
  deps: Deps,
  { seatId, keys }: { seatId: number; keys: HolderOptions },
  declared: DeclaredAction<F, P>,
  values: ActionInput<F>,
): Promise<P & { seat: SeatView }> {
  const { network: chain, account } = deps
  const seat = await withChainErrors(() => requireSeat(chain, seatId))
  const holder = await holderUnlessOwner(account.address, seat, keys)
  const context: SeatContext = {
    chain,
    account: account.address,
    ownSeat: { seat, holder: holder && signingOnce(holder) },
  }
  const plan = await withChainErrors(() => planParsed(context, declared, values))
  for (const call of plan.calls) if (!call.afterOthers) await simulate(deps, call)
  return { ...plan, seat }
}

/** For a step that only adds a signature to a file. */
export async function exportTypedData(
  options: SeatOptions,
  typedData: TypedData,
  text: string,
  seatId?: number,
): Promise<void> {
  const network = await openNetwork(options)
  const by = await findSigner(network, options, seatId)
  const from = 'address' in by ? by.address : (await withChainErrors(() => requireSeat(network, seatId ?? -1))).owner
  await exportUnsigned(network, options, { from, calls: [], typedData, text, effects: {} })
}

interface SeatSpec<O extends Fields> extends Spec<NoFields, O> {
  plan(input: Input<O> & SeatOptions, deps: Deps, keys: HolderOptions): Promise<Plan>
}

/** Defines a command that has the option `seat`. */
export const seatTransaction = <O extends Fields>(spec: SeatSpec<O>): Definition =>
  action<Fields, Fields>({
    ...spec,
    example: `${spec.example} ${sending}`,
    // The command's own help of --again says more.
    options: { ...spec.options, ...seatOptions, ...(spec.options?.['again'] && { again: spec.options['again'] }) },
    run(parsed) {
      const input = parsed as Input<O> & SeatOptions & { seat: number } // the fields of `spec` and those added here
      return actAsSeat(input, input.seat, (deps, keys) => spec.plan(input, deps, keys))
    },
  })
