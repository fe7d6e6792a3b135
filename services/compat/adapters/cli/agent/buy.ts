import { planBuy, type Wish } from '../../../../cli/src/agent/buy.ts'
import type { WriteOptions } from '../../../../cli/src/shared/transact.ts'
import { act } from './shared.ts'

export { planPurchase, type Wish } from '../../../../cli/src/agent/buy.ts'

export type BuyOptions = WriteOptions & Omit<Wish, 'seen'> & { seen?: string[] }

export const buy = (file: string, options: BuyOptions): Promise<void> =>
  act(options, deps => planBuy(deps, file, options))
