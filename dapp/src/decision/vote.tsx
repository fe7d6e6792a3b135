import type { BallotFile } from '@nexus/governance/ballot-file'
import type { ChoiceName } from '@nexus/governance/decision'
import type { SeatView } from '@nexus/governance/seats'
import { useEffect, useRef, useState } from 'react'
import { useSuite } from '../chain/suite.tsx'
import type { RailMessages } from '../rail/words.ts'
import { useRailWords } from '../rail/words.ts'
import { Dialog } from '../ui/dialog.tsx'
import { discardDraft, useDraft } from '../ui/draft.ts'
import { Field, Form, typedIn } from '../ui/form.tsx'
import { Share } from '../ui/share.tsx'
import { WalletButtons } from '../wallet/buttons.tsx'
import { failureText } from '../wallet/failure.ts'
import { connect } from '../wallet/send.ts'
import { useWallets, type Wallet } from '../wallet/wallets.ts'
import {
  type Answer,
  ballotFile,
  ballotLink,
  carry,
  castAsOwner,
  heldBy,
  signBallotWithPasskey,
  signWithWallet,
} from './ballot.ts'
import { Warnings } from './changes.tsx'
import { EffectWarnings } from './effects.tsx'
import type { Decision } from './read.ts'
import { termOver } from './term-over.ts'

type Step =
  | { kind: 'write' }
  | { kind: 'busy'; says: keyof RailMessages; ballot?: BallotFile }
  | { kind: 'signed'; ballot: BallotFile }
  | { kind: 'done' }

interface VoteProps {
  decision: Decision
  choice: ChoiceName
  /** The decision has a warning. */
  isCautious: boolean
  /** The decision has changed. */
  voted: () => void
}

/** Signs a vote with whatever key the seat has, then has a wallet carry it. A vote is signed once and sent once. */
export function Vote({ decision, choice, isCautious, voted }: VoteProps) {
  const words = useRailWords()
  const { say } = words
  const suite = useSuite()
  const wallets = useWallets()
  const form = useRef<HTMLFormElement>(null)
  const [step, setStep] = useState<Step>({ kind: 'write' })
  const [problem, setProblem] = useState<string>()
  const fields = useRef<HTMLDivElement>(null)
  useDraft(fields, choice)
  useEffect(() => {
    if (step.kind === 'done') discardDraft(choice)
  }, [step.kind, choice])
  const passkeys = decision.seats.filter(({ key }) => key.kind === 'verifier' && key.algorithm === 'P-256')

  /**
   * Says what is being waited for, and goes back where somebody says no or something fails.
   * @param work returns the next step, or why there is none
   */
  async function during(says: keyof RailMessages, before: Step, work: () => Promise<Step | string>) {
    setProblem(undefined)
    setStep({ kind: 'busy', says, ...('ballot' in before && before.ballot ? { ballot: before.ballot } : {}) })
    try {
      const next = await work()
      if (typeof next === 'string') setProblem(next)
      setStep(typeof next === 'string' ? before : next)
    } catch (error) {
      setProblem(failureText(say, error))
      setStep(before)
    }
  }

  function start(work: (said: Answer) => Promise<Step | string>): void {
    const typed = typedIn(form.current)
    if (typed)
      during('vote.signing', { kind: 'write' }, () =>
        work({ decisionId: decision.decisionId, choice, reason: typed('reason') }),
      )
  }
  const withPasskey = (seat: SeatView) =>
    start(async said => {
      const over = termOver(words, seat)
      if (over) return over
      const ballot = await signBallotWithPasskey(suite, seat, said)
      return ballot ? { kind: 'signed', ballot } : say('vote.another-passkey')
    })
  const withWallet = (wallet: Wallet) =>
    start(async said => {
      const over = termOver(words, heldBy(decision.seats, await connect(wallet)))
      if (over) return over
      // a signed vote never replaces one that counts, so that nobody can bring an old one back: the owner's own does
      const first = decision.seats.filter(
        ({ seatId }) => !decision.ballots.some(one => one.seatId === seatId && one.counts),
      )
      const ballot = await signWithWallet(suite, wallet, first, said)
      if (ballot) return { kind: 'signed', ballot }
      const counts = await castAsOwner(suite, wallet, decision.seats, said)
      if (!counts) return say(counts === null ? 'vote.no-seat' : 'vote.not-counted')
      voted()
      return { kind: 'done' }
    })
  const sendWith = (wallet: Wallet, ballot: BallotFile) =>
    during('vote.sending', { kind: 'signed', ballot }, async () => {
      if (!(await carry(suite, wallet, ballot))) return say('vote.not-counted')
      voted()
      return { kind: 'done' }
    })

  return (
    <Dialog
      button={say(`vote.${choice}`)}
      title={say(`vote.${choice}-title`)}
      isMain={isCautious && choice === 'veto'}
      closed={() => setStep(now => (now.kind === 'done' ? { kind: 'write' } : now))}
    >
      <div ref={fields} className={isCautious && choice === 'yes' ? 'cautious' : ''}>
        {choice === 'yes' && <Warnings effects={decision.effects} />}
        {choice === 'yes' && <EffectWarnings effects={decision.effects} />}
        {step.kind === 'write' && (
          <Form form={form}>
            <Field label={say('vote.reason')} name="reason" required rows={3} />
            <div className="actions">
              <WalletButtons
                wallets={wallets}
                label={wallet => say('vote.sign-with', { wallet })}
                chosen={withWallet}
              />
              {passkeys.map(seat => (
                <button key={seat.seatId} type="button" onClick={() => withPasskey(seat)}>
                  {say('vote.passkey', { seat: seat.seatId })}
                </button>
              ))}
            </div>
            {wallets.length + passkeys.length === 0 && <p>{say('vote.no-wallet')}</p>}
          </Form>
        )}
        {step.kind === 'signed' && (
          <>
            <p>{say('vote.signed')}</p>
            <div className="actions">
              <WalletButtons
                wallets={wallets}
                label={wallet => say('vote.send-with', { wallet })}
                chosen={wallet => sendWith(wallet, step.ballot)}
              />
              <Share url={ballotLink(step.ballot)} />
              <a
                download={`ballot-seat-${step.ballot.seatId}.json`}
                href={`data:application/json,${encodeURIComponent(ballotFile(step.ballot))}`}
              >
                {say('vote.save')}
              </a>
            </div>
          </>
        )}
        <p role="status">{step.kind === 'busy' ? say(step.says) : step.kind === 'done' && say('vote.counted')}</p>
        {problem && <p role="alert">{problem}</p>}
      </div>
    </Dialog>
  )
}
