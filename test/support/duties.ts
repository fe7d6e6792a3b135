import { planDeclared } from '@nexus/actions/action'
import type { Duty } from '@nexus/actions/duty'
import { messageText } from '@nexus/kit/message'
import type { ChainReader } from '@nexus/runtime/chain/reader'
import { expect } from 'chai'
import type { Address } from 'viem'
import { areas } from '../../services/lib/src/duties/areas.ts'
import { joinBallots } from '../../services/lib/src/duties/ballots.ts'
import { listDuties } from '../../services/lib/src/duties/list.ts'

/** The two lines of a duty's row, in English. */
export const rowOf = ({ headline, consequence }: Duty) => [headline, consequence].map(one => one && messageText(one))

/** An account's duties of some kinds, each with its task in English. All must be readable. */
export async function dutiesIn(chain: ChainReader, account: Address, kinds: RegExp) {
  const { duties, unread } = joinBallots(await listDuties(chain, account)) // as people see them
  expect(unread).to.deep.equal([])
  return duties
    .filter(({ kind }) => kinds.test(kind))
    .map(duty => ({ ...duty, text: messageText(duty.task), row: rowOf(duty) }))
}

/** @param typed the fields that the duty leaves open */
export function planDuty(chain: ChainReader, account: Address, duty: Duty, typed: Record<string, string> = {}) {
  const action = areas.flatMap(({ actions }) => actions).find(({ name }) => name === duty.action.name)
  return planDeclared({ chain, account }, action ?? expect.fail(`no action ${duty.action.name}`), {
    ...duty.action.input,
    ...typed,
  })
}
