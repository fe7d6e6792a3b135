import { isRecalled } from '@nexus/evidence/recall/code'
import { NIP_PREFIX } from '@nexus/governance/nips/read'
import {
  answerCase,
  caseStepNames,
  decideCase,
  enforceStanding,
  protectCovers,
  renewCertificate,
  resumeEvidence,
  stopEvidence,
} from '@nexus/governance/registry/actions'
import { describeCase } from '@nexus/governance/registry/case'
import {
  type ComponentStatus,
  findComponent,
  listComponents,
  viewComponent,
} from '@nexus/governance/registry/component'
import { feedIdsOf, findProtection } from '@nexus/governance/registry/exposure'
import { readComponentHistory } from '@nexus/governance/registry/history'
import { printable } from '@nexus/kit/printable'
import { connect } from '@nexus/lib/connect'
import { isHash } from 'viem'
import { ActionButton } from '../../actions/action-form.tsx'
import { History } from '../../actions/history.tsx'
import { useSay } from '../../actions/say.ts'
import type { Suite } from '../../chain/open.ts'
import { useSuite } from '../../chain/suite.tsx'
import { useRailWords } from '../../rail/words.ts'
import { Badge, type Tone } from '../../ui/badge.tsx'
import { Card, Split } from '../../ui/layout.tsx'
import { Facts, Links } from '../../ui/lists.tsx'
import { useLive } from '../../ui/live.tsx'
import { AccountValue } from '../../wallet/facts.tsx'
import * as formats from '../../words/formats.ts'
import { ExposureOf, useExposure } from './exposure.tsx'
import { useNvmWords } from './words.ts'

const TONES: Partial<Record<ComponentStatus, Tone>> = { certified: 'good', suspended: 'bad', delisted: 'bad' }

function StatusBadge({ status }: { status: ComponentStatus }) {
  const { say } = useNvmWords()
  return <Badge tone={TONES[status] ?? 'neutral'}>{say(`status.${status === 'none' ? 'proposed' : status}`)}</Badge>
}

export const ComponentsTab = ({ id }: { id: string }) => (isHash(id) ? <ComponentView id={id} /> : <ComponentList />)

function ComponentList() {
  const { say } = useNvmWords()
  const { data, pending } = useLive('components', listComponents)
  const links = data
    ?.filter(({ name }) => !name.startsWith(NIP_PREFIX))
    .toReversed()
    .map(({ componentId, name, version, status }) => ({
      href: `#/decisions/components/${componentId}`,
      main: <bdi>{`${printable(name)} ${version}`}</bdi>,
      side: <StatusBadge status={status} />,
      about: formats.short(componentId),
    }))
  return (
    <Card title={say('tab.components')}>
      <p>{say('components.about')}</p>
      {links ? <Links links={links} none={say('components.none')} /> : pending}
    </Card>
  )
}

async function readComponent({ base, manifest }: Suite, id: string) {
  const chain = await connect(base, manifest)
  const [view, { timestamp }] = await Promise.all([
    findComponent(chain, id).then(found => viewComponent(chain, found)),
    chain.client.getBlock(),
  ])
  const live = view.case && describeCase(view.case, Number(timestamp))
  return { view, live, now: Number(timestamp), history: await readComponentHistory(chain, view) }
}

function ComponentView({ id }: { id: string }) {
  const { say, locale } = useNvmWords()
  const words = useRailWords()
  const sayMessage = useSay()
  const hasNvm = useSuite().manifest.governance !== undefined
  const { data, again, pending } = useLive(`component ${id}`, suite => readComponent(suite, id))
  const { data: exposure } = useExposure(id)
  if (!data) return pending
  const { view, live, now, history } = data
  const { status, expiresAt } = view
  const about = { given: { component: view.componentId }, changed: again }
  const steps = hasNvm && live ? live.steps : []
  const stopped = exposure?.stoppedFeedIds.length ?? 0
  // Stopping the evidence is a second choice, after a recall.
  const mayStop = exposure?.canStop && isRecalled(status) && stopped < feedIdsOf(exposure).length
  const isExposed = exposure !== undefined && !live && findProtection(exposure.covers, view, now) !== null
  return (
    <Split aside={<History entries={history} />}>
      <Card title={<bdi>{`${printable(view.name)} ${view.version}`}</bdi>} side={<StatusBadge status={status} />}>
        <Facts
          rows={[
            [say('author'), <AccountValue key="author" address={view.publisher} />],
            expiresAt > 0 && [
              words.say('subject.conformanceLevel'),
              formats.number(locale, `${view.conformanceLevel}`),
            ],
            expiresAt > 0 && [words.say('subject.eql'), formats.number(locale, `${view.eql}`)],
            expiresAt > 0 && [words.say('subject.expiresAt'), formats.day(locale, expiresAt)],
            live?.answerBy ? [say('case.answer'), formats.moment(locale, live.answerBy)] : null,
            live && [say(live.isSuspended ? 'case.suspended' : 'case.lapses'), formats.moment(locale, live.decideBy)],
          ]}
        />
        <div className="actions">
          <ActionButton action={answerCase} isOffered={Boolean(live?.answerBy)} {...about} />
          {steps.map(step => (
            <ActionButton
              key={step}
              action={decideCase}
              button={say('case.propose', { step: sayMessage(caseStepNames[step]) })}
              given={{ ...about.given, step }}
              only="wallets"
            />
          ))}
          <ActionButton
            action={renewCertificate}
            only="wallets"
            isOffered={hasNvm && !live && (status === 'certified' || status === 'expired')}
            {...about}
          />
          <ActionButton action={protectCovers} only="wallets" isOffered={hasNvm && isExposed} {...about} />
          <ActionButton action={stopEvidence} only="wallets" isOffered={hasNvm && Boolean(mayStop)} {...about} />
          <ActionButton action={resumeEvidence} only="wallets" isOffered={hasNvm && stopped > 0} {...about} />
          <ActionButton action={enforceStanding} isOffered={view.feeds.some(({ inLine }) => !inLine)} {...about} />
        </div>
      </Card>
      {!view.name.startsWith(NIP_PREFIX) && (
        <Card title={say('exposure.title')}>
          <ExposureOf id={view.componentId} />
        </Card>
      )}
    </Split>
  )
}
