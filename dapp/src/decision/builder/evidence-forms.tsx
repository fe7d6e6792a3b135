import { listCommitteeHolds } from '@nexus/governance/disputes/committee-holds'
import { listDisputes } from '@nexus/governance/disputes/list'
import { say as disputeSay } from '@nexus/governance/disputes/messages'
import { listPacksToRule } from '@nexus/governance/disputes/report'
import { findings } from '@nexus/governance/disputes/ruling-calls'
import { listWaitingFindings } from '@nexus/governance/grievance/hearing'
import { caseSteps, type DecisionAction } from '@nexus/governance/nvm/actions'
import { listComponents } from '@nexus/governance/registry/component'
import { HOUR } from '@nexus/kit/time'
import type { ReactNode } from 'react'
import type { Hex } from 'viem'
import { useSay } from '../../actions/say.ts'
import type { Suite } from '../../chain/open.ts'
import { readEvidence } from '../../evidence/read.ts'
import { useProposeWords } from '../../rail/propose/words.ts'
import { useRailWords } from '../../rail/words.ts'
import { Choices, Field, type Typed } from '../../ui/form.tsx'
import { Empty } from '../../ui/layout.tsx'
import { useLive } from '../../ui/live.tsx'
import { Impossible } from '../../wallet/impossible.ts'
import * as formats from '../../words/formats.ts'
import { componentName, evidenceName } from '../subjects.tsx'
import { DecisionForm } from './decision-form.tsx'
import { chosenOf, dayStart } from './fields.ts'

/** A choice of one ID by its name, or what to show while there is none. */
function idChoice(label: string, entries: [Hex, string][] | undefined, pending: ReactNode, none: string) {
  const names = new Map(entries)
  return {
    instead: entries ? names.size === 0 && <Empty>{none}</Empty> : pending,
    field: (
      <Choices
        label={label}
        name="id"
        options={[...names.keys()]}
        value={(names.size === 1 && entries?.[0]?.[0]) || null}
        textOf={id => names.get(id) ?? id}
      />
    ),
    read: (typed: Typed) => chosenOf(names.keys(), typed('id')),
  }
}

/** Evidence that cannot be read is still offered, by its ID. */
const withEvidence = (suite: Suite, packs: readonly { aepId: Hex }[]) =>
  Promise.all(packs.map(async ({ aepId }) => ({ aepId, evidence: await readEvidence(suite, aepId).catch(() => null) })))

const packLists = {
  dispute: async (suite: Suite) => (await listDisputes(suite)).filter(({ isOpen }) => isOpen),
  ruling: listPacksToRule,
  finding: listWaitingFindings,
}

/** A choice among the packs with an open dispute, those whose signers can be slashed too, or those with a finding that waits. */
function usePackChoice(kind: keyof typeof packLists) {
  const { say } = useProposeWords()
  const words = useRailWords()
  const { data, pending } = useLive(`open ${kind}s`, async suite => withEvidence(suite, await packLists[kind](suite)))
  const entries = data?.map(({ aepId, evidence }): [Hex, string] => [aepId, evidenceName(words, aepId, evidence)])
  return idChoice(
    words.say('subject.aepId'),
    entries,
    pending,
    say(kind === 'finding' ? 'none.finding' : 'none.dispute'),
  )
}

function useComponentChoice() {
  const { say } = useProposeWords()
  const words = useRailWords()
  const { data, pending } = useLive('components', listComponents)
  const entries = data?.toReversed().map((one): [Hex, string] => [one.componentId, componentName(one)])
  return idChoice(words.say('subject.componentId'), entries, pending, say('none.component'))
}

export function PauseForm() {
  const { say, locale } = useRailWords()
  return (
    <DecisionForm kind="pause" action={typed => ({ kind: 'pause', seconds: Number(typed('hours')) * HOUR })}>
      <Choices
        label={say('stop.hours')}
        name="hours"
        options={[6, 24, 72]}
        value={24}
        textOf={hours => formats.hours(locale, hours)}
      />
    </DecisionForm>
  )
}

export function ExtendDisputeForm() {
  const { instead, field, read } = usePackChoice('dispute')
  return (
    <DecisionForm
      kind="extendDispute"
      instead={instead}
      action={typed => ({ kind: 'extendDispute', aepId: read(typed) })}
    >
      {field}
    </DecisionForm>
  )
}

export function RulingForm() {
  const words = useProposeWords()
  const say = useSay()
  const { instead, field, read } = usePackChoice('ruling')
  function action(typed: Typed): DecisionAction {
    const finding = chosenOf(findings, typed('ruling'))
    const [isVoid, isFault] = [
      finding === 'void' || finding === 'voidAndSlash',
      finding === 'voidAndSlash' || finding === 'slash',
    ]
    return { kind: 'rule', aepId: read(typed), isVoid, isFault }
  }
  return (
    <DecisionForm kind="rule" instead={instead} action={action}>
      {field}
      <Choices
        label={say(disputeSay('finding'))}
        name="ruling"
        options={findings}
        textOf={one => words.say(`ruling.${one}`)}
      />
      <p>{words.say('ruling.delay')}</p>
    </DecisionForm>
  )
}

export function LiftHoldForm() {
  const words = useProposeWords()
  const say = useSay()
  const { data, pending } = useLive('committee holds', async suite =>
    listCommitteeHolds(suite, Number((await suite.client.getBlock()).timestamp)),
  )
  const holds = new Map(data?.map(hold => [`${hold.configVersion} ${hold.operator}`, hold]))
  function textOf(key: string): string {
    const hold = holds.get(key)
    return hold
      ? say(disputeSay('liftHoldCall', { operator: { account: hold.operator }, committee: hold.configVersion }))
      : key
  }
  function action(typed: Typed): DecisionAction {
    const hold = holds.get(typed('hold'))
    if (!hold) throw new Impossible(say(disputeSay('noHold')))
    return {
      kind: 'liftHold',
      configVersion: hold.configVersion,
      operator: hold.operator,
      isFault: typed('isFault') !== '',
    }
  }
  return (
    <DecisionForm
      kind="liftHold"
      instead={data ? holds.size === 0 && <Empty>{words.say('none.hold')}</Empty> : pending}
      action={action}
    >
      <Choices label={say(disputeSay('operator'))} name="hold" options={[...holds.keys()]} textOf={textOf} />
      <p>
        <label>
          <input type="checkbox" name="isFault" value="true" /> {say(disputeSay('groundless'))}
        </label>
      </p>
    </DecisionForm>
  )
}

export function OverruleForm() {
  const { say } = useProposeWords()
  const { instead, field, read } = usePackChoice('finding')
  return (
    <DecisionForm
      kind="overrule"
      instead={instead}
      action={typed => ({ kind: 'overrule', aepId: read(typed), isAll: typed('scope') === 'all' })}
    >
      {field}
      <Choices
        label={say('overrule.scope')}
        name="scope"
        options={['one', 'all'] as const}
        value="one"
        textOf={one => say(`overrule.${one}`)}
      />
    </DecisionForm>
  )
}

export function CertifyForm() {
  const { say } = useRailWords()
  const { instead, field, read } = useComponentChoice()
  return (
    <DecisionForm
      kind="certify"
      instead={instead}
      hasAssessment
      action={typed => ({
        kind: 'certify',
        componentId: read(typed),
        conformanceLevel: Number(typed('level')),
        eql: Number(typed('eql')),
        expiresAt: dayStart(typed('until')),
      })}
    >
      {field}
      <Field label={say('subject.conformanceLevel')} name="level" type="number" min={1} max={4} required />
      <Field label={say('subject.eql')} name="eql" type="number" min={1} max={4} required />
      <Field label={say('subject.expiresAt')} name="until" type="date" required />
    </DecisionForm>
  )
}

export function SuperviseForm() {
  const { say } = useProposeWords()
  const words = useRailWords()
  const { instead, field, read } = useComponentChoice()
  return (
    <DecisionForm
      kind="supervise"
      instead={instead}
      action={typed => ({ kind: 'supervise', componentId: read(typed), step: chosenOf(caseSteps, typed('step')) })}
    >
      {field}
      <Choices label={say('form.step')} name="step" options={caseSteps} textOf={step => words.say(`action.${step}`)} />
    </DecisionForm>
  )
}
