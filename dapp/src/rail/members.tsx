import { railMembershipAbi } from '@nexus/chain/abi/RailMembership'
import { type Address, isAddressEqual } from 'viem'
import { Account } from '../ui/account.tsx'
import { AddressField, addressIn } from '../ui/address.tsx'
import type { Typed } from '../ui/form.tsx'
import { useOwnAccount } from '../wallet/account.ts'
import { Action } from '../wallet/action.tsx'
import { ChooseAccount } from '../wallet/choose-account.tsx'
import type { Call } from '../wallet/send.ts'
import { Impossible } from '../wallet/sending.tsx'
import * as formats from '../words/formats.ts'
import { MemberName } from './member-name.tsx'
import type { RailState } from './read.ts'
import { useRailWords } from './words.ts'

interface MembersProps {
  rail: RailState['rail']
  changed: () => void
}

/** A longer list is folded. */
const MAX_OPEN = 10

/** Who decides, with how many votes, and who votes for whom. */
export function Members({ rail, changed }: MembersProps) {
  const { say, locale } = useRailWords()
  const account = useOwnAccount()
  const { members } = rail
  const mine = account && members.find(member => isAddressEqual(member.account, account))
  return (
    <>
      <details open={members.length <= MAX_OPEN}>
        <summary>{say('rail.count', { members: formats.number(locale, `${members.length}`) })}</summary>
        <ul className="rows">
          {members.map(({ account, votes }) => (
            <li key={account}>
              <MemberName address={account} /> <small>{say('rail.votes', { votes: votesText(locale, votes) })}</small>
            </li>
          ))}
        </ul>
      </details>
      {!account && <ChooseAccount />}
      {account && !mine && <p>{say('rail.no-member')}</p>}
      {mine && (
        <>
          <p>{say('rail.mine', { votes: votesText(locale, mine.votes) })}</p>
          {mine.delegated.map(({ delegate, bps }) => (
            <p key={delegate}>
              {say('rail.delegated', { part: formats.percent(locale, BigInt(bps) * 10n ** 14n) })}{' '}
              <Account address={delegate} />
            </p>
          ))}
          <div className="actions">
            <Delegate rail={rail} changed={changed} />
            {mine.delegated.length > 0 && (
              <Action
                button={say('rail.undelegate')}
                text={say('rail.undelegate-text')}
                name={`undelegate.${rail.membership}`}
                plan={async () => [delegating(rail, [])]}
                changed={changed}
                result={say('rail.undelegated')}
              />
            )}
          </div>
        </>
      )}
    </>
  )
}

/** A member has 10,000 votes, which people call one. */
const votesText = (locale: string, votes: bigint) => formats.scaled(locale, votes, 4)

const delegating = ({ membership }: MembersProps['rail'], shares: readonly unknown[]): Call => ({
  ...{ address: membership, abi: railMembershipAbi, functionName: 'delegateShares', args: [shares] },
})

const ALL_BPS = 10_000

function Delegate({ rail, changed }: MembersProps) {
  const { say } = useRailWords()
  async function plan(account: Address, typed: Typed): Promise<Call[]> {
    const delegate = addressIn(typed('delegate'))
    if (!delegate || isAddressEqual(delegate, account)) throw new Impossible(say('rail.bad-delegate'))
    return [delegating(rail, [{ delegate, bps: ALL_BPS }])]
  }
  return (
    <Action
      button={say('rail.delegate')}
      text={say('rail.delegate-text')}
      name={`delegate.${rail.membership}`}
      plan={plan}
      changed={changed}
      result={say('rail.is-delegated')}
    >
      <AddressField label={say('rail.delegate-to')} name="delegate" required />
    </Action>
  )
}
