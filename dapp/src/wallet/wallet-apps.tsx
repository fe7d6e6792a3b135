/** The ways from a browser without a wallet into one that has it. */
import { useSuite } from '../chain/suite.tsx'
import { useRoute } from '../route.ts'
import { Copy } from '../ui/copy.tsx'
import { useMoneyWords } from '../words/money/texts.ts'
import { isFramed } from './account.ts'
import { safeAppLink, walletAppLinks } from './app-links.ts'

/** @param isFolded for where the reader has another way, such as a passkey */
export function WalletApps({ isFolded = false }: { isFolded?: boolean }) {
  const { say } = useMoneyWords()
  useRoute() // the links follow the address
  if (isFramed()) return null
  const { href } = window.location
  const { isSamePage, links } = walletAppLinks(href)
  const isPhone = window.matchMedia('(pointer: coarse)').matches
  const ways = (
    <div className="wallet-apps no-print">
      {isPhone && (
        <div className="actions">
          {links.map(link => (
            <a key={link.wallet} className="button" href={link.href} rel="noreferrer">
              {say('apps.open', { wallet: link.wallet })}
            </a>
          ))}
        </div>
      )}
      <p>{say(isPhone ? (isSamePage ? 'apps.other' : 'apps.private') : 'apps.computer')}</p>
      <div className="actions">
        <Copy key={href} text={href} label={say('apps.copy')} />
      </div>
      <SafeLink />
    </div>
  )
  if (!isFolded) return ways
  return (
    <details className="no-print">
      <summary>{say('apps.title')}</summary>
      {ways}
    </details>
  )
}

export function SafeLink() {
  const { say } = useMoneyWords()
  const { safeOrigin } = useSuite().config
  if (isFramed()) return null
  return (
    <p>
      <a href={safeAppLink(safeOrigin, window.location.href)} rel="noreferrer">
        {say('apps.safe')}
      </a>
    </p>
  )
}
