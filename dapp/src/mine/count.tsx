import type { Address } from 'viem'
import { SuiteProvider } from '../chain/suite.tsx'
import { useOwnAccount } from '../wallet/account.ts'
import { useDuties } from './use-duties.ts'
import { useMineWords } from './words.ts'
import './duties.css'

function Count({ account }: { account: Address }) {
  const { say, locale } = useMineWords()
  const { data, error, outdated } = useDuties(account)
  const count = data?.duties.length ?? 0
  const isUnread = data ? data.unread.length > 0 || outdated === 'failed' : error !== undefined
  if (count === 0 && !isUnread) return null
  const description = isUnread ? say('duties.count-unread') : say('duties.count', { count })
  // The link keeps its name, and gets the count as its description.
  function describe(badge: HTMLElement | null) {
    const link = badge?.closest('a')
    link?.setAttribute('title', description)
    return () => link?.removeAttribute('title')
  }
  return (
    <span className="duty-count" aria-hidden="true" translate="no" ref={describe}>
      {count > 0 && count.toLocaleString(locale)}
      {isUnread && '?'}
    </span>
  )
}

function OwnCount() {
  const account = useOwnAccount()
  return account && <Count key={account} account={account} />
}

/** How many duties wait for the reader, beside a link to them. */
export const DutyCount = () => (
  <SuiteProvider isQuiet>
    <OwnCount />
  </SuiteProvider>
)
