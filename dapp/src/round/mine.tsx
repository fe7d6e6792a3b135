import { refundGift, registerAsPerson, withdrawGift } from '@nexus/funding/actions/gifts'
import { type MoneyEntry, sumMoney } from '@nexus/funding/chain/money'
import { getRemovalState } from '@nexus/funding/chain/removed'
import type { ProjectOnChain, RemovedDonor } from '@nexus/funding/chain/round'
import { getToken } from '@nexus/funding/chain/tokens'
import { useRef } from 'react'
import { type Address, isAddressEqual } from 'viem'
import { ActionButton } from '../actions/action-form.tsx'
import { Card } from '../ui/layout.tsx'
import { Row, Rows } from '../ui/row.tsx'
import { Who } from '../ui/who.tsx'
import { useOwnAccount } from '../wallet/account.ts'
import { ChooseAccount } from '../wallet/choose-account.tsx'
import * as formats from '../words/formats.ts'
import type { Names } from './names.ts'
import { withNames } from './naming.ts'
import { useTitle } from './project.tsx'
import type { RoundState } from './read.ts'
import { useRoundWords } from './words.ts'

interface MineProps {
  state: RoundState
  names: Names
  money: readonly MoneyEntry[]
  /** The round takes donations now, and gives them back. */
  isOpen: boolean
  changed(): void
}

/** The reader's gifts, what became of them, and how to get them back. It shows nothing for an account that has given nothing. */
export function Mine(props: MineProps) {
  const { say } = useRoundWords()
  const account = useOwnAccount()
  const { given, projects } = props.state.round
  /** What was just taken back stays, with its result. So does a refusal, if the round closes in between. */
  const shown = useRef(new Set<string>()).current
  if (!account && !props.isOpen && given.length === 0 && !props.money.some(({ donor }) => donor)) return null
  if (!account)
    return (
      <Card title={say('mine.title')}>
        <ChooseAccount />
      </Card>
    )
  const own = given.filter(({ contributor }) => isAddressEqual(contributor, account))
  const refunds = props.money.filter(({ donor }) => donor && isAddressEqual(donor, account))
  for (const { projectId } of [...own, ...refunds]) shown.add(`${account} ${projectId}`)
  const mine = projects.filter(({ projectId }) => shown.has(`${account} ${projectId}`))
  if (mine.length === 0) return null
  return (
    <Card className="own-gifts" title={say('mine.title')} side={<Who address={account} />}>
      <Removal {...props} account={account} />
      <Rows>
        {mine.map(project => (
          <Gift
            {...props}
            key={project.projectId}
            {...{ project, account }}
            money={refunds.filter(({ projectId }) => projectId === project.projectId)}
            byToken={own.find(({ projectId }) => projectId === project.projectId)?.byToken ?? new Map()}
          />
        ))}
      </Rows>
    </Card>
  )
}

/** Tells a removed donor how long she can come back. */
function Removal({ state: { round }, account, changed }: MineProps & { account: Address }) {
  const { say, locale } = useRoundWords()
  const { timestamp: now, terms } = round
  const donor = round.removed.find(one => isAddressEqual(one.account, account))
  const canReturn = donor !== undefined && now < terms.reviewUntil && getRemovalState(round, donor) !== 'late'
  function describe(removed: RemovedDonor): string {
    const state = getRemovalState(round, removed)
    if (!canReturn) return say(state === 'late' ? 'mine.removed-late' : 'mine.left-out')
    const until = removed.refundableFrom ?? now
    if (until <= now) return say('mine.removed-now')
    return say('mine.removed', { time: formats.moment(locale, until), left: formats.duration(locale, until - now) })
  }
  const text = donor && describe(donor)
  return (
    <>
      {text && (
        <p key={text} role="note" className="warning">
          {text}
        </p>
      )}
      <ActionButton
        action={registerAsPerson}
        given={{ round: round.address, attestation: '' }}
        isSameRequest={() => false}
        isOffered={canReturn}
        changed={changed}
      />
    </>
  )
}

interface GiftProps extends MineProps {
  account: Address
  project: ProjectOnChain
  /** What she gives now, in base units by token. */
  byToken: ReadonlyMap<number, bigint>
}

function Gift({ state, names, account, project, byToken, money, isOpen, changed }: GiftProps) {
  const { say, locale } = useRoundWords()
  const title = useTitle(project)
  const amountOf = (token: number, assets: bigint) => formats.amount(locale, assets, getToken(state, token))
  const parts = [
    ...[...byToken].map(([token, assets]) => amountOf(token, assets)),
    ...sumMoney(money).flatMap(({ kind, token, assets }) =>
      kind === 'due-to-donors'
        ? []
        : say(kind === 'owed' ? 'mine.owed' : 'mine.returned', { amount: amountOf(token, assets) }),
    ),
  ]
  const detail = parts.join(' · ') || amountOf(0, 0n)
  const given = { round: state.round.address, project: `${project.projectId}` }
  const form = {
    isSameRequest: () => false,
    changed,
    children: (
      <p>
        <strong>{title}</strong>
      </p>
    ),
  }
  return (
    <Row address={project.recipient} title={<bdi>{title}</bdi>} detail={<span key={detail}>{detail}</span>}>
      <ActionButton
        {...form}
        action={withNames(withdrawGift, names)}
        given={given}
        isOffered={isOpen && byToken.size > 0 && project.status === 'accepted'}
      />
      {[...new Set(money.map(({ token }) => token))].map(token => (
        <ActionButton
          {...form}
          key={token}
          action={withNames(refundGift, names)}
          given={{ ...given, contributor: account, token: `${token}` }}
          isOffered={money.some(one => one.token === token && one.kind === 'due-to-donors')}
        />
      ))}
    </Row>
  )
}
