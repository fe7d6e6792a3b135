import { coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { parseLink } from '@nexus/governance/agents/link'
import { Buffer } from '@nexus/lib/browser/buffer'
import { bytesToHex } from 'viem'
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
  return (
    <article>
      {link.asked && state.asked ? (
        <Purchase link={link} wanted={link.asked} state={state} asked={state.asked} changed={changed} />
      ) : (
        <h1>{say('agent.title')}</h1>
      )}
      <Stop link={link} isStopped={state.isStopped} changed={changed} />
    </article>
  )
}
