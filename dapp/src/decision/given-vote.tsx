import { type BallotFile, readBallot } from '@nexus/governance/ballot-file'
import { useState } from 'react'
import { useSuite } from '../chain/suite.tsx'
import { useRailWords } from '../rail/words.ts'
import { fromLink } from '../ui/link.ts'
import { useRead } from '../ui/read.ts'
import { printableLines } from '../ui/untrusted.ts'
import { WalletButtons } from '../wallet/buttons.tsx'
import { failureText } from '../wallet/failure.ts'
import { useWallets, type Wallet } from '../wallet/wallets.ts'
import { carry } from './ballot.ts'
import type { Decision } from './read.ts'
import { termOver } from './term-over.ts'

interface GivenVoteProps {
  decision: Decision
  /** As the link has it. */
  coded: string
  voted: () => void
}

/** A vote that was signed in another browser, such as one with a passkey and no wallet. */
export function GivenVote({ decision, coded, voted }: GivenVoteProps) {
  const words = useRailWords()
  const { say } = words
  const suite = useSuite()
  const wallets = useWallets()
  const [isSending, setSending] = useState(false)
  const [problem, setProblem] = useState('')
  const { data: ballot, error } = useRead(`vote ${coded}`, async () => readBallot(JSON.parse(fromLink(coded)), 'link'))
  if (!ballot && !error) return null
  const isFor = ballot?.decisionId === decision.decisionId && ballot.chainId === suite.chain.chainId
  if (!ballot?.signature || !isFor) return <p role="alert">{say('vote.not-given')}</p>
  if (decision.ballots.some(({ seatId, counts }) => seatId === ballot.seatId && counts))
    return <p role="status">{say('vote.counted')}</p>

  async function send(wallet: Wallet, signed: BallotFile): Promise<void> {
    setSending(true)
    setProblem('')
    try {
      if (await carry(suite, wallet, signed)) voted()
      else {
        const seat = decision.seats.find(({ seatId }) => seatId === signed.seatId)
        setProblem(termOver(words, seat) ?? say('vote.not-counted'))
      }
    } catch (failure) {
      setProblem(failureText(say, failure))
    }
    setSending(false)
  }
  return (
    <section>
      <p>{say('vote.given', { seat: ballot.seatId, choice: say(`choice.${ballot.choice}`) })}</p>
      {ballot.rationale && <blockquote dir="auto">{printableLines(ballot.rationale)}</blockquote>}
      <div className="actions">
        <WalletButtons
          wallets={wallets}
          label={wallet => say('vote.send-with', { wallet })}
          chosen={wallet => send(wallet, ballot)}
          isMain
          disabled={isSending}
        />
      </div>
      {isSending && <p role="status">{say('vote.sending')}</p>}
      {problem && <p role="alert">{problem}</p>}
    </section>
  )
}
