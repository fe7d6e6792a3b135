import { useSuite } from '../chain/suite.tsx'
import { Loading } from '../ui/loading.tsx'
import { Obstacle } from '../ui/obstacle.tsx'
import { useMoneyWords } from '../words/money/texts.ts'
import { hasPasskeys } from './passkey-choice.tsx'
import { useAllWallets } from './wallets.ts'

/** Stands above a form that only a wallet can send, and says so if this browser has none. */
export function NeedsWallet() {
  const { say } = useMoneyWords()
  const suite = useSuite()
  const wallets = useAllWallets()
  if (wallets === null) return <Loading />
  if (wallets.length > 0) return null
  return <Obstacle text={`${hasPasskeys(suite) ? say('send.no-passkey') : ''} ${say('send.no-wallet')}`.trim()} />
}
