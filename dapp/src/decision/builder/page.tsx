import { leavesOut, type System } from '@nexus/chain/systems'
import type { DecisionAction } from '@nexus/governance/nvm/actions'
import type { ReactNode } from 'react'
import { useSuite } from '../../chain/suite.tsx'
import { AbsentSystem } from '../../home/absent.tsx'
import { OpenRailForm } from '../../rail/found-form.tsx'
import { useProposeWords } from '../../rail/propose/words.ts'
import { useRailWords } from '../../rail/words.ts'
import { Page } from '../../ui/layout.tsx'
import { PayForm, PayTableForm } from '../treasury/safe-forms.tsx'
import { ActionList } from './action-list.tsx'
import { CommitteeForm } from './committee-form.tsx'
import {
  CertifyForm,
  ExtendDisputeForm,
  LiftHoldForm,
  OverruleForm,
  PauseForm,
  RulingForm,
  SuperviseForm,
} from './evidence-forms.tsx'
import { GrantForm, LimitForm, ListPoolForm, StreamForm } from './money-forms.tsx'
import { CallsForm, SeatForm } from './network-forms.tsx'

type Kind = DecisionAction['kind']

/** Each action has a form, or this does not compile. They are listed in this order. */
const actions: Record<Kind, { group: 'money' | 'evidence' | 'network'; system?: System; form: ReactNode }> = {
  pay: { group: 'money', form: <PayForm /> },
  payTable: { group: 'money', form: <PayTableForm /> },
  grant: { group: 'money', form: <GrantForm /> },
  stream: { group: 'money', form: <StreamForm /> },
  setLimit: { group: 'money', form: <LimitForm /> },
  listPool: { group: 'money', system: 'covers', form: <ListPoolForm /> },
  rule: { group: 'evidence', system: 'oracle', form: <RulingForm /> },
  liftHold: { group: 'evidence', system: 'oracle', form: <LiftHoldForm /> },
  extendDispute: { group: 'evidence', system: 'oracle', form: <ExtendDisputeForm /> },
  overrule: { group: 'evidence', system: 'oracle', form: <OverruleForm /> },
  committee: { group: 'evidence', system: 'oracle', form: <CommitteeForm /> },
  certify: { group: 'evidence', system: 'oracle', form: <CertifyForm /> },
  supervise: { group: 'evidence', system: 'oracle', form: <SuperviseForm /> },
  pause: { group: 'evidence', system: 'oracle', form: <PauseForm /> },
  openRail: { group: 'network', system: 'rails', form: <OpenRailForm /> },
  renewSeat: { group: 'network', form: <SeatForm kind="renewSeat" /> },
  replaceSeat: { group: 'network', form: <SeatForm kind="replaceSeat" /> },
  calls: { group: 'network', form: <CallsForm /> },
}

const isKind = (text: string): text is Kind => Object.hasOwn(actions, text)

/** The ready-made decisions of the NVM, or the form of one. */
export function NewDecisionPage({ action }: { action: string }) {
  const { say } = useProposeWords()
  const words = useRailWords()
  const { manifest } = useSuite()
  const hasNvm = manifest.governance !== undefined
  const system = isKind(action) && actions[action].system
  if (system && leavesOut(manifest, system)) return <AbsentSystem system={system} />
  if (hasNvm && isKind(action)) return <article key={action}>{actions[action].form}</article>
  const links = Object.keys(actions)
    .filter(isKind)
    .filter(kind => !leavesOut(manifest, actions[kind].system))
    .map(kind => ({
      group: say(`group.${actions[kind].group}`),
      href: `#/decision/new/${kind}`,
      main: say(`nvm.${kind}`),
      about: say(`nvm.${kind}.about`),
    }))
  return (
    <Page
      eyebrow={<a href="#/decisions">{words.say('board.title')}</a>}
      title={words.say('board.propose')}
      lead={hasNvm ? say('builder.lead') : words.say('board.no-nvm')}
    >
      {hasNvm && <ActionList actions={links} />}
    </Page>
  )
}
