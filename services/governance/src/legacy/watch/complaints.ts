/** Notices for an arbiter, or a party to complaints. */
import type { Finding } from '@nexus/runtime/alerts/journal'
import type { ReadItem } from '@nexus/runtime/alerts/watcher'
import type { SmallChainReader } from '@nexus/runtime/chain-reader'
import { type Address, isAddressEqual } from 'viem'
import { caseStanding } from '../../grievance/case.ts'
import { listCases } from '../../grievance/case-list.ts'
import { listOpenHearings, takesPartIn, viewHearing } from '../../grievance/hearing.ts'
import { nextStep } from '../../grievance/next.ts'

/** One notice for each step of a case or hearing in which the account has a part. */
export async function findComplaintNotices(
  chain: SmallChainReader,
  account: Address,
  readItem: ReadItem,
): Promise<Finding[]> {
  const notices: (Finding | undefined)[] = []
  for (const { caseId, parts } of (await readItem('the list of complaints', () => listCases(chain, account))) ?? []) {
    const notice = await readItem(`complaint ${caseId}`, async () => {
      const standing = await caseStanding(chain, caseId)
      const { state, instance, seats } = standing
      const seat = seats.find(one => one.instance === instance && isAddressEqual(one.arbiter, account))
      const isParty = parts.some(part => part !== 'arbiter')
      const mustAct = state === 'hearing' && (seat?.state === 'seated' || seat?.state === 'committed')
      if (!isParty && !mustAct) return undefined
      const { turn, text, areCommitsOver } = await nextStep(chain, standing)
      return {
        kind: 'complaint',
        subject: `${caseId} ${state} ${instance} ${turn}${areCommitsOver ? ' reveal' : ''}`,
        message: `Complaint ${caseId}, in which you are ${parts.join(' and ')}: ${text}`,
      }
    })
    notices.push(notice)
  }
  for (const aepId of (await readItem('the list of hearings', () => listOpenHearings(chain))) ?? []) {
    const notice = await readItem(`the hearing on ${aepId}`, async () => {
      const hearing = await viewHearing(chain, aepId)
      if (!hearing || !takesPartIn(hearing, account)) return undefined
      const { next } = hearing
      return { kind: 'hearing', subject: `${aepId} ${next}`, message: `Hearing on evidence pack ${aepId}: ${next}` }
    })
    notices.push(notice)
  }
  return notices.filter(notice => notice !== undefined)
}
