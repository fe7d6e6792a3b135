import type { BallotFile } from '@nexus/governance/ballot-file'
import type { ChoiceName } from '@nexus/governance/decision'
import { readEndOfSignedVote, voteAction } from '@nexus/governance/nvm/ballot-actions'
import type { SeatView } from '@nexus/governance/seats'
import { Refusal } from '@nexus/kit/refusal'
import { connect as connectChain } from '@nexus/lib/connect'
import { useRef, useState } from 'react'
import { useSay } from '../actions/say.ts'
import { useSuite } from '../chain/suite.tsx'
import { useRailWords } from '../rail/words.ts'
import { typedIn } from '../ui/form.tsx'
import { WalletButtons } from '../wallet/buttons.tsx'
import { failureText } from '../wallet/failure.ts'
import { connect } from '../wallet/send.ts'
import { Reviewing, useReview } from '../wallet/use-review.tsx'
import { useWallets, type Wallet } from '../wallet/wallets.ts'
import { BallotForm, BallotPreview, type Matter } from './ballot.tsx'
import type { Decision } from './read.ts'
import { useSeatName } from './seats.tsx'
import { type Answer, seatOf, signBallotWithPasskey, signWithWallet } from './signed-ballot.ts'

interface SignOnlyProps {
  decision: Decision & Matter
  choice: ChoiceName
  signed(ballot: BallotFile): void
}

/** Signs the vote in the form above it, and sends nothing: for a passkey, or a key without money for the fee. */
function SignOnly({ decision, choice, signed, reason }: SignOnlyProps & { reason: string }) {
  const seatName = useSeatName()
  const { say } = useRailWords()
  const sayMessage = useSay()
  const suite = useSuite()
  const wallets = useWallets().filter(({ isSafeApp }) => !isSafeApp)
  const review = useReview()
  const box = useRef<HTMLDivElement>(null)
  const [isSigning, setSigning] = useState(false)
  const [problem, setProblem] = useState('')
  const passkeys = decision.seats.filter(({ key }) => key.kind === 'verifier' && key.algorithm === 'P-256')

  async function answerFor(seat: SeatView, reason: string): Promise<Answer> {
    const { decisionId } = decision
    const chain = await connectChain(suite.base, suite.manifest)
    return { decisionId, choice, reason, end: await readEndOfSignedVote(chain, decisionId, seat) }
  }
  /** @param sign returns the ballot, or why there is none */
  async function start(sign: (reason: string) => Promise<BallotFile | string>): Promise<void> {
    const typed = typedIn(box.current?.closest('.sending')?.querySelector('form') ?? null)
    if (!typed || isSigning) return
    setProblem('')
    setSigning(true)
    try {
      const ballot = await sign(typed('reason'))
      if (typeof ballot === 'string') setProblem(ballot)
      else signed(ballot)
    } catch (error) {
      setProblem(error instanceof Refusal ? sayMessage(error.reason) : failureText(say, error))
    }
    setSigning(false)
  }
  const withPasskey = (seat: SeatView) =>
    start(async reason => {
      const answer = await answerFor(seat, reason)
      const ballot = await review.before({ kind: 'passkey' }, () => signBallotWithPasskey(suite, seat, answer))
      return ballot ?? say('vote.another-passkey')
    })
  const withWallet = (wallet: Wallet) =>
    start(async reason => {
      const account = await connect(wallet)
      const seat = account && seatOf(decision.seats, account)
      const ballot = seat && (await signWithWallet(suite, review.guard(wallet), [seat], await answerFor(seat, reason)))
      return ballot ?? say('vote.no-seat')
    })

  return (
    <div ref={box}>
      {passkeys.length > 0 && (
        <div className="actions">
          {passkeys.map(seat => (
            <button key={seat.seatId} type="button" onClick={() => withPasskey(seat)}>
              {say('vote.passkey', { seat: seatName(seat.seatId, seat.owner) })}
            </button>
          ))}
        </div>
      )}
      {wallets.length > 0 && (
        <details>
          <summary>{say('vote.sign-only')}</summary>
          <div className="actions">
            <WalletButtons wallets={wallets} label={wallet => say('vote.sign-with', { wallet })} chosen={withWallet} />
          </div>
        </details>
      )}
      <Reviewing
        review={review}
        title={say(`vote.${choice}-title`)}
        preview={<BallotPreview matter={decision} reason={reason} />}
      />
      {isSigning && !review.question && <p role="status">{say('vote.signing')}</p>}
      {problem && <p role="alert">{problem}</p>}
    </div>
  )
}

interface VoteProps extends SignOnlyProps {
  /** The decision has a warning. */
  isCautious: boolean
  /** The reader's seat has given this answer, and it counts. */
  isCast: boolean
  /** The decision has changed. */
  voted(): void
}

export const Vote = ({ isCautious, isCast, voted, ...ballot }: VoteProps) => (
  <BallotForm
    action={voteAction}
    only="wallets"
    given={{ decision: ballot.decision.decisionId, choice: ballot.choice }}
    matter={ballot.decision}
    choice={ballot.choice}
    isCautious={isCautious}
    isSameRequest={() => isCast}
    changed={voted}
    others={reason => <SignOnly {...ballot} reason={reason} />}
  />
)
