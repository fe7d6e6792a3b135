/** What the duties of one account cost, beside lists of the directory. It writes their table in docs/reference/benchmarks.md. */
import { writeFileSync } from 'node:fs'
import { compareCosts } from '../../test/directory/cost.ts'
import { GROWN, startGovernedMarket } from '../../test/directory/governed-market.ts'
import { writeBenchmarks } from './docs.ts'

const titles = [
  ['duties', "A seat's duties"],
  ['offers', 'The list of offers on sale'],
  ['decisions', 'The list of open decisions'],
] as const

const world = await startGovernedMarket(GROWN)
try {
  const free = await compareCosts(world, world.account)
  const limited = await compareCosts({ ...world, maxBlocks: 10_000 }, world.account)
  for (const { duties, unread } of [free.duties.result, limited.duties.result])
    if (duties.length === 0 || unread.length > 0) throw new Error(`the duties were not read: ${JSON.stringify(unread)}`)
  const rows = titles.map(([name, title]) => {
    const costs = [free[name], limited[name]]
    const cells = costs.map(({ requests, kB }) => `${requests} requests, ${(kB / 1_000).toFixed(1)} MB`)
    console.log(`${title}: ${costs.map(({ ms }, n) => `${cells[n]}, ${ms} ms`).join('; with the limit, ')}`)
    return [title, ...cells]
  })
  writeFileSync(new URL('../../docs/duties.json', import.meta.url), `${JSON.stringify(rows, null, 2)}\n`)
  writeBenchmarks()
} finally {
  await world.stop()
}
