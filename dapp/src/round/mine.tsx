import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { giftWord } from '@nexus/funding/chain/gift'
import type { Given } from '@nexus/funding/chain/ledger'
import type { ProjectOnChain } from '@nexus/funding/chain/round'
import { type Address, isAddressEqual, zeroHash } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import { Action } from '../wallet/action.tsx'
import { ChooseAccount } from '../wallet/choose-account.tsx'
import { sentBefore } from '../wallet/sent.ts'
import * as formats from '../words/formats.ts'
import { useTitle } from './project.tsx'
import type { RoundState } from './read.ts'
import { useRoundWords } from './words.ts'

interface MineProps {
  state: RoundState
  account: Address | null
  changed: () => void
}

/** The gifts of an account, and how to take them back. */
export function Mine({ state, account, changed }: MineProps) {
  const { say } = useRoundWords()
  const suite = useSuite()
  if (!account) return <ChooseAccount />
  const { given, projects, address } = state.round
  const giftTo = (projectId: number) =>
    given.find(gift => gift.projectId === projectId && isAddressEqual(gift.contributor, account))
  // what was just taken back stays, with its result
  const isSent = ({ projectId }: ProjectOnChain) => sentBefore(suite, backName(address, projectId)) !== null
  const mine = projects.filter(project => giftTo(project.projectId) || isSent(project))
  return (
    <>
      <p>
        <code>{account}</code>
      </p>
      {mine.length === 0 && <p>{say('mine.none')}</p>}
      <ul className="list">
        {mine.map(project => (
          <Gift
            key={project.projectId}
            state={state}
            project={project}
            gift={giftTo(project.projectId)}
            changed={changed}
          />
        ))}
      </ul>
    </>
  )
}

const backName = (round: Address, projectId: number) => `take-back.${round}.${projectId}`

interface GiftProps extends Pick<MineProps, 'state' | 'changed'> {
  project: ProjectOnChain
  gift: Given | undefined
}

function Gift({ state: { round, asset }, project, gift, changed }: GiftProps) {
  const { say, locale } = useRoundWords()
  const title = useTitle(project)
  const { projectId } = project
  const nothing = [...(gift?.byToken.keys() ?? [])].map(token => giftWord({ projectId, token, assets: 0n }))
  const call = { address: round.address, abi: quadraticRoundAbi, functionName: 'contribute', args: [zeroHash, nothing] }
  return (
    <li className="gift">
      <span>
        {title}: <strong>{formats.amount(locale, gift?.units ?? 0n, asset)}</strong>
      </span>
      <Action
        button={say('mine.back')}
        text={say('mine.back-text', { project: title })}
        name={backName(round.address, projectId)}
        plan={async () => [call]}
        changed={changed}
        result={say('mine.returned', { project: title })}
      />
    </li>
  )
}
