/** The decision of the NVM that founds a rail. Somebody without a seat can prepare it, and send a seat its link. */

import { feeSchema, MAX_PERIOD_DAYS } from '@nexus/governance/rail/rail-file'
import { MIN_SUPER_QUORUM_PERCENT } from '@nexus/governance/rail/terms'
import { DAY, HOUR } from '@nexus/kit/time'
import { useState } from 'react'
import { Markdown } from '../actions/markdown.tsx'
import type { Suite } from '../chain/open.ts'
import { useSuite } from '../chain/suite.tsx'
import { type DecisionDraft, draftDecision } from '../decision/builder/draft.ts'
import { DraftForm } from '../decision/builder/draft-form.tsx'
import { Review } from '../decision/builder/review.tsx'
import { useTokenAmount } from '../decision/builder/token-amount.tsx'
import { linkQuery } from '../lists/use-listing.ts'
import { useRoute } from '../route.ts'
import { AddressField, addressIn } from '../ui/address.tsx'
import { Copy } from '../ui/copy.tsx'
import { Field, type Typed } from '../ui/form.tsx'
import { fromLink, inLink } from '../ui/link.ts'
import { Pending } from '../ui/pending.tsx'
import { useRead } from '../ui/read.ts'
import { readDecimal } from '../words/read-decimal.ts'
import { useMemberWords } from './members/words.ts'
import { useMemberList } from './propose/member-forms.tsx'
import { useProposeWords } from './propose/words.ts'

const MAX_NAME_BYTES = 31

/** The smallest document of ERC-4824, for a rail without a web site. */
const describeInline = (name: string) =>
  `data:application/json,${encodeURIComponent(JSON.stringify({ '@context': 'http://www.daostar.org/schemas', type: 'DAO', name }))}`

const FORM = '#/decision/new/openRail'

/** What a link holds. Drafting checks its terms. */
interface Prepared {
  terms: object
  reason: string
}

const draftOf = (suite: Suite, { terms, reason }: Prepared) =>
  draftDecision(suite, { kind: 'openRail', terms }, `${reason}`, undefined)

/** The seat reviews the same calls and words as if it had typed them. */
function PreparedReview({ code, close }: { code: string; close(): void }) {
  const { say } = useMemberWords()
  const suite = useSuite()
  const { data, error, again } = useRead(`founding ${code}`, async () => {
    const prepared: Prepared = JSON.parse(fromLink(code))
    return { draft: await draftOf(suite, prepared), charter: `${(prepared.terms as { charter?: unknown }).charter}` }
  })
  const title = useProposeWords().say('form.charter')
  if (!data) return <Pending error={error} retry={again} />
  return (
    <div className="decision builder">
      <p className="warning">{say('found.prepared')}</p>
      <details open>
        <summary>{title}</summary>
        <Markdown text={data.charter} />
      </details>
      <Review draft={data.draft} edit={close} />
    </div>
  )
}

function OwnReview({ draft, prepared, edit }: { draft: DecisionDraft; prepared: Prepared; edit(): void }) {
  const { say } = useMemberWords()
  const link = new URL(`${FORM}?prepared=${inLink(JSON.stringify(prepared))}`, window.location.href).href
  return (
    <>
      <Review draft={draft} edit={edit} />
      <h2>{say('found.no-seat')}</h2>
      <p>{say('found.send')}</p>
      <Copy text={link} label={say('found.copy')} />
    </>
  )
}

export function OpenRailForm() {
  useRoute() // the link can change while this page is shown
  const code = linkQuery().get('prepared')
  return code ? <PreparedReview code={code} close={() => window.location.assign(FORM)} /> : <TermsForm />
}

function TermsForm() {
  const suite = useSuite()
  const { say, locale } = useProposeWords()
  const words = useMemberWords()
  const budget = useTokenAmount(say('form.budget'))
  const founders = useMemberList(say('form.founders'), true)
  const [name, setName] = useState('')
  const [fee, setFee] = useState('')
  const feePercent = fee === '' ? 0 : Number(readDecimal(locale, fee) ?? Number.NaN)
  async function read(typed: Typed) {
    const quorumPercent = Number(typed('quorum'))
    const guardian = addressIn(typed('guardian'))
    const terms = {
      name: name.trim(),
      metadataURI: typed('site') || describeInline(name.trim()),
      charter: typed('charter'),
      public: typed('public')
        .split('\n')
        .map(line => line.trim())
        .filter(Boolean),
      founders: founders.members,
      budget: { amount: budget.written, periodDays: Number(typed('days')) || undefined },
      premiumFeePercent: feePercent,
      timelockDelaySeconds: Number(typed('delay')) * DAY,
      voting: {
        delaySeconds: Number(typed('notice')) * HOUR,
        periodSeconds: Number(typed('voting')) * DAY,
        lateQuorumSeconds: HOUR,
        quorumPercent,
        superQuorumPercent: Math.max(quorumPercent, Number(typed('early'))),
        proposalThreshold: '1',
        ...(guardian && { guardian }),
      },
    }
    const prepared = { terms, reason: typed('reason') }
    return { prepared, draft: await draftOf(suite, prepared) }
  }
  const isTooLong = new TextEncoder().encode(name.trim()).length > MAX_NAME_BYTES
  const whole = { type: 'number', min: 1, required: true } as const
  return (
    <DraftForm
      title={say('nvm.openRail')}
      about={`${say('nvm.openRail.about')} ${words.say('found.about')}`}
      listHref="#/decision/new"
      hrefOf={id => `#/decision/${id}`}
      instead={budget.pending}
      read={read}
      review={(drafted, edit) => <OwnReview {...drafted} edit={edit} />}
    >
      <Field label={say('form.name')} required changed={setName} problem={isTooLong ? say('form.long-name') : ''} />
      {founders.field}
      <Field label={say('form.charter')} hint={say('form.public')} name="charter" rows={4} required />
      {budget.fields}
      <Field label={say('form.days')} hint={say('form.once')} name="days" type="number" min={1} max={MAX_PERIOD_DAYS} />
      <Field {...whole} label={say('form.voting')} name="voting" max={60} defaultValue={7} />
      <Field
        {...whole}
        label={say('form.quorum')}
        hint={words.say('found.quorum')}
        name="quorum"
        max={100}
        defaultValue={40}
      >
        %
      </Field>
      <details>
        <summary>{words.say('found.more')}</summary>
        <Field {...whole} label={words.say('found.notice')} name="notice" max={720} defaultValue={1} />
        <Field
          {...whole}
          label={words.say('found.early')}
          name="early"
          min={MIN_SUPER_QUORUM_PERCENT}
          max={100}
          defaultValue={80}
        >
          %
        </Field>
        <Field {...whole} label={words.say('found.delay')} name="delay" max={30} defaultValue={1} />
        <AddressField label={words.say('form.guardian')} hint={words.say('form.no-guardian')} name="guardian" />
        <Field
          label={say('form.fee')}
          hint={say('about.setFee')}
          isCode
          inputMode="decimal"
          problem={feeSchema.safeParse(feePercent).success ? '' : say('form.bad-fee')}
          changed={setFee}
        >
          %
        </Field>
        <Field label={say('form.site')} hint={words.say('found.site')} name="site" isCode />
        <Field label={words.say('found.public')} hint={words.say('found.public.about')} name="public" rows={2} />
      </details>
    </DraftForm>
  )
}
