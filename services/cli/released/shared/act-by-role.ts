import type { Command } from 'commander'
import type { Address } from 'viem'
import { addOptions } from '../../src/shared/define.ts'
import { type NamedPlan, roleOptions } from '../../src/shared/named-calls.ts'
import { type Network, reading } from '../../src/shared/network.ts'
import { reasonOptions } from '../../src/shared/reason.ts'
import { type TransactOptions, transact } from '../../src/shared/transact.ts'
import { withWrite } from './act.ts'

export type { NamedCall as RecordCall, NamedPlan as RecordPlan } from '../../src/shared/named-calls.ts'
export { type ReasonOptions, reasonHashOf } from '../../src/shared/reason.ts'
export type { TransactOptions as WriteOptions } from '../../src/shared/transact.ts'

export const withRole = (command: Command): Command => addOptions(withWrite(command), roleOptions)

export const withReason = (command: Command): Command => addOptions(command, reasonOptions)

export const act = (
  options: TransactOptions,
  plan: (network: Network, account: () => Promise<Address>) => Promise<NamedPlan>,
  { restricted = false }: { restricted?: boolean } = {},
): Promise<void> =>
  transact(
    options,
    deps => reading(() => plan(deps.network, async () => deps.account.address)),
    restricted ? { sender: 'role' } : {},
  )
