import type { Hex } from '@nexus/kit/canonical'
import { bad, type Finding, good, unknown, warning } from '@nexus/runtime/doctor/finding'
import { httpTransport, jsonOf, type Transport } from '@nexus/runtime/http/transport'
import type { PeerConfig, RelayerConfig } from '../../config.ts'
import { findLocalRelayers } from '../../local-peers.ts'

const MAX_ANSWER_BYTES = 256_000

/** Whether the relayer of each other member is configured, answers, and is who it should be. @param members of the committee */
export async function checkPeers(config: RelayerConfig, own: Hex, members: readonly Hex[]): Promise<Finding[]> {
  const peers = config.peers.filter(({ operator }) => operator !== own)
  const known = new Set(peers.map(({ operator }) => operator))
  const missing = members.filter(member => member !== own && !known.has(member))
  const findings: Finding[] = missing.map(member =>
    bad(
      'peers',
      `${member} is in the committee, but not among your peers`,
      'Add its operator.json with `nexus operator peers`, and restart the relayer.',
    ),
  )
  if (peers.length === 0) return findings.length > 0 ? findings : [unknown('peers', 'none are configured')]
  const transport = httpTransport(config.tls, { acceptsMoved: true })
  try {
    const { peerTimeoutMs } = config.attestation
    const local = await findLocalRelayers(config)
    const hasPartners = peers.some(({ operator }) => !local.has(operator))
    async function checkBothWays(peer: PeerConfig): Promise<Finding | undefined> {
      const url = local.get(peer.operator)
      const answersHere = url !== undefined && !(await checkPeer(transport, { ...peer, url }, peerTimeoutMs))
      if (answersHere && !hasPartners) return undefined
      const problem = await checkPeer(transport, peer, peerTimeoutMs)
      if (!problem || !answersHere) return problem
      const found = `${peer.operator} answers on this machine, but not at ${peer.url}`
      return warning('peers', found, 'Ask a partner whether that URL answers from outside. If not, open its port.')
    }
    const answers = await Promise.all(peers.map(checkBothWays))
    const problems = [...findings, ...answers.flatMap(answer => answer ?? [])]
    return problems.length > 0 ? problems : [good('peers', `all ${peers.length} answer`)]
  } finally {
    transport.close()
  }
}

async function checkPeer(
  transport: Transport,
  { operator, url }: PeerConfig,
  timeoutMs: number,
): Promise<Finding | undefined> {
  try {
    const request = { method: 'GET', url: `${url}/ready`, timeoutMs, mostBytes: MAX_ANSWER_BYTES } as const
    const found = (jsonOf(await transport.request(request)) as { operator?: unknown } | undefined)?.operator
    if (found === operator) return undefined
    const who = typeof found === 'string' && /^0x[0-9a-f]{40}$/.test(found) ? `the relayer of ${found}` : 'no relayer'
    return bad('peers', `${url} is ${who}, not that of ${operator}`, 'Ask this operator for its current operator.json.')
  } catch (error) {
    return bad(
      'peers',
      `${operator} does not answer: ${(error as Error).message}`,
      'Check that your firewall lets the connection out; if other peers answer, tell this operator.',
    )
  }
}
