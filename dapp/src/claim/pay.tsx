import { assetAt } from '@nexus/actions/asset'
import { claimCall, preparation } from '@nexus/cover/onchain/distribution/calls'
import { readClaimWindow } from '@nexus/cover/onchain/distribution/claim-window'
import { findDistribution, moneyOf } from '@nexus/cover/onchain/distribution/read'
import type { Claim } from '@nexus/cover/terms/distribution/list'
import { sumAssets } from '@nexus/kit/bigint'
import type { ReactNode } from 'react'
import type { Address, Log } from 'viem'
import { transfersIn } from '../chain/moved.ts'
import { useSuite } from '../chain/suite.tsx'
import { useRead } from '../ui/read.ts'
import { sentenceOf } from '../wallet/messages.ts'
import { isAccepted } from '../wallet/send.ts'
import { Impossible, Sending } from '../wallet/sending.tsx'
import * as formats from '../words/formats.ts'
import { useMoneyWords } from '../words/money/texts.ts'

/** The first place in a list names a claim, so that a transaction is found again. */
export const payName = (claims: readonly Claim[]): string =>
  `claim.${claims[0]?.terms.root.slice(2, 34)}.${claims[0]?.first}.${householdsIn(claims)}`

export const householdsIn = (claims: readonly Claim[]): number =>
  claims.reduce((sum, { entries }) => sum + entries.length, 0)

interface PayProps {
  claims: readonly Claim[]
  changed?: () => void
  without?: ReactNode
}

/** Any wallet sends households their share. The money goes to their accounts, whoever sends it. */
export function Pay({ claims, ...rest }: PayProps) {
  const { say, locale } = useMoneyWords()
  const suite = useSuite()
  const [first] = claims
  if (!first) throw new Error('no claims')
  const { terms } = first
  const { data: asset } = useRead(`asset ${terms.asset}`, () => assetAt(suite, terms.asset))

  /** The calls before a claim, unless somebody made them already, and the claims that pay somebody. */
  async function plan(account: Address) {
    const at = await findDistribution(suite, terms)
    const money = await moneyOf(suite, terms, at)
    if ((await readClaimWindow(suite, terms, at, money)).isOver) throw new Impossible(say('claim.over'))
    if (money.waiting === 0n && money.collected === 0n) throw new Impossible(say('claim.not-yet'))
    const before = preparation(suite, terms, at, money).map(call => ({
      ...call,
      sentence: sentenceOf(call.functionName === 'open' ? 'openDistribution' : 'collectDistribution'),
    }))
    const calls = claims.map(claim => ({ ...claimCall(at.distribution, claim), sentence: claimSentence(claim) }))
    if (before.length > 0) return [...before, ...calls]
    const pays = await Promise.all(calls.map(call => isAccepted(suite, account, call)))
    const paying = calls.filter((_, n) => pays[n])
    if (paying.length === 0) throw new Impossible(say('claim.all-paid'))
    return paying
  }

  /** Counts what arrived, not what was asked for. */
  function result(logs: readonly Log[]) {
    const to = claims.flatMap(({ entries }) => entries.map(({ account }) => account))
    const arrived = transfersIn(logs, { token: terms.asset, to })
    const amount = asset ? formats.about(locale, sumAssets(arrived), asset) : ''
    return say('claim.done', { amount, households: arrived.length })
  }

  return <Sending name={payName(claims)} plan={plan} result={result} {...rest} />
}

function claimSentence({ entries }: Claim) {
  const [only, another] = entries
  return only && !another
    ? sentenceOf('payHousehold', { account: { account: only.account } })
    : sentenceOf('payHouseholds', { count: entries.length })
}
