/** What the duties of one account cost, beside lists of the directory. It prints the table of docs/reference/benchmarks.md. */
import { compareCosts } from '../test/directory/cost.ts'
import { GROWN, startGovernedMarket } from '../test/directory/governed-market.ts'

const titles = {
  duties: "A seat's duties",
  offers: 'The list of offers on sale',
  decisions: 'The list of open decisions',
} as const

const world = await startGovernedMarket(GROWN)
try {
  const free = await compareCosts(world, world.account)
  const limited = await compareCosts({ ...world, maxBlocks: 10_000 }, world.account)
  const { duties, unread } = free.duties.result
  console.log(`${duties.length} duties, ${unread.length} items unread\n`)
  console.log('| First reading | Any range of blocks | 10,000 blocks a request |\n| --- | --- | --- |')
  for (const name of ['duties', 'offers', 'decisions'] as const) {
    const cells = [free[name], limited[name]].map(
      ({ requests, kB }) => `${requests} requests, ${(kB / 1_000).toFixed(1)} MB`,
    )
    console.log(`| ${[titles[name], ...cells].join(' | ')} |`)
  }
  for (const name of ['duties', 'offers', 'decisions'] as const)
    console.log(`${titles[name]}: ${free[name].ms} ms, and ${limited[name].ms} ms with the limit`)
} finally {
  await world.stop()
}
