import { grievancePanelsAbi } from '@nexus/chain/abi/GrievancePanels'
import { grievanceRailAbi } from '@nexus/chain/abi/GrievanceRail'
import { rulingText } from '@nexus/governance/grievance/ruling'
import { DAY } from '@nexus/kit/time'
import { type Address, getAddress, isAddressEqual } from 'viem'
import { type Account, accounts, allArbiters } from '../accounts.ts'
import { issueCredentials } from '../credentials.ts'
import { amount, testToken } from '../faucet.ts'
import { type GovernanceDeps, must } from '../governance/deps.ts'
import { writeKeystore } from '../keys.ts'
import type { CommonsOutcome } from '../outcome.ts'
import { until } from '../poll.ts'
import { USD } from '../scenario.ts'
import { openShell } from '../shell.ts'

const YEAR = 365 * DAY
const CLAIM = 1_000n * USD
const ARBITER_BOND = 500n * USD
const WITHIN_MS = 900_000
/** As in GrievanceState and Outcome. */
const [DRAWING, HEARING, APPEALABLE, CLOSED, UPHELD] = [3, 4, 5, 6, 4]
/** One arbiter would give all, one three quarters, one nothing. */
const RULINGS = [{ uphold: 4 }, { uphold: 3 }, { dismiss: true }] as const

/** Policies that two households complain about. */
export interface Complaints {
  /** It paid nothing. */
  complaint: { policyId: string }
  /** It paid a part. If there is none, both complain about the first. */
  practice?: { policyId: string }
}

/**
 * The household of Tokyo, whose cover paid nothing, complains of the underwriter: the station was too far away. It has no money for a bond,
 * and needs none. The underwriter stays silent, and arbiters rule without knowing of each other. The keeper takes every other step.
 * A household of Seattle complains too and wins some days later. Its time for appeals outlasts the story: docs/how-to/complaint.md goes on from there.
 */
export async function hearCase(
  deps: GovernanceDeps & Complaints,
  say: (detail: string) => void,
): Promise<CommonsOutcome['grievance']> {
  const { rpc, layout, clock, complaint, practice = complaint } = deps
  const [, neighbour, , household] = accounts.holders
  const token = testToken(deps)
  const { caseOf, reaches, file, vote } = casesOf(deps)

  say('eight arbiters pay their bonds')
  await joinArbiters(deps)

  say('a household files a complaint; it needs no bond')
  await issueCredentials(deps, [household], { field: 'equity', level: 1, until: (await clock.nowSeconds()) + YEAR })
  const caseId = await file(household, complaint.policyId, 'The shaking was felt here. The station stands 154 km away.')
  const opened = await caseOf(caseId)
  must(opened.waived && opened.bondAssets === 0n, 'a household with an equity credential was asked for a bond')
  await writeKeystore(neighbour, layout.household.keystore, layout.household.passphrase)
  // The story's payments come later, and each of their verdicts takes a challenge window.
  await clock.moveBy(7 * DAY)
  const otherId = await file(neighbour, practice.policyId, 'My own gauge showed 57.1 mm.')

  say('the seller does not answer; the keeper has arbiters drawn by lot')
  const { deadline, drawBlock } = await caseOf(otherId)
  await clock.moveTo(opened.deadline)
  await reaches(caseId, DRAWING)
  while ((await rpc.client.getBlockNumber()) <= drawBlock) await rpc.request('evm_mine')
  await reaches(caseId, HEARING)

  say('the arbiters vote: first sealed, then open')
  const seated = await vote(caseId)
  const ruled = await reaches(caseId, APPEALABLE)
  await clock.moveTo(deadline)
  await reaches(otherId, HEARING)
  await clock.moveBy(6 * DAY)
  await vote(otherId)
  await reaches(otherId, APPEALABLE)

  say('nobody appeals; the keeper has the household paid')
  const before = await token.balanceOf(household.address)
  await clock.moveTo(ruled.deadline)
  const closed = await reaches(caseId, CLOSED)
  must(closed.outcome === UPHELD, 'the case did not end as it was ruled', { case: closed })
  const due = (CLAIM * BigInt((ruled.ruling >> 1) & 7)) / 4n
  const paidInFull = async () => {
    const assets = (await token.balanceOf(household.address)) - before
    return assets >= due ? assets : undefined
  }
  const paid = await until(paidInFull, { what: 'the keeper to pay the compensation', withinMs: WITHIN_MS })
  must(paid === due, 'the household was not paid what was ruled', { paid, due })
  const openSeconds = (await clock.nowSeconds()) - opened.filedAt
  say(
    `${rulingText(ruled.ruling)}: ${paid / USD} of the ${CLAIM / USD} claimed, paid after ${Math.ceil(openSeconds / DAY)} days`,
  )
  return {
    caseId: `${caseId}`,
    policyId: complaint.policyId,
    arbiters: seated.map(({ address }) => getAddress(address)),
    ruling: rulingText(ruled.ruling),
    claimedAssets: `${CLAIM}`,
    paidAssets: `${paid}`,
    openSeconds,
    practice: { caseId: `${otherId}`, policyId: practice.policyId, complainant: neighbour.address },
  }
}

function contractsOf({ manifest: { grievance } }: GovernanceDeps) {
  if (!grievance) throw new Error('the manifest has no grievances')
  return grievance
}

/** Arbiters join. A week later they can be drawn. */
async function joinArbiters(deps: GovernanceDeps): Promise<void> {
  const { clock } = deps
  const shell = openShell(deps)
  for (const arbiter of allArbiters) {
    await testToken(deps).mint(arbiter.address, ARBITER_BOND)
    await shell.send(arbiter, 'complaint arbiters join')
  }
  await clock.moveBy(7 * DAY)
  const allListed = async () =>
    (await shell.run<{ listed: boolean }[]>('complaint arbiters list')).every(({ listed }) => listed) || undefined
  await until(allListed, { what: 'the keeper to enlist the arbiters', withinMs: WITHIN_MS, everyMs: 500 })
  await clock.moveBy(DAY)
}

/** What complainants and arbiters do. */
function casesOf(deps: GovernanceDeps) {
  const { client } = deps.rpc
  const shell = openShell(deps)
  const rail = { address: contractsOf(deps).rail, abi: grievanceRailAbi } as const
  const panels = { address: contractsOf(deps).panels, abi: grievancePanelsAbi } as const
  const caseOf = (caseId: bigint) => client.readContract({ ...rail, functionName: 'grievanceOf', args: [caseId] })
  return {
    caseOf,
    /** Waits until the keeper has moved a case to this state, or beyond. */
    reaches: (caseId: bigint, state: number) =>
      until(
        async () => {
          const found = await caseOf(caseId)
          return found.state >= state ? found : undefined
        },
        { what: `the keeper to advance case ${caseId}`, withinMs: WITHIN_MS },
      ),
    async file(by: Account, policyId: string, claim: string): Promise<bigint> {
      const caseId = (await client.readContract({ ...rail, functionName: 'caseCount' })) + 1n
      await shell.send(by, 'complaint open', {
        about: `policy:${policyId}`,
        compensation: amount(CLAIM),
        'claim-file': shell.write(`cases/${caseId}/claim.txt`, `${claim}\n`),
      })
      return caseId
    },
    /** @returns the panel */
    async vote(caseId: bigint): Promise<Account[]> {
      const seats = await client.readContract({ ...panels, functionName: 'seatsOf', args: [caseId, 1] })
      const panel = seats.map(({ arbiter }) => arbiterAt(arbiter))
      const rulingFile = (seat: number) =>
        shell.relative(deps.layout.files('cases', `${caseId}`, `ruling-${seat}.json`))
      for (const [seat, arbiter] of panel.entries())
        await shell.send(arbiter, `complaint commit ${caseId}`, {
          ...RULINGS[seat],
          file: rulingFile(seat),
          'reasons-file': shell.write(`cases/${caseId}/reasons-${seat}.txt`, `The reasons of ${arbiter.address}\n`),
        })
      for (const [seat, arbiter] of panel.entries())
        await shell.send(arbiter, `complaint reveal ${caseId}`, { file: rulingFile(seat) })
      return panel
    },
  }
}

export function arbiterAt(address: Address): Account {
  const found = allArbiters.find(one => isAddressEqual(one.address, address))
  if (!found) throw new Error(`${address} is none of the arbiters`)
  return found
}
