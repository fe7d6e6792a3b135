import { coverBookAbi } from '@nexus/chain/abi/CoverBook'
import { cancelCall } from '@nexus/cover/legacy/cover/calls'
import { sumAssets } from '@nexus/kit/bigint'
import { type Address, isAddressEqual } from 'viem'
import { transfersIn } from '../../chain/moved.ts'
import { useSuite } from '../../chain/suite.tsx'
import { Action } from '../../wallet/action.tsx'
import { sentenceOf } from '../../wallet/messages.ts'
import { Impossible } from '../../wallet/sending.tsx'
import { sentBefore } from '../../wallet/sent.ts'
import * as formats from '../../words/formats.ts'
import { useMoneyWords } from '../../words/money/texts.ts'
import type { Cover } from './read.ts'

/** Gives a cover back before it begins. Its holder alone can, whom the page does not name. */
export function Cancel({ cover, changed }: { cover: Cover; changed: () => void }) {
  const { say, locale } = useMoneyWords()
  const suite = useSuite()
  const { policyId, asset, assetAddress, refundAssets } = cover
  const name = `cancel.${policyId}`
  const book = { address: suite.manifest.covers?.book ?? '0x', abi: coverBookAbi } as const
  if (refundAssets === 0n && !sentBefore(suite, name)) return null

  async function plan(account: Address) {
    const holder = await suite.client.readContract({ ...book, functionName: 'ownerOf', args: [policyId] })
    if (!isAddressEqual(holder, account)) throw new Impossible(say('cancel.not-yours'))
    return [{ ...cancelCall(book.address, policyId), sentence: sentenceOf('cancelCover', { id: `${policyId}` }) }]
  }
  return (
    <Action
      button={say('cancel.title')}
      text={refundAssets > 0n && say('cancel.text', { refund: formats.amount(locale, refundAssets, asset) })}
      name={name}
      plan={plan}
      changed={changed}
      result={logs => {
        const refund = sumAssets(transfersIn(logs, { token: assetAddress }))
        return say('cancel.done', { refund: formats.amount(locale, refund, asset) })
      }}
    />
  )
}
