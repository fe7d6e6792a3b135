/** What an arbiter does on a panel, in a complaint and in a hearing: seal a vote or leave, and then open the vote. */
import type { FieldTexts } from '@nexus/actions/fields'
import { commitVote, recuseFromHearing, revealVote } from '@nexus/governance/grievance/actions/hearing'
import { commitRuling, recuseFromCase, revealRuling } from '@nexus/governance/grievance/actions/panel'
import type { SeatView } from '@nexus/governance/grievance/case'
import type { HearingView } from '@nexus/governance/grievance/hearing'
import { unpackRuling } from '@nexus/governance/grievance/ruling'
import { type ReactNode, useState } from 'react'
import { type Address, concat, type Hex, isAddressEqual } from 'viem'
import { ActionButton } from '../actions/action-form.tsx'
import { usePlanner } from '../actions/calls.ts'
import { useSay } from '../actions/say.ts'
import { useSuite } from '../chain/suite.tsx'
import type { Typed } from '../ui/form.tsx'
import { useLive } from '../ui/live.tsx'
import { OpenFile } from '../ui/open-file.tsx'
import { Action } from '../wallet/action.tsx'
import { Impossible } from '../wallet/impossible.ts'
import { dataOf, type Wallet } from '../wallet/send.ts'
import * as formats from '../words/formats.ts'
import { committedRuling, type RulingFile } from './kept-ruling.ts'
import { findVote, keepVoteFile, sealVote, toVoteFile, voteName } from './sealed-vote.ts'
import type { Seat } from './vote-backup.ts'
import { useComplaintWords } from './words.ts'

interface SeatStepsProps {
  seat: Seat
  /** Only of a hearing. */
  aepId?: Hex
  /** A vote whose reasons are not published yet is still `committed`. */
  state: SeatView['state']
  phase: HearingView['phase']
  /** What silence costs, as text. */
  penalty: string
  /** She cannot read all that the sides wrote. */
  lacksWords?: boolean
  rulingOf(typed: Typed): number
  changed(): void
  /** The fields of the vote. One is named `reasons`. */
  children: ReactNode
}

/** The fields of both actions. */
function textsOf({ caseId, ruling, reasons, reasonsHash, salt }: RulingFile, aepId: Hex | undefined): FieldTexts {
  if (aepId) return { aepId, vote: voteName(ruling), reasons, salt }
  const { upheld, quarters, remedies } = unpackRuling(ruling)
  const outcome = upheld ? 'upheld' : 'dismissed'
  return { caseId, ruling: `${ruling}`, outcome, quarters: `${quarters}`, remedies: remedies.join(), reasonsHash, salt }
}

export function SeatSteps({
  seat,
  aepId,
  state,
  phase,
  penalty,
  lacksWords = false,
  rulingOf,
  changed,
  children,
}: SeatStepsProps) {
  const words = useComplaintWords()
  const say = useSay()
  const suite = useSuite()
  const plan = usePlanner()
  const [hasFile, setHasFile] = useState(false)
  const [commit, reveal, recuse] = aepId
    ? [commitVote, revealVote, recuseFromHearing]
    : [commitRuling, revealRuling, recuseFromCase]
  const name = `complaint.${seat.caseId}.${seat.instance}.${seat.arbiter}`
  const canVote = state === 'seated' && phase?.kind === 'commit'
  const canOpen = state === 'committed' && phase?.kind === 'reveal'

  function requireOwn(account: Address): void {
    if (!isAddressEqual(account, seat.arbiter)) throw new Impossible(words.say('arbiter.other'))
  }
  async function planCommit(account: Address, typed: Typed, wallet: Wallet) {
    requireOwn(account)
    const choice = { ruling: rulingOf(typed), reasons: typed('reasons'), arePublic: aepId !== undefined }
    const { vote, backup } = await sealVote(suite, wallet, seat, choice)
    const { calls } = await plan(account, commit, textsOf(vote, aepId))
    return calls.map(call => ({ ...call, data: concat([dataOf(call), backup]) }))
  }
  async function planReveal(account: Address, _: Typed, wallet: Wallet) {
    requireOwn(account)
    const vote = await findVote(suite, wallet, seat)
    if (!vote) throw new Impossible(words.say('seat.no-vote'))
    return (await plan(account, reveal, textsOf(vote, aepId))).calls
  }
  function standing(): string {
    if (state === 'revealed' || state === 'recused') return say(state === 'revealed' ? reveal.done : recuse.done)
    if (!phase || (state === 'seated' && !canVote)) return words.say('seat.missed', { penalty })
    const [from, until] = [formats.moment(words.locale, phase.commitBy), formats.moment(words.locale, phase.revealBy)]
    if (canVote) return words.say('seat.vote', { time: from, penalty })
    return canOpen ? words.say('seat.open', { time: until, penalty }) : words.say('seat.wait', { from, until, penalty })
  }
  const text = standing()
  return (
    <section>
      <h2>{words.say('seat.title')}</h2>
      <p key={text}>{text}</p>
      {canVote && lacksWords && <p className="notice tone-warm">{words.say('seat.lacks')}</p>}
      <div className="actions">
        <Action
          button={lacksWords ? words.say('seat.decide-anyway') : say(commit.title)}
          isMain={!lacksWords}
          isOffered={canVote}
          text={say(commit.about)}
          name={`${name}.commit`}
          plan={planCommit}
          result={say(commit.done)}
          changed={changed}
        >
          {lacksWords && <p className="notice tone-warm">{words.say('seat.lacks')}</p>}
          {children}
          <p>{words.say('seat.keep')}</p>
        </Action>
        <ActionButton
          action={recuse}
          given={{ caseId: `${seat.caseId}`, aepId, place: name }}
          isOffered={canVote}
          changed={changed}
        />
        <Action
          button={say(reveal.title)}
          isMain
          isOffered={canOpen}
          text={`${say(reveal.about)} ${aepId ? words.say('seat.public') : ''}`}
          name={`${name}.reveal`}
          plan={planReveal}
          result={say(reveal.done)}
          changed={changed}
          idle={
            <details>
              <summary>{words.say('seat.elsewhere')}</summary>
              <p>{words.say('seat.elsewhere-text')}</p>
              <OpenFile
                label={words.say('seat.file')}
                opened={file => {
                  keepVoteFile(suite, seat, file)
                  setHasFile(true)
                }}
                explain={() => words.say('seat.bad-file')}
              />
              {hasFile && <p>{words.say('seat.file-read')}</p>}
            </details>
          }
        />
        {state === 'committed' && <SaveVote seat={seat} aepId={aepId} />}
      </div>
    </section>
  )
}

function SaveVote({ seat, aepId }: { seat: Seat; aepId: Hex | undefined }) {
  const { say } = useComplaintWords()
  const key = `vote ${seat.caseId} ${seat.instance} ${seat.arbiter}`
  const { data: vote } = useLive(key, async suite => (await committedRuling(suite, seat)) ?? null)
  if (!vote) return null
  return (
    <a
      className="button"
      download={`vote-${aepId?.slice(0, 10) ?? seat.caseId}.json`}
      href={`data:application/json,${encodeURIComponent(toVoteFile(vote, aepId))}`}
    >
      {say('arbiter.copy')}
    </a>
  )
}
