import type { Asset } from '@nexus/actions/asset'
import type { Address } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import * as formats from '../words/formats.ts'
import { useMoneyWords } from '../words/money/texts.ts'
import { approvalCalls, balanceOf } from './approval.ts'
import { Impossible } from './sending.tsx'
import type { WordedCall } from './worded-call.ts'

/** The function gives a call that takes money, after its approvals. It throws `Impossible` if the account has too little. */
export function usePaying() {
  const { say, locale } = useMoneyWords()
  const suite = useSuite()
  return async (account: Address, asset: Asset, assets: bigint, call: WordedCall): Promise<WordedCall[]> => {
    const balance = await balanceOf(suite, asset.address, account)
    if (balance < assets)
      throw new Impossible(say('pool.too-little', { balance: formats.amount(locale, balance, asset) }))
    return [...(await approvalCalls(suite, account, { token: asset.address, spender: call.address, assets })), call]
  }
}
