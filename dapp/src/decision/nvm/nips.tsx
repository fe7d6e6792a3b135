import { commentOnNip, ratifyNips, submitNip, withdrawNip } from '@nexus/governance/nips/actions'
import { listComments } from '@nexus/governance/nips/comments'
import { findNip, listNips, type Nip, type NipState } from '@nexus/governance/nips/read'
import { connect } from '@nexus/lib/connect'
import { ActionButton } from '../../actions/action-form.tsx'
import { Reason } from '../../actions/history.tsx'
import { Markdown } from '../../actions/markdown.tsx'
import type { Suite } from '../../chain/open.ts'
import { useSuite } from '../../chain/suite.tsx'
import { Badge, type Tone } from '../../ui/badge.tsx'
import { Card, Split } from '../../ui/layout.tsx'
import { Facts, Links } from '../../ui/lists.tsx'
import { useLive } from '../../ui/live.tsx'
import { useOwnAccount } from '../../wallet/account.ts'
import { AccountValue } from '../../wallet/facts.tsx'
import * as formats from '../../words/formats.ts'
import { useNvmWords } from './words.ts'

const TONES: Partial<Record<NipState, Tone>> = { review: 'accent', vote: 'warm', final: 'good', suspended: 'bad' }

const titleOf = ({ nipId, specName, version }: Nip) => `NIP ${nipId}: ${specName} ${version}`

function NipBadge({ state }: { state: NipState }) {
  return <Badge tone={TONES[state] ?? 'neutral'}>{useNvmWords().say(`status.${state}`)}</Badge>
}

export const NipsTab = ({ id }: { id: string }) => (/^\d{1,9}$/.test(id) ? <NipView id={BigInt(id)} /> : <NipList />)

function NipList() {
  const { say, locale } = useNvmWords()
  const { data, again, pending } = useLive('nips', async ({ base, manifest }) =>
    listNips(await connect(base, manifest)),
  )
  const links = data?.toReversed().map(nip => ({
    href: `#/decisions/nips/${nip.nipId}`,
    main: <bdi>{titleOf(nip)}</bdi>,
    side: <NipBadge state={nip.state} />,
    about:
      nip.state === 'review' && nip.reviewEndsAt && `${say('nip.review')}: ${formats.moment(locale, nip.reviewEndsAt)}`,
  }))
  return (
    <Card title={say('nips')}>
      <p>{say('nips.about')}</p>
      <div className="actions">
        <ActionButton action={submitNip} given={{ uri: '', reason: '' }} only="wallets" changed={again} />
      </div>
      {links ? <Links links={links} none={say('nips.none')} /> : pending}
    </Card>
  )
}

async function readNip({ base, manifest }: Suite, id: bigint) {
  const chain = await connect(base, manifest)
  const nip = await findNip(chain, id)
  return { nip, comments: await listComments(chain, nip.componentId) }
}

function NipView({ id }: { id: bigint }) {
  const { say, locale } = useNvmWords()
  const account = useOwnAccount()
  const hasNvm = useSuite().manifest.governance !== undefined
  const { data, again, pending } = useLive(`nip ${id}`, suite => readNip(suite, id))
  if (!data) return pending
  const { nip, comments } = data
  const { state, reviewEndsAt, ratification, text } = nip
  const about = { given: { nip: `${id}` }, changed: again }
  const canRatify = hasNvm && (state === 'vote' || state === 'final' || state === 'expired')
  const canWithdraw = account === nip.author && (state === 'no-text' || state === 'review' || state === 'vote')
  const review = (
    <Card title={say('nip.comments')}>
      {comments.length === 0 && <p>{say('nip.no-comments')}</p>}
      {comments.map(comment => (
        <div key={`${comment.author} ${comment.transaction}`} className="said">
          <AccountValue address={comment.author} />
          <Reason text={comment.text} hash={undefined} />
        </div>
      ))}
      <div className="actions">
        <ActionButton action={commentOnNip} only="wallets" {...about} />
      </div>
    </Card>
  )
  return (
    <Split aside={review}>
      <Card title={<bdi>{titleOf(nip)}</bdi>} side={<NipBadge state={state} />}>
        <Facts
          rows={[
            [say('author'), <AccountValue key="author" address={nip.author} />],
            reviewEndsAt !== null && [say('nip.review'), formats.moment(locale, reviewEndsAt)],
            ratification && [say('nip.ratified'), formats.day(locale, ratification.expiresAt)],
          ]}
        />
        <div className="actions">
          <ActionButton action={ratifyNips} given={{ nips: `${id}` }} only="wallets" isOffered={canRatify} />
          <ActionButton
            action={withdrawNip}
            isOffered={canWithdraw}
            {...about}
            given={{ ...about.given, reason: '' }}
          />
        </div>
        {text && (
          <div className="reason">
            <Markdown text={new TextDecoder().decode(text)} />
          </div>
        )}
      </Card>
    </Split>
  )
}
