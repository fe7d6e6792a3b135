import { nexusValidationModuleAbi } from '@nexus/chain/abi/NexusValidationModule'
import { planDocument } from '@nexus/cover/onchain/documents'
import { canBeVetoed } from '@nexus/governance/decisions'
import { needsCaution } from '@nexus/governance/effects/caution'
import { readSeats } from '@nexus/governance/seats'
import { prepareProposeDecision } from '@nexus/lib/actions/propose-decision'
import { type Address, isAddressEqual, type Log, parseEventLogs } from 'viem'
import { useSuite } from '../../chain/suite.tsx'
import { useProposeWords } from '../../rail/propose/words.ts'
import { titleOf } from '../../rail/titles.ts'
import { useRailWords } from '../../rail/words.ts'
import { discardDraft } from '../../ui/draft.ts'
import { Stats } from '../../ui/stats.tsx'
import { printableLines } from '../../ui/untrusted.ts'
import { Impossible, Sending } from '../../wallet/sending.tsx'
import { exactDuration } from '../../words/exact-duration.ts'
import * as formats from '../../words/formats.ts'
import { AssessmentView } from '../assessment.tsx'
import { Changes, Exact } from '../changes.tsx'
import { preparedCalls } from '../prepared.ts'
import { termOver } from '../term-over.ts'
import type { DecisionDraft } from './draft.ts'

/** Shows a draft as the seats will see it, and sends exactly its calls. */
export function Review({ draft, edit }: { draft: DecisionDraft; edit: () => void }) {
  const { say, locale } = useProposeWords()
  const words = useRailWords()
  const suite = useSuite()
  const { calls, rule, proposal, isAssessmentMissing } = draft

  async function plan(account: Address) {
    const seat = (await readSeats(suite)).find(({ owner }) => isAddressEqual(owner, account))
    const refusal = seat ? termOver(words, seat) : words.say('vote.no-seat')
    if (refusal) throw new Impossible(refusal)
    const publishing = draft.document ? await planDocument(suite, 'the charter', draft.document) : []
    const preparing = prepareProposeDecision(suite.base, { manifest: suite.manifest, account, ...proposal })
    return [...publishing, ...(await preparedCalls(preparing, say('confirm.not-opened')))]
  }
  function result(logs: readonly Log[]) {
    const [opened] = parseEventLogs({ abi: nexusValidationModuleAbi, eventName: 'DecisionOpened', logs: [...logs] })
    return <p>{opened && <a href={`#/decision/${opened.args.id}`}>{say('confirm.done')}</a>}</p>
  }
  return (
    <div className={needsCaution(draft) || isAssessmentMissing ? 'cautious' : ''}>
      <h1>{titleOf(words, calls)}</h1>
      <Changes calls={calls} money={draft.money} effects={draft.effects} />
      {isAssessmentMissing && (
        <div role="alert" className="warning">
          {words.say('decision.assessment-missing')}
        </div>
      )}
      {proposal.assessment && <AssessmentView assessment={proposal.assessment} />}
      <h2>{words.say(`class.${draft.class}`)}</h2>
      <Stats
        items={[
          { label: say('confirm.yes'), value: formats.number(locale, `${rule.yes}`) },
          canBeVetoed(rule) && { label: say('confirm.vetoes'), value: formats.number(locale, `${rule.vetoes}`) },
          rule.delaySeconds > 0 && { label: say('confirm.delay'), value: exactDuration(locale, rule.delaySeconds) },
        ]}
      />
      <h2>{words.say('decision.why')}</h2>
      <blockquote dir="auto">{printableLines(proposal.rationale)}</blockquote>
      <Exact calls={calls} cited={[]} effects={draft.effects} />
      <p>{say('confirm.no-vote')}</p>
      <Sending
        name={`decide.${draft.hash}`}
        only="wallets"
        plan={plan}
        result={result}
        done={discardDraft}
        idle={
          <button type="button" onClick={edit}>
            {say('confirm.edit')}
          </button>
        }
      />
    </div>
  )
}
