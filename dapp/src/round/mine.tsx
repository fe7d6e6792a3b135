import { withdrawGift } from '@nexus/funding/actions/gifts'
import type { ProjectOnChain } from '@nexus/funding/chain/round'
import { useRef } from 'react'
import { type Address, isAddressEqual } from 'viem'
import { ActionButton } from '../actions/action-form.tsx'
import { ChooseAccount } from '../wallet/choose-account.tsx'
import * as formats from '../words/formats.ts'
import { useTitle } from './project.tsx'
import type { RoundState } from './read.ts'
import { useRoundWords } from './words.ts'

interface MineProps {
  state: RoundState
  account: Address | null
  /** It has just given, which `state` may not show yet. */
  hasGiven?: boolean
  changed: () => void
}

/** The gifts of an account, and how to take them back. */
export function Mine({ state, account, hasGiven = false, changed }: MineProps) {
  const { say } = useRoundWords()
  /** What was just taken back stays, with its result. */
  const shown = useRef(new Set<string>()).current
  if (!account) return <ChooseAccount />
  const own = state.round.given.filter(({ contributor }) => isAddressEqual(contributor, account))
  for (const { projectId } of own) shown.add(`${account} ${projectId}`)
  const mine = state.round.projects.filter(({ projectId }) => shown.has(`${account} ${projectId}`))
  return (
    <>
      <p>
        <code>{account}</code>
      </p>
      {mine.length === 0 && !hasGiven && <p>{say('mine.none')}</p>}
      <ul className="list">
        {mine.map(project => (
          <Gift
            key={project.projectId}
            state={state}
            project={project}
            units={own.find(({ projectId }) => projectId === project.projectId)?.units ?? 0n}
            changed={changed}
          />
        ))}
      </ul>
    </>
  )
}

interface GiftProps extends Pick<MineProps, 'state' | 'changed'> {
  project: ProjectOnChain
  units: bigint
}

function Gift({ state: { round, asset }, project, units, changed }: GiftProps) {
  const { locale } = useRoundWords()
  const title = useTitle(project)
  return (
    <li className="gift">
      <span>
        {title}: <strong>{formats.amount(locale, units, asset)}</strong>
      </span>
      <ActionButton
        action={withdrawGift}
        isSameRequest={() => false}
        given={{ round: round.address, project: `${project.projectId}` }}
        isOffered={units > 0n && project.status === 'accepted'}
        changed={changed}
      >
        <p>
          <strong>{title}</strong>
        </p>
      </ActionButton>
    </li>
  )
}
