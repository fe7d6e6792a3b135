import { NexusError } from '@nexus/kit/errors'
import type { Address } from 'viem'
import { sumOf, transfersIn } from '../chain/moved.ts'
import { useSuite } from '../chain/suite.tsx'
import { usePaying } from '../wallet/paying.ts'
import type { Call } from '../wallet/send.ts'
import { Impossible, Sending } from '../wallet/sending.tsx'
import * as formats from '../words/formats.ts'
import type { RoundState } from './read.ts'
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
    const { prepareContribute } = await import('@nexus/lib/actions/contribute') // needs the ABIs of all contracts
    const { calls } = await prepareContribute(suite.base, {
      manifest: suite.manifest,
      account,
      round: address,
      donations: [...gifts].map(([projectId, assets]) => ({ projectId, token, assets })),
      mode: 'add',
      simulate: false, // the wallet's steps do, with messages in the reader's language
    }).catch(translate)
    const contribute = calls.at(-1)
    if (!contribute) throw new Error('no call was prepared')
    return pay(account, given, sum, contribute)
  }
  function translate(error: unknown): never {
    if (!(error instanceof NexusError)) throw error
    const { code, details } = error
    if (code === 'no-attestation') throw new Impossible(say('give.no-person'))
    if (code === 'other-account') throw new Impossible(say('give.other-account', { account: `${details['other']}` }))
    if (code === 'paid-by-other')
      throw new Impossible(say('give.paid-by-other', { number: Number(details['projectId']) }))
    throw error
  }
  return (
    <>
      {sum > 0n && <p key={amount(sum)}>{say('give.text', { amount: amount(sum), until })}</p>}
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
