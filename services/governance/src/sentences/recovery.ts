import type { Address, Hex } from 'viem'
import {
  describeOwnerChange,
  isManaged,
  listOperations,
  listTimelocks,
  readOwnerChange,
  readSafeOwners,
} from '../officers/recovery.ts'
import type { CallContext, Draft } from './fill.ts'

const isTimelockOf = async ({ network, call }: CallContext, safe: Address) =>
  (await listTimelocks(network, safe)).some(({ address }) => address === call.to)

/** A batch that does more than change the Safe's owners gets no sentence, and so a warning. */
export async function recoverSafe(context: CallContext): Promise<Draft | null> {
  const { network, arg } = context
  const calls = arg<Address[]>('targets').map((to, n) => ({
    to,
    value: arg<bigint[]>('values')[n] ?? 0n,
    data: arg<Hex[]>('payloads')[n] ?? '0x',
  }))
  const safe = calls[0]?.to
  const change =
    safe && (await isTimelockOf(context, safe)) && readOwnerChange(safe, await readSafeOwners(network, safe), calls)
  return change ? { key: 'recoverSafe', values: { safe, ...describeOwnerChange(change) } } : null
}

export async function keepSafe(context: CallContext): Promise<Draft | null> {
  const { network, call, arg } = context
  if (!(await isManaged(network, call.to))) return null
  const safe = (await listOperations(network, call.to)).find(({ id }) => id === arg<Hex>('id'))?.calls[0]?.to
  return safe && (await isTimelockOf(context, safe)) ? { key: 'keepSafe', values: { safe } } : null
}
