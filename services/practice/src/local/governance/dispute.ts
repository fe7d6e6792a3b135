import type { Hex } from 'viem'
import type { Account } from '../accounts.ts'
import { testToken } from '../faucet.ts'
import type { NvmCall, Seats } from '../nvm.ts'
import { openShell } from '../shell.ts'
import { type GovernanceDeps, must } from './deps.ts'
import { BOND } from './hand-over.ts'

export interface Dispute {
  aepId: Hex
  /** Who disputes, and pays the bond. */
  by: Account
  /** The contract that takes the bond. */
  disputeBond: Hex
  reason: string
}

/** Somebody disputes evidence and pays a bond. */
export async function dispute(deps: GovernanceDeps, { aepId, by, reason }: Dispute): Promise<void> {
  await testToken(deps).mint(by.address, BOND)
  await openShell(deps).send(by, `dispute open ${aepId}`, { reason })
}

/** Institutions vote yes until a decision has its quorum, and execute it after its delay. @param aepIds evidence that it cites */
export async function decide(
  { clock }: Pick<GovernanceDeps, 'clock'>,
  nvm: Seats,
  { why, calls, aepIds }: { why: string; calls: readonly NvmCall[]; aepIds: readonly Hex[] },
): Promise<Hex> {
  const decision = await nvm.open(0, why, calls, aepIds)
  for (let seat = 0; (await nvm.decisionOf(decision.id)).quorumAt === 0; seat++)
    await nvm.relay(decision, { [seat]: ['yes', why] })
  await clock.moveTo((await nvm.decisionOf(decision.id)).readyAt)
  return nvm.execute(decision)
}

/** The institutions rule disputed evidence void, and whoever disputed it gets the bond back. */
export async function ruleVoid(deps: GovernanceDeps, nvm: Seats, { aepId, by, reason }: Dispute): Promise<void> {
  const shell = openShell(deps)
  const token = testToken(deps)
  const before = await token.balanceOf(by.address)
  const calls = await shell.calls(`dispute rule ${aepId}`, { void: true, reason, 'as-calls': true })
  await decide(deps, nvm, { why: reason, calls, aepIds: [aepId] })
  await shell.send(by, `dispute settle ${aepId}`)
  must((await token.balanceOf(by.address)) - before >= BOND, 'the bond of a dispute that was right did not come back')
}
