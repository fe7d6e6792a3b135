import type { RailAction } from '@nexus/governance/rail/actions/action'
import { findRail, type RailView, readRail } from '@nexus/governance/rail/read'
import { printable } from '@nexus/kit/printable'
import type { ComponentType } from 'react'
import { Links } from '../../ui/lists.tsx'
import { useLive } from '../../ui/live.tsx'
import { useRailWords } from '../words.ts'
import type { FormProps } from './action-form.tsx'
import { BudgetForm, FeeForm, SpendForm } from './money-forms.tsx'
import { PacksForm } from './packs-form.tsx'
import { EndorseForm, EndSubsidyForm, FundPlanForm, SubsidyForm, WithdrawalForm } from './pool-forms.tsx'
import { FundRoundForm, OpenRoundForm, ReleaseForm, ReviewForm } from './round-forms.tsx'
import { useProposeWords } from './words.ts'

type Kind = RailAction['kind']

/** Each action has a form, or this does not compile. They are listed in this order. */
const actions: Record<Kind, { group: 'money' | 'covers' | 'rounds'; Form: ComponentType<FormProps> }> = {
  spend: { group: 'money', Form: SpendForm },
  setBudget: { group: 'money', Form: BudgetForm },
  setFee: { group: 'money', Form: FeeForm },
  enable: { group: 'covers', Form: PacksForm },
  endorse: { group: 'covers', Form: EndorseForm },
  subsidise: { group: 'covers', Form: SubsidyForm },
  fundPlan: { group: 'covers', Form: FundPlanForm },
  disable: { group: 'covers', Form: PacksForm },
  withdrawEndorsement: { group: 'covers', Form: WithdrawalForm },
  endSubsidy: { group: 'covers', Form: EndSubsidyForm },
  openRound: { group: 'rounds', Form: OpenRoundForm },
  fundRound: { group: 'rounds', Form: FundRoundForm },
  review: { group: 'rounds', Form: ReviewForm },
  release: { group: 'rounds', Form: ReleaseForm },
}

const isKind = (text: string): text is Kind => Object.hasOwn(actions, text)

/** The ready-made proposals of a rail, or the form of one. */
export function NewProposalPage({ rail: id, action }: { rail: string; action: string }) {
  const { say } = useRailWords()
  const { data: rail, pending } = useLive(`rail to propose ${id}`, async suite =>
    readRail(suite, await findRail(suite, id)),
  )
  if (!rail) return pending
  const kind = isKind(action) ? action : null
  const Form = kind && actions[kind].Form
  return (
    <article className="decision">
      <p className="links">
        <a href={`#/rail/${rail.id}`}>{say('rail.link', { rail: printable(rail.name) })}</a>
        {kind && <a href={`#/proposal/${rail.id}/new`}>{say('rail.propose')}</a>}
      </p>
      {kind && Form ? <Form rail={rail} kind={kind} /> : <Actions rail={rail} />}
    </article>
  )
}

function Actions({ rail }: { rail: RailView }) {
  const { say } = useProposeWords()
  const titles = useRailWords()
  const linksOf = (group: string) =>
    Object.keys(actions)
      .filter(isKind)
      .filter(kind => actions[kind].group === group)
      .map(kind => ({
        href: `#/proposal/${rail.id}/new/${kind}`,
        main: titles.say(`action.${kind}`),
        about: say(`about.${kind}`),
      }))
  return (
    <>
      <h1>{titles.say('rail.propose')}</h1>
      {rail.isEarlierRelease && <p role="note">{say('refused.earlier-rail')}</p>}
      {(['money', 'covers', 'rounds'] as const).map(group => (
        <section key={group}>
          <h2>{say(`group.${group}`)}</h2>
          <Links links={linksOf(group)} />
        </section>
      ))}
    </>
  )
}
