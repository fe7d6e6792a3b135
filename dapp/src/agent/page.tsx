import { coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { parseLink } from '@nexus/governance/agents/link'
import { Buffer } from '@nexus/lib/browser/buffer'
import { bytesToHex } from 'viem'
import { Page } from '../ui/layout.tsx'
import { useLive } from '../ui/live.tsx'
import { Purchase } from './purchase.tsx'
import { readAgent } from './read.ts'
import { Stop } from './stop.tsx'
import { useAgentWords } from './words.ts'

/** Shows the owner what an AI agent asks for, in words made from the call. */
export function AgentPage({ code }: { code: string }) {
  const { say } = useAgentWords()
  const {
    data,
    again: changed,
    pending,
  } = useLive(`agent ${code}`, async suite => {
    const link = parseLink(bytesToHex(Buffer.from(code, 'base64url')))
    return { link, state: await readAgent(suite, link, coverPoolsOf(suite.manifest).address) }
  })
  if (!data) return pending
  const { link, state } = data
  const stop = { link, isStopped: state.isStopped, changed }
  if (!link.asked || !state.asked)
    return (
      <Page title={say('agent.title')}>
        <Stop {...stop} />
      </Page>
    )
  return (
    <Purchase link={link} wanted={link.asked} state={state} asked={state.asked} changed={changed}>
      <Stop {...stop} isMinor />
    </Purchase>
  )
}
