import { disputeBondAbi } from '@nexus/chain/abi/DisputeBond'
import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { approveCall, nextApproval } from '@nexus/chain/token'
import type { Hex } from '@nexus/kit/canonical'
import type { Chain, Head } from '@nexus/runtime/chain/chain'
import type { Registry } from '@nexus/runtime/evidence-registry/registry'
import type { Call } from '@nexus/runtime/sender/calls'
import type { Sender } from '@nexus/runtime/sender/sender'
import type { Log } from '@nexus/runtime/service/log'
import { encodeFunctionData, keccak256, stringToBytes } from 'viem'
import { disputeKey } from './bonds.ts'
import type { Contracts, DisputeContract } from './contracts.ts'
import { NO_CONTRACT, NO_CONTRACT_REMEDY, readFunds } from './funds.ts'
import type { Lie } from './policy.ts'

export interface ActDeps {
  log: Log
  chain: Chain
  registry: Pick<Registry, 'configuration'>
  sender: Pick<Sender, 'get' | 'submit'>
  contracts: Contracts
  operator: Hex
}

/** A lie that this operator cannot stop now. */
export interface Blocked {
  lie: Lie
  /** The cause and its remedy, as sentences. */
  obstacle: string
}

const block = (lies: readonly Lie[], obstacle: string | undefined): Blocked[] =>
  obstacle === undefined ? [] : lies.map(lie => ({ lie, obstacle }))

const hashReason = ({ reason }: Lie): Hex => keccak256(stringToBytes(reason))

/** Whether a call is on its way, so that the chain's state at `head` does not show it. */
function isPending({ sender }: ActDeps, head: Head, key: string): boolean {
  const call = sender.get(key)
  return call?.state === 'queued' || call?.state === 'sent' || (call?.blockNumber ?? 0) > head.number
}

/** Sends a call, also after it has failed: a token can be unpaused. @returns why its last attempt failed */
function send(deps: ActDeps, head: Head, call: Call): string | undefined {
  if (isPending(deps, head, call.key)) return undefined
  const last = deps.sender.get(call.key)
  deps.sender.submit(call)
  if (last?.state === 'dropped') return `the chain refuses its transaction: ${last.reason}.`
  return last?.success === false ? `its transaction ${last.txHash} reverted.` : undefined
}

function sendAbout(deps: ActDeps, head: Head, lie: Lie, call: Call, message: string): string | undefined {
  const { aepId, feedId, from, to, reason } = lie
  if (deps.sender.get(call.key)?.data !== call.data) deps.log.warn({ aepId, feedId, from, to, reason }, message)
  return send(deps, head, call)
}

/** @param lies the most important first @param room how many more disputes may be open */
export async function openDisputes(deps: ActDeps, head: Head, lies: readonly Lie[], room: number): Promise<Blocked[]> {
  const waiting = lies.filter(({ aepId }) => !isPending(deps, head, disputeKey(aepId)))
  if (waiting.length === 0) return []
  const contract = await deps.contracts.findDisputeBond(head)
  if (!contract) return block(waiting, `${NO_CONTRACT}. ${NO_CONTRACT_REMEDY}`)
  const { bonds, allowance, summary, remedy } = await readFunds(deps.chain, head, contract, deps.operator)
  const pending = lies.length - waiting.length
  const affordable = waiting.slice(0, Math.max(0, Math.min(bonds, room) - pending))
  const shortage = bonds === 0 ? summary : `${summary}, which other disputes need`
  const blocked = block(
    waiting.slice(affordable.length),
    bonds <= room ? `${shortage}. ${remedy}` : 'as many disputes are open as disputes.maxOpen allows. Raise it.',
  )
  const approved = Number(allowance / contract.bondAssets)
  if (approved === 0 && pending === 0) return [...approve(deps, head, contract, allowance, affordable), ...blocked]
  const refused = affordable.slice(0, Math.max(0, approved - pending)).flatMap(lie => {
    const data = encodeFunctionData({
      abi: disputeBondAbi,
      functionName: 'dispute',
      args: [lie.aepId, hashReason(lie)],
    })
    const call = { key: disputeKey(lie.aepId), to: contract.address, data }
    return block([lie], sendAbout(deps, head, lie, call, 'evidence disputed'))
  })
  // Those that wait for the next approval are stuck behind a refused one.
  return [...refused, ...block(affordable.slice(approved), refused[0]?.obstacle), ...blocked]
}

/** Approves the bonds for these lies, and no more. Some tokens change an allowance only from 0. */
function approve(
  deps: ActDeps,
  head: Head,
  contract: DisputeContract,
  allowance: bigint,
  lies: readonly Lie[],
): Blocked[] {
  const [first] = lies
  if (!first) return []
  const assets = nextApproval(allowance, BigInt(lies.length) * contract.bondAssets)
  const data = encodeFunctionData(approveCall(contract.asset, contract.address, assets))
  return block(lies, send(deps, head, { key: `approve-dispute:${first.aepId}`, to: contract.asset, data }))
}

/** Keeps brief disputes open until there is time for a ruling. It costs operators of the committee in force nothing. */
export async function extendDisputes(deps: ActDeps, head: Head, lies: readonly Lie[]): Promise<Blocked[]> {
  if (!deps.registry.configuration()?.operators.includes(deps.operator))
    return block(lies, 'the dispute is brief, and only operators of the committee in force extend one for free.')
  const blocked: Blocked[] = []
  for (const lie of lies) {
    const to = await deps.contracts.findBriefDispute(head, lie.aepId)
    const data = encodeFunctionData({ abi: disputeBondAbi, functionName: 'hold', args: [lie.aepId, hashReason(lie)] })
    const obstacle = to
      ? sendAbout(deps, head, lie, { key: `hold-dispute:${lie.aepId}`, to, data }, 'dispute held')
      : 'the dispute is brief, and no authorised contract can extend it.'
    blocked.push(...block([lie], obstacle))
  }
  return blocked
}

/** Holds all open packs of the committee that anchored a lie. The contract allows that once, and only to its operators. */
export async function holdCommittee(deps: ActDeps, head: Head, lie: Lie): Promise<void> {
  const { configVersion } = lie
  const to = await deps.contracts.findCommitteeBonds(head, configVersion)
  if (!to) return
  const data = encodeFunctionData({
    abi: evidenceBondsAbi,
    functionName: 'holdCommittee',
    args: [configVersion, hashReason(lie)],
  })
  sendAbout(deps, head, lie, { key: `hold-committee:${configVersion}`, to, data }, 'holding the committee')
}
