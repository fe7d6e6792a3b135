import type { SmallChainReader } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, isAddressEqual } from 'viem'
import { type CaseStanding, caseStanding } from './case.ts'
import { grievanceContracts } from './contracts.ts'

/** The role of an account in a case. */
export type Part = 'complainant' | 'respondent' | 'filer' | 'arbiter'

/** The cases that an account has a part in, or all open ones; oldest first. */
export async function casesOf(
  chain: SmallChainReader,
  account?: Address,
): Promise<{ standing: CaseStanding; parts: Part[] }[]> {
  const listed = await listCases(chain, account)
  const all = await Promise.all(
    listed.map(async ({ caseId, parts }) => ({ standing: await caseStanding(chain, caseId), parts })),
  )
  return account ? all : all.filter(({ standing }) => standing.state !== 'closed')
}

/** The numbers of the cases that an account has a part in, or of all; oldest first. */
export async function listCases(
  chain: SmallChainReader,
  account?: Address,
): Promise<{ caseId: bigint; parts: Part[] }[]> {
  const { client, manifest } = chain
  const { rail, panels } = grievanceContracts(chain)
  const range = { fromBlock: BigInt(manifest.deployedAtBlock), strict: true } as const
  const [opened, drawn] = await Promise.all([
    readEvents(client, { ...rail, ...range, eventName: 'CaseOpened' }),
    account ? readEvents(client, { ...panels, ...range, eventName: 'PanelDrawn' }) : [],
  ])
  const is = (other: Address) => account !== undefined && isAddressEqual(account, other)
  const found = opened.map(({ args: { caseId, complainant, respondent, filer } }) => {
    const parts: Part[] = []
    if (is(complainant)) parts.push('complainant')
    if (is(respondent)) parts.push('respondent')
    if (is(filer) && !is(complainant)) parts.push('filer')
    if (drawn.some(({ args }) => args.caseId === caseId && args.arbiters.some(is))) parts.push('arbiter')
    return { caseId, parts }
  })
  return account ? found.filter(({ parts }) => parts.length > 0) : found
}
