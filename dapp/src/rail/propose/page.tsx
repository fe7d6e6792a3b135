import { leavesOut, type System } from '@nexus/chain/systems'
import { findRail, type RailView, readRail } from '@nexus/governance/rail/read'
import { printable } from '@nexus/kit/printable'
import type { ComponentType, ReactNode } from 'react'
import { useSuite } from '../../chain/suite.tsx'
import { ActionList } from '../../decision/builder/action-list.tsx'
import { AbsentSystem } from '../../home/absent.tsx'
import { Page } from '../../ui/layout.tsx'
import { useLive } from '../../ui/live.tsx'
import { useRailWords } from '../words.ts'
import { chooseAbout, type FormProps } from './action-form.tsx'
import { CallsForm } from './calls-form.tsx'
import { JoinFacilityForm, NextFacilityForm } from './facility-forms.tsx'
import { EnvoyForm, VoteInRailForm } from './federation-forms.tsx'
import { AdmitForm, GuardianForm, RemoveForm } from './member-forms.tsx'
import { BudgetForm, FeeForm, SpendForm } from './money-forms.tsx'
import { PacksForm } from './packs-form.tsx'
import { EndorseForm, EndSubsidyForm, FundPlanForm, SubsidyForm, WithdrawalForm } from './pool-forms.tsx'
import { FundRoundForm, OpenRoundForm, ReleaseForm, ReviewForm } from './round-forms.tsx'
import { SpendAndCallForm, SpendTableForm } from './treasury-forms.tsx'
import { useProposeWords } from './words.ts'

type Kind = FormProps['kind']
type Group = 'money' | 'members' | 'covers' | 'rounds' | 'federation' | 'rules'

/** Each action has a form, or this does not compile. They are listed in this order. */
const actions: Record<Kind, { group: Group; Form: ComponentType<FormProps> }> = {
  spend: { group: 'money', Form: SpendForm },
  spendTable: { group: 'money', Form: SpendTableForm },
  spendAndCall: { group: 'money', Form: SpendAndCallForm },
  setBudget: { group: 'money', Form: BudgetForm },
  setFee: { group: 'money', Form: FeeForm },
  admit: { group: 'members', Form: AdmitForm },
  remove: { group: 'members', Form: RemoveForm },
  setGuardian: { group: 'rules', Form: GuardianForm },
  calls: { group: 'rules', Form: CallsForm },
  enable: { group: 'covers', Form: PacksForm },
  endorse: { group: 'covers', Form: EndorseForm },
  subsidise: { group: 'covers', Form: SubsidyForm },
  fundPlan: { group: 'covers', Form: FundPlanForm },
  joinFacility: { group: 'covers', Form: JoinFacilityForm },
  nameNextFacility: { group: 'covers', Form: NextFacilityForm },
  disable: { group: 'covers', Form: PacksForm },
  withdrawEndorsement: { group: 'covers', Form: WithdrawalForm },
  endSubsidy: { group: 'covers', Form: EndSubsidyForm },
  openRound: { group: 'rounds', Form: OpenRoundForm },
  fundRound: { group: 'rounds', Form: FundRoundForm },
  review: { group: 'rounds', Form: ReviewForm },
  release: { group: 'rounds', Form: ReleaseForm },
  nameEnvoy: { group: 'federation', Form: EnvoyForm },
  voteInRail: { group: 'federation', Form: VoteInRailForm },
}

function findSystem(kind: Kind): System | undefined {
  const { group } = actions[kind]
  if (group === 'covers' || group === 'rounds') return group
  return kind === 'setFee' ? 'covers' : undefined
}

const isKind = (text: string): text is Kind => Object.hasOwn(actions, text)

/** The ready-made proposals of a rail, or the form of one. */
export function NewProposalPage({ rail: id, action }: { rail: string; action: string }) {
  const { say } = useRailWords()
  const { manifest } = useSuite()
  const { data: rail, pending } = useLive(`rail to propose ${id}`, async suite =>
    readRail(suite, await findRail(suite, id)),
  )
  if (!rail) return pending
  const home = <a href={`#/rail/${rail.id}`}>{say('rail.link', { rail: printable(rail.name) })}</a>
  if (!isKind(action)) return <Actions rail={rail} home={home} />
  const system = findSystem(action)
  if (system && leavesOut(manifest, system)) return <AbsentSystem system={system} />
  const { Form } = actions[action]
  return (
    <article>
      <p className="eyebrow">{home}</p>
      <Form key={action} rail={rail} kind={action} />
    </article>
  )
}

function Actions({ rail, home }: { rail: RailView; home: ReactNode }) {
  const { say } = useProposeWords()
  const titles = useRailWords()
  const { manifest } = useSuite()
  const links = Object.keys(actions)
    .filter(isKind)
    .filter(kind => !leavesOut(manifest, findSystem(kind)))
    .map(kind => ({
      group: say(`group.${actions[kind].group}`),
      href: `#/proposal/${rail.id}/new/${kind}`,
      main: titles.say(`action.${kind}`),
      about: say(chooseAbout(manifest, kind)),
    }))
  return (
    <Page eyebrow={home} title={titles.say('rail.propose')} lead={say('builder.lead')}>
      {rail.isEarlierRelease && <p role="note">{say('refused.earlier-rail')}</p>}
      <ActionList actions={links} />
    </Page>
  )
}
