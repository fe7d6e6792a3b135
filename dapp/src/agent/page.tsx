import { coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { type AgentLink, parseLink } from '@nexus/governance/agents/link'
import { bytesToHex } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import { Buffer } from '../node/buffer.ts'
import { Pending } from '../ui/pending.tsx'
import { useRead } from '../ui/read.ts'
import { Purchase } from './purchase.tsx'
import { readAgent } from './read.ts'
import { Stop } from './stop.tsx'
import { useAgentWords } from './words.ts'
import '../money.css'

const READ_EVERY_MS = 30_000

/** Shows the owner what an AI agent asks for, in words made from the call. */
export function AgentPage({ code }: { code: string }) {
  const suite = useSuite()
  const { data, error, again } = useRead(
    `agent ${code}`,
    async () => {
      const link = parseLink(bytesToHex(Buffer.from(code, 'base64url')))
      return { link, state: await readAgent(suite, link, coverPoolsOf(suite.manifest).address) }
    },
    READ_EVERY_MS,
  )
  if (!data) return <Pending error={error} retry={again} />
  return <AgentView {...data} changed={again} />
}

interface AgentViewProps {
  link: AgentLink
  state: Awaited<ReturnType<typeof readAgent>>
  changed: () => void
}

function AgentView({ link, state, changed }: AgentViewProps) {
  const { say } = useAgentWords()
  const title = say('agent.title')
  return (
    <article>
      {link.asked && state.asked ? (
        <Purchase link={link} wanted={link.asked} state={state} asked={state.asked} changed={changed} />
      ) : (
        <h1>{title}</h1>
      )}
      <Stop link={link} isStopped={state.isStopped} changed={changed} />
    </article>
  )
}
