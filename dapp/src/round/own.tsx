/** An account's part in funding rounds: its gifts, its applications, and the rounds that it runs. */

import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { withdrawGift } from '@nexus/funding/actions/gifts'
import { fundPool } from '@nexus/funding/actions/pool'
import { leaveRound, reportProgress } from '@nexus/funding/actions/projects'
import type { Applicant } from '@nexus/funding/chain/applicants'
import { type RoundPart, readOwnGifts, readRoundParts, roundPage } from '@nexus/funding/chain/parts'
import { takesProgress } from '@nexus/funding/chain/progress'
import { phases } from '@nexus/funding/chain/round'
import { getToken, readRoundTokens } from '@nexus/funding/chain/tokens'
import { printable } from '@nexus/kit/printable'
import { connect } from '@nexus/lib/connect'
import { findOwnBodies } from '@nexus/lib/duties/round-area'
import { type Address, isAddressEqual } from 'viem'
import { ActionButton } from '../actions/action-form.tsx'
import type { Suite } from '../chain/open.ts'
import { Paged } from '../lists/paged.tsx'
import { Badge } from '../ui/badge.tsx'
import { Card } from '../ui/layout.tsx'
import { useLive } from '../ui/live.tsx'
import { keepOnce } from '../ui/read.ts'
import { Row, Rows } from '../ui/row.tsx'
import { useOwnAccount } from '../wallet/account.ts'
import * as formats from '../words/formats.ts'
import { Status, Subject } from './application.tsx'
import { useNames } from './names.ts'
import { withNames } from './naming.ts'
import { useRoundWords } from './words.ts'

async function readParts(suite: Suite, account: Address): Promise<RoundPart[]> {
  const findBodies = async (reviewers: readonly Address[]) =>
    findOwnBodies(await connect(suite.base, suite.manifest), account, reviewers)
  return (await readRoundParts(suite, account, findBodies)).reverse()
}

export function OwnRounds({ account }: { account: Address }) {
  const { say } = useRoundWords()
  const { data, error, pending, again } = useLive(`rounds of ${account}`, suite => readParts(suite, account))
  if (!data) return error === undefined ? null : pending
  if (data.length === 0) return null
  return (
    <Card title={say('own.title')} className="own-rounds">
      <Paged
        name="own rounds"
        rows={data}
        searchLabel={say('rounds.search')}
        findBy={({ name, address }) => [name ?? '', address]}
      >
        {shown => (
          <ul className="rows">
            {shown.map(part => (
              <li key={part.address}>
                <h3>
                  <a href={roundPage(part.address)}>
                    <bdi>{part.name ? printable(part.name) : say('round.unnamed')}</bdi>
                  </a>{' '}
                  {part.isReviewer && <Badge>{say('run.reviewer')}</Badge>}{' '}
                  {part.isFunder && <Badge>{say('own.funder')}</Badge>}
                </h3>
                <OwnRound part={part} account={account} changed={again} />
              </li>
            ))}
          </ul>
        )}
      </Paged>
    </Card>
  )
}

async function readPart(suite: Suite, part: RoundPart, account: Address) {
  const { address } = part
  const [known, phase, gifts, canReport] = await Promise.all([
    keepOnce(`round tokens ${address}`, () => readRoundTokens(suite, address)),
    suite.client.readContract({ address, abi: quadraticRoundAbi, functionName: 'phase' }),
    readOwnGifts(suite, part, account),
    keepOnce('takes progress', () => takesProgress(suite)),
  ])
  return { known, phase: phases[phase] ?? 'application', gifts, canReport }
}

/** Each reads by itself, so one that fails hides no other. Refunds and payouts are among the account's duties. */
function OwnRound({ part, account, changed }: { part: RoundPart; account: Address; changed(): void }) {
  const { say, locale } = useRoundWords()
  const signedIn = useOwnAccount()
  const { address, applicants } = part
  const names = useNames(applicants)
  const { data, pending, again } = useLive(`part of ${account} in ${address} ${part.gifts.length}`, suite =>
    readPart(suite, part, account),
  )
  if (!data) return pending
  const { known, phase, gifts, canReport } = data
  const isOwn = signedIn !== null && isAddressEqual(signedIn, account)
  const isRunning = phase === 'application' || phase === 'contribution' || phase === 'review'
  const rowOf = (one: Applicant) => ({
    address: one.recipient,
    href: roundPage(address, one.applicant),
    title: <bdi>{names.nameOf(one)}</bdi>,
  })
  const ofProject = (applicant: Applicant) => ({
    given: { round: address, project: `${applicant.projectId}` },
    children: <Subject round={address} applicant={applicant} names={names} />,
    changed() {
      again()
      changed()
    },
  })
  return (
    <>
      <Rows>
        {gifts.map(({ projectId, token, assets }) => {
          const project = applicants.find(one => one.projectId === projectId)
          const amount = formats.amount(locale, assets, getToken(known, token))
          const canWithdraw = assets > 0n && phase === 'contribution' && project?.status === 'accepted'
          return (
            project && (
              <Row
                key={`${projectId} ${token}`}
                {...rowOf(project)}
                detail={<span key={amount}>{assets > 0n ? say('own.gift', { amount }) : say('own.returned')}</span>}
              >
                {isOwn && (
                  <ActionButton
                    {...ofProject(project)}
                    action={withNames(withdrawGift, names)}
                    isSameRequest={() => false}
                    isOffered={canWithdraw}
                  />
                )}
              </Row>
            )
          )
        })}
        {part.own.map(one => {
          const isIn = one.status === 'accepted' && phase !== 'cancelled'
          return (
            <Row key={one.applicant} {...rowOf(one)} detail={<Status applicant={one} phase={phase} />}>
              {isOwn && one.projectId !== null && isAddressEqual(one.recipient, account) && (
                <>
                  {canReport && (
                    <ActionButton
                      {...ofProject(one)}
                      action={withNames(reportProgress, names)}
                      isSameRequest={() => false}
                      isOffered={isIn}
                    />
                  )}
                  <ActionButton
                    {...ofProject(one)}
                    action={withNames(leaveRound, names)}
                    isOffered={isIn && isRunning}
                  />
                </>
              )}
            </Row>
          )
        })}
      </Rows>
      {isOwn && (part.isReviewer || part.isFunder) && (
        <div className="actions">
          <ActionButton action={fundPool} given={{ round: address }} isOffered={isRunning} changed={changed} />
        </div>
      )}
    </>
  )
}
