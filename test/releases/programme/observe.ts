/** Waits for a kept programme's services, and compares their payments with the term sheet. */
import { localRpc } from '@nexus/practice/local/rpc'
import { expect } from 'chai'
import { erc20Abi, getAddress } from 'viem'
import { computePayout } from '../../support/maize.ts'
import { until, WITHIN_MS } from '../../support/process.ts'
import { isCorrected } from '../kept/corrected.ts'
import { missing } from '../kept/results.ts'
import type { Opened, Programme } from './open.ts'

export const ORDER = 'fiat order --approver $MANAGER --provider $SELLER --template pawapay --rate 129'
const POLL_MS = 2_500
/** The practice phone company records a payout to this ending, and then fails it. */
const NO_WALLET = '01'

/** The dollars that the practice world gave each person. */
export const FAUCET = 10_000_000
export const usd = (dollars: number) => BigInt(Math.round(dollars * 1e6))

/** Today's commands that only read say what the release's said when the recording ended. */
export async function expectRecordedReports(programme: Opened): Promise<void> {
  const changes: string[] = []
  for (const [line, was] of Object.entries(programme.facts.reports))
    for (const change of missing(was, await programme.run(line)))
      if (!isCorrected(programme.release, line, change)) changes.push(`nexus ${line}: ${change}`)
  expect(changes).to.deep.equal([])
}

export function observe(programme: Programme) {
  const rpc = localRpc(programme.expand('$NEXUS_RPC'))
  const readLines = (name: string) => programme.read(name).trim().split(/\r?\n/)
  const readRows = (name: string) =>
    readLines(name)
      .slice(1)
      .map(line => line.split(','))

  /** Today's commands say what the release said when the recording ended. */
  async function expectRecordedFacts(): Promise<void> {
    await expectRecordedReports(programme)
    await programme.run('fiat show --out today.csv')
    const orders = readRows('today.csv').map(([person, shillings, , state, , , orderId]) => ({
      person,
      shillings,
      state,
      orderId,
    }))
    expect(orders).to.have.deep.members(programme.facts.orders)
  }

  const addressOf = (name: string) => getAddress(programme.expand(name))
  const readBalance = (account: string) =>
    rpc.client.readContract({
      address: addressOf('$TOKEN'),
      abi: erc20Abi,
      functionName: 'balanceOf',
      args: [addressOf(account)],
    })

  /** Waits for the services, until the result has these fields. A command that says "try again" is repeated. */
  async function waitFor(read: () => Promise<unknown>, expected: unknown): Promise<void> {
    async function findFailure(): Promise<{ error?: unknown }> {
      let changes: string[]
      try {
        changes = missing(expected, await read())
      } catch (error) {
        if (`${error}`.includes('exit 75:')) throw error
        return { error }
      }
      if (changes.length > 0) throw new Error(changes.join('\n'))
      return {}
    }
    const { error } = await until(findFailure, {
      what: JSON.stringify(expected),
      withinMs: WITHIN_MS,
      everyMs: POLL_MS,
    })
    if (error) throw error
  }
  const waitForBalance = (account: string, assets: bigint) =>
    waitFor(() => readBalance(account).then(String), `${assets}`)
  const waitForSeason = (pool: string, counts: object) =>
    waitFor(() => programme.run(`pool show ${pool} --season`), counts)

  /** Lets time pass, with the services keeping up. @returns what happened, and who must act */
  async function passTime(words: string) {
    const { events, duties, ...rest } = await programme.run<{
      time: string
      reached: boolean
      events: { text: string }[]
      duties: { who: string; kind: string }[]
    }>(`clock ${words} --wait --timeout ${Math.ceil(WITHIN_MS / 1_000)}`)
    return { ...rest, news: events.map(({ text }) => text), duties: duties.map(({ who, kind }) => `${who} ${kind}`) }
  }
  const readSeason = (pool: string) => programme.run(`pool show ${pool} --season`)

  /** The officers order and approve all that is owed. @returns the number of orders */
  async function releasePayments(file: string): Promise<number> {
    const { orders } = await programme.run<{ orders: number }>(`${ORDER} --out ${file}`, 'OFFICER')
    if (orders > 0) await programme.run(`fiat approve ${file} --yes`, 'MANAGER')
    return orders
  }

  /** Lets one challenge window pass, however many packs the confirmations come in. */
  async function expectPaid(count: number): Promise<void> {
    await passTime('+49h --ignore-duties')
    expect(await programme.run('fiat show')).to.nested.include({ 'states.paid': count })
  }

  /** What the phone company has paid, by its own record. */
  function readPayouts() {
    const records: { payoutId: string; phone: string; amount: string }[] = readLines('world/payouts.jsonl').map(line =>
      JSON.parse(line),
    )
    return [...new Map(records.map(one => [one.payoutId, one])).values()].filter(
      ({ phone }) => !phone.endsWith(NO_WALLET),
    )
  }

  /** @returns for each district, its rain from one day of 2027 to another. After `end` it is 5 mm a day, which pays nothing */
  async function readRain(end: string) {
    const districts = new Map<string, (first: string, last: string) => number[]>()
    for (const [name = '', latitude, longitude] of readRows('districts.csv')) {
      const query = `latitude=${latitude}&longitude=${longitude}&start_date=2027-03-15&end_date=2027-${end}`
      const response = await fetch(programme.expand(`$WEATHER/v1/archive?${query}&daily=precipitation_sum`))
      const { daily } = (await response.json()) as { daily: { time: string[]; precipitation_sum: number[] } }
      const isWithin = (day = '', first: string, last: string) => day >= `2027-${first}` && day <= `2027-${last}`
      districts.set(name, (first, last) =>
        last > end ? Array(41).fill(5) : daily.precipitation_sum.filter((_, n) => isWithin(daily.time[n], first, last)),
      )
    }
    return districts
  }

  /**
   * Each farmer has one payment for each phase that paid, and each is what the term sheet adds in that phase.
   * @param options `late` names a farmer who got the first phase with the second. `others` are the phones of people who are no farmers
   */
  async function expectPayments(
    phaseEnds: readonly string[],
    { late, others = [] }: { late?: string; others?: readonly string[] } = {},
  ): Promise<void> {
    const phases = await Promise.all(phaseEnds.map(readRain))
    const payouts = readPayouts().filter(({ phone }) => !others.includes(`+${phone}`))
    const newNumbers = readRows('north.csv')
    const farmers = ['north.csv.old', 'south.csv'].flatMap(readRows)
    let count = 0
    for (const [, name, phone, district = '', insured] of farmers) {
      const phones = [phone, newNumbers.find(row => row[1] === name)?.[2]]
      const paid = payouts.filter(one => phones.includes(`+${one.phone}`))
      const totals = phases
        .slice(name === late ? 1 : 0)
        .map(rain => computePayout(rain.get(district) ?? expect.fail(district)))
      const due = totals.map((total, n) => ((total - (totals[n - 1] ?? 0)) * Number(insured)) / 10_000).filter(Boolean)
      expect(paid, name).to.have.length(due.length)
      // An order rounds down to the cent.
      for (const [n, { amount }] of paid.entries()) expect(Number(amount), name).to.be.closeTo(due[n] ?? 0, 0.011)
      expect(`+${paid.at(-1)?.phone}`, name).to.equal(phones[1] ?? phone)
      count += paid.length
    }
    expect([farmers.length, count]).to.deep.equal([50, payouts.length])
  }

  return {
    rpc,
    addressOf,
    readRows,
    readBalance,
    waitFor,
    waitForBalance,
    waitForSeason,
    passTime,
    readSeason,
    releasePayments,
    expectPaid,
    readPayouts,
    expectPayments,
    expectRecordedFacts,
  }
}
export type Observer = ReturnType<typeof observe>
