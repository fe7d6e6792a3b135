/** The rail's own round, in which residents choose flood defences. */
import { readFileSync } from 'node:fs'
import { parseUtcSeconds } from '@nexus/kit/time'
import type { Address } from 'viem'
import { endow } from '../commons/endow.ts'
import { testToken } from '../faucet.ts'
import { until } from '../poll.ts'
import type { Sent } from '../shell.ts'
import type { CityDeps } from './network.ts'
import { decide, showRail } from './rail.ts'
import { cast, creditOffer, donors, money, projects, residentsTable, roundFile } from './scenario.ts'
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
  /** The code in each resident's letter. */
  codes: readonly string[]
}

async function enrolResidents(deps: CityDeps): Promise<{ gate: Address; codes: string[] }> {
  const { shell, layout } = deps
  const secret = shell.relative(layout.files('residents.secret'))
  const letters = layout.files('letters.html')
  const list = shell.write('residents.csv', residentsTable)
  const { register } = await shell.send<{ register: Address }>(CLERK, 'residents open', {
    treasury: (await showRail(deps)).treasury,
    council: cast.MAYOR.address,
    secret,
  })
  await shell.send(CLERK, `residents load ${register} ${list}`, { secret })
  await shell.run(`residents letters ${register} ${list}`, {
    site: 'https://delta.example',
    out: shell.relative(letters),
    secret,
  })
  const codes = [...readFileSync(letters, 'utf8').matchAll(/<code>(.*?)</g)].map(([, code = '']) => code)
  return { gate: register, codes }
}

/** The clerk writes to the residents. The members open the round, and fund its credits. */
export async function openRound(deps: CityDeps, matchingAssets: bigint): Promise<OpenRound> {
  const { shell } = deps
  const { gate, codes } = await enrolResidents(deps)
  await decide(deps, `open-round ${shell.write('round.json', { ...roundFile, gate })}`, {
    amount: money(matchingAssets),
    description: 'The fee of 2027, for flood defences',
  })
  const [round] = (await showRail(deps)).rounds
  if (!round) throw new Error('the rail has opened no round')
  const { effects } = await shell.send<Sent<{ credits: Address; missingAssets: string }>>(
    CLERK,
    `residents credits ${round}`,
    creditOffer,
  )
  await decide(deps, 'spend', {
    to: effects.credits,
    amount: money(BigInt(effects.missingAssets)),
    description: 'Credits for all residents',
  })
  return { round, codes }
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

export async function donate(deps: CityDeps, { round, codes }: OpenRound): Promise<void> {
  const residents = donors.map(({ account }) => account)
  await endow(deps.rpc, residents)
  await deps.clock.moveTo(parseUtcSeconds(roundFile.contributeFrom))
  for (const [n, { account, choices }] of donors.entries())
    await deps.shell.send(account, ['residents', 'vote', round, ...choices], { code: codes[n] ?? '' })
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
