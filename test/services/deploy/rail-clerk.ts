import { formatUtcSeconds } from '@nexus/kit/time'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { expect } from 'chai'
import type { RailPlan } from '../../../deploy/rail/apply.ts'
import { DAY, HOUR, railFile } from '../cli/rail-world.ts'
import type { RecordsWorld } from '../cli/records.ts'

export const [ana, ben, cleo] = accounts.holders
export const townFile = {
  ...railFile,
  version: 2,
  charter: 'charter.md',
  budget: { amount: '10000 nxUSD', periodDays: 365 },
  premiumFeePercent: 5,
}

/** Invented: one peak in each July, from 2005 on. */
export function history(column: string, usual: number, peaks: readonly number[]): string {
  const rows = peaks.flatMap((peak, n) =>
    Array.from({ length: 40 }, (_, day) => {
      const date = formatUtcSeconds(Date.UTC(2005 + n, 5, 27 + day) / 1_000).slice(0, 10)
      return `${date},${(day === 15 ? peak : usual + (day % 7) / 10).toFixed(2)}`
    }),
  )
  return [`date,${column}`, ...rows, ''].join('\n')
}

/** The commands of the clerk and the members, on `rail.json`. */
export function createClerk(world: Omit<RecordsWorld, 'manifest'>) {
  const file = world.file('rail.json')
  const tryApply = (who: Account = ana, ...flags: string[]) =>
    world.nexus(who, 'rail', 'apply', file, ...flags, ...world.on, '--key-env', 'THE_KEY', '--yes', '--json')
  async function apply(who?: Account, ...flags: string[]): Promise<{ done: string[]; left: RailPlan }> {
    const ran = await tryApply(who, ...flags)
    expect(ran.status, ran.stderr).to.equal(0)
    return ran.json()
  }
  const saved = (number: number) => world.file(`proposals/${number}.json`)
  async function vote(number: number, support: 'for' | 'against'): Promise<void> {
    await world.clock.moveBy(HOUR + 1)
    for (const member of [ana, ben]) await world.act(member, 'rail', 'vote', saved(number), support)
    await world.clock.moveBy(DAY + HOUR)
  }
  async function pass(number: number): Promise<void> {
    await vote(number, 'for')
    await world.act(ben, 'rail', 'queue', saved(number))
    await world.clock.moveBy(DAY + 1)
    await world.act(ben, 'rail', 'execute', saved(number))
  }
  return {
    tryApply,
    apply,
    vote,
    pass,
    plan: async (): Promise<RailPlan> => (await world.look('rail', 'plan', file)).json(),
    show: async () => (await world.look('rail', 'show', '1')).json(),
    sent: ({ address }: Account) => world.rpc.client.getTransactionCount({ address }),
  }
}
