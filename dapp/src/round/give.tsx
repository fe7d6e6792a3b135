import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { giftsBefore } from '@nexus/funding/chain/changes'
import { findAttestation } from '@nexus/funding/chain/gate'
import { giftWord } from '@nexus/funding/chain/gift'
import { personAt } from '@nexus/funding/chain/person'
import { type Address, type Hex, isAddressEqual, zeroAddress, zeroHash } from 'viem'
import { sumOf, transfersIn } from '../chain/moved.ts'
import type { Suite } from '../chain/open.ts'
import { useSuite } from '../chain/suite.tsx'
import { usePaying } from '../wallet/paying.ts'
import type { Call } from '../wallet/send.ts'
import { Impossible, Sending } from '../wallet/sending.tsx'
import * as formats from '../words/formats.ts'
import { type RoundState, roundsOn } from './read.ts'
import { onRound } from './review.tsx'
import { useRoundWords } from './words.ts'

interface GiveProps {
  state: RoundState
  /** By its number in the round. */
  token: number
  /** New gifts beside those given before, by project. */
  gifts: ReadonlyMap<number, bigint>
  changed: () => void
  done: () => void
}

/** Gives to several projects in one transaction. */
export function Give({ state: { round, asset, tokens }, token, gifts, changed, done }: GiveProps) {
  const { say, locale } = useRoundWords()
  const pay = usePaying()
  const suite = useSuite()
  const { address, terms } = round
  const given = tokens[token] ?? asset
  const amount = (assets: bigint) => formats.amount(locale, assets, given)
  const sum = [...gifts.values()].reduce((all, assets) => all + assets, 0n)
  const until = formats.moment(locale, terms.contributeUntil)

  async function plan(account: Address): Promise<Call[]> {
    if (sum === 0n) throw new Impossible(say('give.nothing'))
    const person = await attestationFor(suite, round, account)
    if (person === null) throw new Impossible(say('give.no-person'))
    if ('other' in person) throw new Impossible(say('give.other-account', { account: person.other }))
    const wishes = [...gifts].map(([projectId, assets]) => ({ projectId, token, assets }))
    const known = await giftsBefore(suite, address, account, wishes)
    const paidByOther = known.find(({ before, payer }) => before > 0n && !isAddressEqual(payer, account))
    if (paidByOther) throw new Impossible(say('give.paid-by-other', { number: paidByOther.projectId }))
    // the round is told what is given from now on: what was given before stays
    const words = known.map(({ before, ...gift }) => giftWord({ ...gift, assets: before + gift.assets }))
    return pay(account, given, sum, onRound(round, 'contribute', [person.attestation, words]))
  }
  return (
    <>
      {sum > 0n && <p>{say('give.text', { amount: amount(sum), until })}</p>}
      <Sending
        name={`give.${address}`}
        plan={plan}
        changed={changed}
        done={done}
        result={logs =>
          say('give.done', { amount: amount(sumOf(transfersIn(logs, { token: given.address, to: [address] }))), until })
        }
      />
    </>
  )
}

/** The call that registers an account as a person, if it is not registered yet. Null: nobody has confirmed it. `other`: this person gives with another account. */
async function attestationFor(
  suite: Suite,
  round: RoundState['round'],
  account: Address,
): Promise<{ attestation: Hex } | { other: Address } | null> {
  const { isRegistered } = await personAt(suite, round, account)
  if (isRegistered) return { attestation: zeroHash }
  const found = await findAttestation(roundsOn(suite), round.terms.gate, account)
  if (!found) return null
  const other = await suite.client.readContract({
    ...{ address: round.address, abi: quadraticRoundAbi, functionName: 'accountOf', args: [found.identity] },
  } as const)
  return other === zeroAddress || isAddressEqual(other, account) ? found : { other }
}
