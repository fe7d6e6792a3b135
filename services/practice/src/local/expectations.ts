import { leastQuorum } from '@nexus/kit/report'
import { accounts } from './accounts.ts'
import type { FloodScenario } from './flood/scenario.ts'
import { conserves, type Outcome, type PaymentsOutcome } from './outcome.ts'
import type { Cover, Scenario } from './scenario.ts'

/** The faults that the story brings about, in order, and what must come of each. */
const expectedFaults = [
  'forged-value refused',
  'killed taken-over',
  'forged-source refused',
  'killed waited',
  'killed waited',
  'killed waited',
]

function differences() {
  const found: string[] = []
  const expect = (what: string, actual: unknown, expected: unknown) => {
    if (actual !== expected) found.push(`${what}: ${actual}, not ${expected}`)
  }
  return { found, expect }
}

function rederivation({ reconstructions }: Pick<Outcome, 'reconstructions'>, payoutTx: string | undefined): string {
  const proof = reconstructions.find(each => each.payoutTx === payoutTx)
  const failed = proof?.steps.filter(({ ok }) => !ok).map(({ step }) => step)
  return proof?.ok ? 'equal' : `differs in ${failed?.join(', ')}`
}

/** As `surprises`, of what these covers paid. */
export function payoutSurprises(
  outcome: Pick<Outcome, 'policies' | 'reconstructions'>,
  covers: readonly Cover[],
): string[] {
  const { found, expect } = differences()
  for (const { name, feedId, expectedPaid } of covers) {
    const policy = outcome.policies.find(({ feed }) => feed === feedId)
    expect(`paid for ${name}`, policy?.paidAssets, `${expectedPaid}`)
    expect(`status of ${name}`, policy?.status, expectedPaid > 0n ? 'paid' : 'zero')
    expect(`re-derivation of ${name}`, rederivation(outcome, policy?.settleTx), 'equal')
  }
  return found
}

/** Differences between the outcome and the one that the data, the terms and the story give; empty if there are none. */
export function surprises(
  outcome: Omit<Outcome, 'ok' | 'timings' | 'governance' | 'lie' | 'commons' | 'payments'>,
  { covers, spi, householdShares, flood }: Scenario & { flood: FloodScenario },
): string[] {
  const { found, expect } = differences()
  const insured = [...Object.values(covers), flood.cover]
  const quorum = leastQuorum(accounts.operators.length)
  for (const { name, feedId, expected } of [...insured, spi]) {
    const anchored = outcome.aeps.filter(({ feed }) => feed === feedId)
    expect(`anchors of ${name}`, anchored.length, 1)
    for (const aep of anchored) {
      expect(`index of ${name}`, aep.value, expected.value)
      expect(`level of ${name}`, aep.eql, expected.eql)
      expect(`signers of ${name}`, aep.signers.length, quorum)
    }
  }
  found.push(...payoutSurprises(outcome, insured))
  const { paidAssets, payoutTx, households } = outcome.households
  const shares = households.map(household => household.paidAssets)
  expect('paid for the households', paidAssets, `${householdShares.reduce((sum, share) => sum + share, 0n)}`)
  expect('re-derivation of the households’ payout', rederivation(outcome, payoutTx), 'equal')
  expect('shares of the households', shares.join(' + '), householdShares.join(' + '))
  const { leftOut, highGauges, sirenAt, floodAt } = outcome.flood
  expect('gauges left out', leftOut.join(), flood.stations.at(-1)?.site)
  expect('gauges that sounded the siren', highGauges.length, 2)
  expect('the siren sounded', sirenAt < floodAt ? 'before the flood' : 'too late', 'before the flood')
  const faults = outcome.faults.map(fault => `${fault.kind} ${fault.outcome}`)
  expect('faults', faults.join(', '), expectedFaults.join(', '))
  expect('conservation', conserves(outcome.conservation) ? 'holds' : 'broken', 'holds')
  return found
}

/** As `surprises`, of payments to a phone and to forty bank accounts: one came back, was corrected and made again. */
export function paymentSurprises({ people, paid, returned, bankTransfers }: PaymentsOutcome): string[] {
  const found = `${paid} of ${people} people paid, ${returned} returned, ${bankTransfers} bank transfers`
  const expected = '41 of 41 people paid, 1 returned, 40 bank transfers'
  return found === expected ? [] : [`payments: ${found}, not ${expected}`]
}
