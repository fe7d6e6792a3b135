/** Takes the file's proposals to their execution, and says who acts next. */

import { simulateCall } from '@nexus/actions/send-calls'
import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import { eventsAndErrorsAbi } from '@nexus/governance/contracts'
import { consentCall } from '@nexus/governance/rail/consent'
import { hasFailed, isUnderWay } from '@nexus/governance/rail/file/proposals'
import { listRepeated, repeatText } from '@nexus/governance/rail/file/repeats'
import { actionArgs, proposalDocument } from '@nexus/governance/rail/proposal'
import { consentFor, type RailView, readProposal } from '@nexus/governance/rail/read'
import { railTreasury } from '@nexus/governance/treasury/rail'
import { requireNotHeld } from '@nexus/governance/treasury/twins'
import { formatUtcSeconds } from '@nexus/kit/time'
import { zeroHash } from 'viem'
import { toAccount } from 'viem/accounts'
import { planFile } from '../../engine/files.ts'
import { toJson } from '../../engine/folder.ts'
import { wait, warning } from '../../engine/items.ts'
import { planRequest } from '../decision.ts'
import type { NumberedProposal } from '../state.ts'
import { type Clerk, type RailItem, refusalText, send, shownPath } from '../step.ts'
import type { RailWorld } from '../world.ts'

const WORD_DIGITS = 64

export async function planProposals(world: RailWorld): Promise<RailItem[]> {
  const { rail, proposals } = world
  if (!rail) return []
  const own = proposals.filter(({ fileHash }) => fileHash !== null)
  const items = own.map(one =>
    isUnderWay(one) ? planUnderWay(world, rail, one) : planRequest(world, `consent-${one.number}`),
  )
  return (await Promise.all(items)).flat()
}

async function planUnderWay(world: RailWorld, rail: RailView, proposal: NumberedProposal): Promise<RailItem[]> {
  const { network, folder, now } = world
  const { number, state } = proposal
  const name = `proposals/${number}.json`
  const items: RailItem[] = planFile(
    folder,
    name,
    toJson(proposalDocument({ ...proposal, chainId: network.manifest.chainId, governor: rail.governor })),
  )
  const first = listRepeated(world.proposals, proposal).find(other => !hasFailed(other))
  if (first) {
    const cancel = world.sender === proposal.proposer ? await planStep(world, rail, proposal, 'cancel') : undefined
    if (cancel?.kind !== 'change') return [...items, warning(repeatText(proposal, first))]
    return [{ ...cancel, text: `${cancel.text}, which repeats proposal ${first.number}` }]
  }

  const view = await readProposal(network, rail, proposal)
  const lacksConsent = consentFor(view, now).length > 0
  if (state === 'pending' || state === 'active')
    items.push(
      wait(
        `the members vote from ${formatUtcSeconds(view.snapshot)} to ${formatUtcSeconds(view.deadline)}: nexus rail vote ${shownPath(world, name)} for`,
      ),
    )
  else if (state === 'succeeded') items.push(await planStep(world, rail, proposal, 'queue'))
  else if (now < view.eta)
    items.push(wait(`a keeper, or the next apply, executes proposal ${number} from ${formatUtcSeconds(view.eta)}`))
  else if (!lacksConsent) items.push(await planStep(world, rail, proposal, 'execute'))
  if (!lacksConsent) return items

  const call = consentCall(network, 'consent', [rail.timelock, view.operationId, proposal.fileHash ?? zeroHash])
  const consent = await planRequest(world, `consent-${number}`, {
    text: `consent to proposal ${number}`,
    calls: [call],
    isSubject: ({ data }) => data.startsWith(call.data.slice(0, -WORD_DIGITS)), // for any reason
    once: state === 'queued' ? undefined : 'it is queued',
  })
  return [...items, ...consent]
}

async function planStep(
  { network, clerk, sender = clerk }: RailWorld,
  rail: RailView,
  proposal: NumberedProposal,
  functionName: 'queue' | 'execute' | 'cancel',
): Promise<RailItem> {
  const text = `${functionName} proposal ${proposal.number}`
  const call = { label: text, address: rail.governor, abi: railGovernorAbi, functionName, args: actionArgs(proposal) }
  const isDoneByAnother = async () => (await readProposal(network, rail, proposal)).state !== proposal.state
  try {
    await simulateCall({ network, account: toAccount(sender), abi: eventsAndErrorsAbi }, call)
    if (functionName === 'execute')
      await requireNotHeld(railTreasury(network, rail), { id: `${proposal.proposalId}`, calls: proposal.calls })
  } catch (error) {
    if (!(await isDoneByAnother())) return warning(`nobody can ${text} now: ${refusalText(error)}`)
  }
  const run = (by: Clerk) =>
    send(by, [call]).catch(async error => {
      if (!(await isDoneByAnother())) throw error
    })
  return { kind: 'change', text, run }
}
