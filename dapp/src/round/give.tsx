import { giveToProjects } from '@nexus/funding/actions/gifts'
import type { Address } from 'viem'
import { usePlanner } from '../actions/calls.ts'
import { sumOf, transfersIn } from '../chain/moved.ts'
import { Impossible, Sending } from '../wallet/sending.tsx'
import type { WordedCall } from '../wallet/worded-call.ts'
import * as formats from '../words/formats.ts'
import type { RoundState } from './read.ts'
import { useRoundWords } from './words.ts'

interface GiveProps {
  state: RoundState
  /** By its number in the round. */
  token: number
  /** New gifts beside those given before, by project. */
  gifts: ReadonlyMap<number, bigint>
  /** The project whose page this is. */
  only?: number
  changed: () => void
  done: () => void
}

/** Gives to several projects in one transaction. */
export function Give({ state: { round, asset, tokens }, token, gifts, only, changed, done }: GiveProps) {
  const { say, locale } = useRoundWords()
  const planAction = usePlanner()
  const { address, terms } = round
  const given = tokens[token] ?? asset
  const amount = (assets: bigint) => formats.amount(locale, assets, given)
  const sum = [...gifts.values()].reduce((all, assets) => all + assets, 0n)
  const until = formats.moment(locale, terms.contributeUntil)

  async function plan(account: Address): Promise<WordedCall[]> {
    if (sum === 0n) throw new Impossible(say('give.nothing'))
    const texts = [...gifts].map(([projectId, assets]) => `${projectId}=${assets}`)
    return (await planAction(account, giveToProjects, { round: address, token: `${token}`, gifts: texts.join(' ') }))
      .calls
  }
  return (
    <>
      {sum > 0n && <p key={amount(sum)}>{say('give.text', { amount: amount(sum), until })}</p>}
      <Sending
        name={only === undefined ? `give.${address}` : `give.${address}.${only}`}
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
