/** The city's rail: its opening, and the votes of its members. */
import { parseUtcSeconds } from '@nexus/kit/time'
import type { Address, Hex } from 'viem'
import { accounts } from '../accounts.ts'
import type { Flags, Sent } from '../shell.ts'
import type { CityDeps } from './network.ts'
import { CHARTER, cast, money, railFile } from './scenario.ts'

const { CLERK, MAYOR } = cast
/** A ratification needs four seats. The second is the city's. */
const [CITY_SEAT, VOTING_SEATS] = [1, 4]

/** What `nexus rail show` prints. */
export interface ShownRail {
  name: string
  treasury: Address
  budget: { heldAssets: string }
  rounds: Address[]
  proposals: { state: string }[]
}

export const showRail = ({ shell }: Pick<CityDeps, 'shell'>): Promise<ShownRail> => shell.run('rail show')

/** One file, and one decision of the NVM. @returns the rail's treasury */
export async function openCityRail(deps: CityDeps): Promise<Address> {
  const { shell, clock, layout } = deps
  shell.write(railFile.charter, CHARTER)
  const calls = shell.relative(layout.files('calls.json'))
  const terms = shell.write('rail.json', railFile)
  await shell.send(cast.CLERK, 'rail charter publish', { terms })
  await shell.run('rail open', { terms, out: calls })
  const opener = accounts.seats[CITY_SEAT]
  if (!opener) throw new Error(`there is no seat ${CITY_SEAT}`)
  const opened = await shell.send<Sent<{ decisionId: Hex }>>(opener, 'nvm open', {
    seat: CITY_SEAT,
    calls,
    reason: 'Delta City asks for a rail',
  })
  const decision = opened.effects.decisionId
  for (const [seat, holder] of accounts.seats.slice(0, VOTING_SEATS).entries())
    await shell.send(holder, 'nvm vote', { decision, seat, choice: 'yes', reason: 'The budget is modest' })
  const { readyAt } = await shell.run<{ readyAt: string }>('nvm show', { decision })
  await clock.moveTo(parseUtcSeconds(readyAt))
  await shell.send(CLERK, 'nvm execute', { decision })
  return (await showRail(deps)).treasury
}

/** The clerk proposes. Two of the three members vote for it, which ends the vote. The clerk queues and executes it, unless the keeper is faster. */
export async function decide({ shell, clock }: CityDeps, proposal: string, flags: Flags): Promise<void> {
  const { proposalId } = (await shell.send<Sent<{ proposalId: string }>>(CLERK, `rail ${proposal}`, flags)).effects
  await clock.moveBy(railFile.voting.delaySeconds + 1)
  for (const member of [CLERK, MAYOR]) await shell.send(member, `rail vote ${proposalId} for`)
  await shell.send(CLERK, `rail queue ${proposalId}`)
  await clock.moveBy(railFile.timelockDelaySeconds)
  await shell.send(CLERK, `rail execute ${proposalId}`)
}

/** Test money, in place of a transfer from a wallet. */
export async function mint({ shell }: CityDeps, to: readonly Address[], assets: bigint): Promise<void> {
  await shell.send(CLERK, `deploy mint ${to.join(' ')}`, { amount: money(assets) })
}
