/** The match of a COCM round after its review: the teller's post, a button that checks it, and the next step. */
import type { RoundActionContext } from '@nexus/funding/actions/define'
import { adoptResult, lapseRound } from '@nexus/funding/actions/payouts'
import { postMatch, voidPost } from '@nexus/funding/actions/posts'
import { comparePost, computeFinalMatch, requireCocm } from '@nexus/funding/cocm/check'
import { useState } from 'react'
import { ActionButton } from '../../actions/action-form.tsx'
import { Card } from '../../ui/layout.tsx'
import { useLive } from '../../ui/live.tsx'
import { Pending } from '../../ui/pending.tsx'
import { useRead } from '../../ui/read.ts'
import { Table } from '../../ui/table.tsx'
import { useOwnAccount } from '../../wallet/account.ts'
import * as formats from '../../words/formats.ts'
import { Decide } from '../decide.tsx'
import type { Names } from '../names.ts'
import type { RoundView } from '../read-page.ts'
import { findWayAs } from '../roles.ts'
import { useRoundWords } from '../words.ts'
import { computeOnce } from './compute.ts'

interface PostProps {
  view: RoundView
  names: Names
  changed(): void
}

const adoptInWorker: typeof adoptResult = {
  ...adoptResult,
  plan(context, input) {
    const withWorker: RoundActionContext = { ...context, computeCocm: computeOnce }
    return adoptResult.plan(withWorker, input)
  },
}

export function Post(props: PostProps) {
  const { say, locale } = useRoundWords()
  const { round } = props.view.state
  const { post, guard, teller } = requireCocm(round)
  const account = useOwnAccount()
  const guards = useLive(`round guard ${guard} ${account}`, async suite => account && findWayAs(suite, account, guard))
  const [isAsked, setAsked] = useState(false)
  // The teller posts what her browser computes, so it starts at once.
  const isComputed = isAsked || (account === teller && round.status === 'open' && post.status !== 'failed')
  const isOpen = round.status === 'open'
  const step = { given: { round: round.address }, changed: props.changed }
  return (
    <Card title={say('post.title')}>
      {post.voidedRoot && <p>{say('post.voided')}</p>}
      <p>{say(`post.${post.status}`, { time: formats.moment(locale, post.standing?.finalAt ?? post.deadline) })}</p>
      {guards.error !== undefined && guards.pending}
      {isComputed && <Recomputed {...props} />}
      <div className="actions">
        {!isComputed && post.status !== 'failed' && (
          <button type="button" onClick={() => setAsked(true)}>
            {say('post.check')}
          </button>
        )}
        <Decide
          {...step}
          way={guards.data ?? null}
          action={voidPost}
          given={{ round: round.address, root: post.standing?.root ?? '' }}
          isOffered={post.status === 'pending'}
        />
        <ActionButton {...step} action={adoptInWorker} isOffered={isOpen && post.status === 'final'} />
        <ActionButton {...step} action={lapseRound} isOffered={isOpen && post.status === 'failed'} />
      </div>
    </Card>
  )
}

/** Gifts and donors are frozen, so the match is computed once, whatever is posted later. */
function Recomputed({ view: { state, applicants }, names, changed }: PostProps) {
  const { say, locale } = useRoundWords()
  const { round, asset } = state
  const { post, teller } = requireCocm(round)
  const account = useOwnAccount()
  const { data: matched, error, again } = useRead(`cocm ${round.address}`, () => computeFinalMatch(round, computeOnce))
  if (!matched) return <Pending error={error} retry={again} />
  const differences = post.standing ? comparePost(matched, post.standing.amounts) : []
  const verdict = differences.length === 0 ? 'holds' : 'differs'
  const canPost = account === teller && post.status !== 'final' && round.timestamp < post.deadline
  function nameOf(projectId: number): string {
    const applicant = applicants.find(one => one.projectId === projectId)
    return applicant ? names.nameOf(applicant) : say('project.unnamed', { number: projectId })
  }
  const money = (title: string, field: 'computed' | 'onChain') => ({
    title,
    cell: (row: (typeof differences)[number]) => formats.amount(locale, row[field], asset),
    isNumeric: true,
  })
  return (
    <section className="checks" aria-live="polite">
      {post.standing && (
        <div className={verdict}>
          <p className="verdict">
            <span aria-hidden="true">{verdict === 'holds' ? '✓' : '✗'}</span> {say(`check.${verdict}`)}
          </p>
        </div>
      )}
      <p>{say(post.standing ? `post.${verdict}` : 'post.computed')}</p>
      {differences.length > 0 && (
        <Table
          label={say('post.title')}
          isStacked
          rows={differences}
          rowKey={({ projectId }) => projectId}
          columns={[
            { title: say('projects.title'), cell: ({ projectId }) => <bdi>{nameOf(projectId)}</bdi> },
            money(say('again.title'), 'computed'),
            money(say('post.posted'), 'onChain'),
          ]}
        />
      )}
      <ActionButton
        action={postMatch}
        given={{ round: round.address, amounts: matched.join() }}
        changed={changed}
        isSameRequest={() => false}
        isOffered={canPost && (!post.standing || differences.length > 0)}
        isMain
      />
    </section>
  )
}
