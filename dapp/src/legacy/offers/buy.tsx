import { approvalSteps } from '@nexus/actions/approval'
import { amountValue } from '@nexus/actions/message'
import { unlessRefused } from '@nexus/actions/unless-refused'
import { seasonPoolAbi } from '@nexus/chain/abi/SeasonPool'
import { premiumOf } from '@nexus/cover/legacy/premium'
import { NexusError } from '@nexus/kit/errors'
import { type Abi, type Address, isAddressEqual } from 'viem'
import { useSuite } from '../../chain/suite.tsx'
import { sentenceOf } from '../../wallet/messages.ts'
import { type Call, isAccepted } from '../../wallet/send.ts'
import { Impossible, Sending } from '../../wallet/sending.tsx'
import { asDecoded } from '../../wallet/worded-call.ts'
import * as formats from '../../words/formats.ts'
import { useMoneyWords } from '../../words/money/texts.ts'
import type { Quoted } from './read.ts'

/** Errors of a pool, whether it may take the price or not. */
const OF_POOL = /^(Limits|Pause|Pools|Seasons)_/

export function Buy({ offer }: { offer: Quoted }) {
  const { say, locale } = useMoneyWords()
  const suite = useSuite()
  const { asset, premium, policyId, holder, state, bind, buyBy } = offer
  const price = formats.amount(locale, premium, asset)

  /** The pool may take exactly the price, and no more. */
  async function plan(account: Address) {
    const payer = { network: suite, account: { address: account } }
    const { approval } = await premiumOf(payer, offer).catch(error => {
      if (!(error instanceof NexusError) || error.code !== 'premium-not-held') throw error
      const balance = formats.amount(locale, BigInt(`${error.details['balance']}`), asset)
      throw new Impossible(say('buy.too-little', { balance, price }))
    })
    const abi: Abi = [...bind.abi, ...seasonPoolAbi] // with the errors of pools
    const tried = await unlessRefused(() => suite.client.readContract({ ...bind, abi, account }))
    if ('refusal' in tried && (!approval || OF_POOL.test(tried.refusal ?? '')))
      throw new Impossible(say(tried.refusal === 'Pools_Insolvent' ? 'buy.no-capital' : 'buy.not-now'))
    const buy = {
      ...bind,
      sentence: sentenceOf('buyOffer', { holder: { account: holder }, price: amountValue(premium, asset) }),
    }
    if (!approval) return [buy]
    const isRefused = async (call: Call) => !(await isAccepted(suite, account, call))
    return [...asDecoded(await approvalSteps(suite, account, approval, isRefused)), buy]
  }

  const seeCover = <a href={`#/cover/${policyId}`}>{say('buy.see')}</a>
  if (state === 'bought')
    return (
      <p className="next">
        {say('buy.bought')} {seeCover}
      </p>
    )
  if (state !== 'open')
    return (
      <p role="alert">
        {say(state === 'gone' ? 'offer.withdrawn' : 'offer.expired', { day: formats.day(locale, buyBy) })}
      </p>
    )
  return (
    <Sending
      name={`buy.${policyId}`}
      plan={plan}
      warning={account => (isAddressEqual(account, holder) ? null : say('buy.for-other', { holder }))}
      result={() => (
        <p>
          {say('buy.done', { price })} {seeCover}
        </p>
      )}
      without={<p>{say('buy.no-wallet')}</p>}
    />
  )
}
