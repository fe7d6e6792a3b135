/** The rail's own round, in which residents choose flood defences. */
import { parseUtcSeconds } from '@nexus/kit/time'
import type { Address, Hex } from 'viem'
import { endow } from '../commons/endow.ts'
import { testToken } from '../faucet.ts'
import { until } from '../poll.ts'
import { USD } from '../scenario.ts'
import type { CityDeps } from './network.ts'
import { decide, mint, showRail } from './rail.ts'
import { cast, donors, money, projects, residentsTable, roundFile } from './scenario.ts'
import { WITHIN_MS } from './season.ts'

const { CLERK, DYKE, PUMPS, VILLA } = cast

/** What `nexus round show` prints. */
export interface ShownRound {
  poolAssets: string
  projects: { projectId: number; recipient: Address; matchedAssets: string }[]
  given: { projectId: number; units: string }[]
}

export interface OpenRound {
  round: Address
  /** One for each donor. */
  attestations: readonly Hex[]
}

/** The clerk attests the residents, and the members open the round. */
export async function openRound(deps: CityDeps, matchingAssets: bigint): Promise<OpenRound> {
  const { shell } = deps
  const { gate } = await shell.send<{ gate: Address }>(CLERK, 'round gate', { attester: CLERK.address, threshold: 1 })
  const { attested } = await shell.send<{ attested: { attestation: Hex }[] }>(CLERK, `round attest ${gate}`, {
    list: shell.write('residents.csv', residentsTable),
  })
  await decide(deps, `open-round ${shell.write('round.json', { ...roundFile, gate })}`, {
    amount: money(matchingAssets),
    description: 'The fee of 2027, for flood defences',
  })
  const [round] = (await showRail(deps)).rounds
  if (!round) throw new Error('the rail has opened no round')
  return { round, attestations: attested.map(({ attestation }) => attestation) }
}

export async function reviewProjects(deps: CityDeps, { round }: OpenRound): Promise<void> {
  const { shell, rpc } = deps
  await endow(rpc, [DYKE, PUMPS, VILLA])
  for (const { name, account, dossier } of projects)
    await shell.send(account, `round apply ${round}`, {
      dossier: shell.write(`${name}.md`, dossier),
      uri: `https://delta.example/${name}`,
    })
  await decide(deps, `review ${round}`, {
    accept: [DYKE.address, PUMPS.address],
    reject: [VILLA.address],
    description: 'The wall protects only one house',
  })
}

export async function donate(deps: CityDeps, { round, attestations }: OpenRound): Promise<void> {
  const residents = donors.map(({ account }) => account)
  await endow(deps.rpc, residents)
  await mint(
    deps,
    residents.map(({ address }) => address),
    125n * USD,
  )
  await deps.clock.moveTo(parseUtcSeconds(roundFile.contributeFrom))
  for (const [n, { account, gifts }] of donors.entries())
    await deps.shell.send(account, ['round', 'give', round, ...gifts], { attestation: attestations[n] ?? '' })
}

/** The keeper computes the match, and pays the first milestones. The members release the second. */
export async function payProjects(deps: CityDeps, { round }: OpenRound): Promise<ShownRound> {
  const token = testToken(deps)
  const paidAbove = (account: Address, assets: bigint) =>
    until(
      async () => {
        const held = await token.balanceOf(account)
        return held > assets ? held : undefined
      },
      { what: 'the keeper to pay a project', withinMs: WITHIN_MS, everyMs: 250 },
    )
  await deps.clock.moveTo(parseUtcSeconds(roundFile.reviewUntil))
  for (const [projectId, { address }] of [DYKE, PUMPS].entries()) {
    const first = await paidAbove(address, 0n)
    await decide(deps, `release ${round} ${projectId}`, { description: 'The engineer has inspected the work' })
    await paidAbove(address, first)
  }
  return deps.shell.run(`round show ${round}`)
}
