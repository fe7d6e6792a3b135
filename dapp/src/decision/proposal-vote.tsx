import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import { useState } from 'react'
import { useSuite } from '../chain/suite.tsx'
import { Dialog } from '../ui/dialog.tsx'
import { failureText } from '../wallet/failure.ts'
import { sendAndFollow } from '../wallet/follow.ts'
import { connect, isAccepted, switchTo } from '../wallet/send.ts'
import { useWallets, type Wallet } from '../wallet/wallets.ts'
import { useWords } from '../words/words.tsx'
import type { Proposal } from './proposal-read.ts'

/** As in GovernorCountingSimple. */
const supports = { no: 0, yes: 1 } as const

interface ProposalVoteProps {
  proposal: Proposal
  choice: keyof typeof supports
  voted: () => void
}

/** A member's vote is a transaction of the member's own wallet. */
export function ProposalVote({ proposal, choice, voted }: ProposalVoteProps) {
  const { say } = useWords()
  const suite = useSuite()
  const wallets = useWallets()
  const [says, setSays] = useState('')
  const [isBusy, setBusy] = useState(false)
  const governor = { address: proposal.rail.governor, abi: railGovernorAbi } as const

  async function vote(wallet: Wallet): Promise<string> {
    const account = await connect(wallet)
    if (!account) return say('vote.refused')
    const args = [account, BigInt(proposal.snapshot)] as const
    const votes = await suite.client.readContract({ ...governor, functionName: 'getVotes', args })
    if (votes === 0n) return say('vote.no-member')
    await switchTo(suite, wallet)
    const cast = { ...governor, functionName: 'castVote', args: [proposal.id, supports[choice]] }
    if (!(await isAccepted(suite, account, cast))) return say('vote.not-accepted')
    if (!(await sendAndFollow(suite, wallet, account, cast))) return say('vote.not-accepted')
    voted()
    return say('vote.counted')
  }
  const start = (wallet: Wallet) => () => {
    setBusy(true)
    setSays(say('vote.sending'))
    vote(wallet)
      .catch(error => failureText(say, error))
      .then(setSays)
      .finally(() => setBusy(false))
  }
  return (
    <Dialog button={say(`vote.${choice}`)} title={say(`vote.${choice}-title`)} isMain={choice === 'yes'}>
      <p>{say(wallets.length === 0 ? 'vote.no-wallet' : 'vote.member')}</p>
      <div className="actions">
        {wallets.map(wallet => (
          <button key={wallet.info.uuid} type="button" disabled={isBusy} onClick={start(wallet)}>
            {say('vote.send-with', { wallet: wallet.info.name })}
          </button>
        ))}
      </div>
      <p role="status">{says}</p>
    </Dialog>
  )
}
