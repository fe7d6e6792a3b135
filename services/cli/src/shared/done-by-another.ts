import { type Hex, isAddressEqual } from 'viem'
import { withChainErrors } from './network.ts'
import type { Deps, Plan } from './write.ts'

/**
 * An empty plan if another account, such as a keeper, has done the step. To repeat one's own step stays an error.
 * @param find the transaction that did it
 */
export const planIfDone = (
  { network, account }: Deps,
  find: () => Promise<Hex | undefined>,
  effects: Plan['effects'],
): Promise<Plan | undefined> =>
  withChainErrors(async () => {
    const hash = await find()
    if (!hash) return undefined
    const { from } = await network.client.getTransactionReceipt({ hash })
    if (isAddressEqual(from, account.address)) return undefined
    return { calls: [], effects, json: { doneIn: hash }, text: `Nothing to do: ${from} did it in ${hash}` }
  })
