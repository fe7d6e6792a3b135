/** Measures the processor time of COCM for large rounds. The other checkout must find the same weights. */
import { deepStrictEqual } from 'node:assert'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import type { cocmWeights } from '../../services/funding/src/cocm/weights.ts'
import { drawGifts } from '../../test/services/funding/cocm/drawn-gifts.ts'
import { formatCount, type Group, measureBoth, type Row } from './row.ts'

const PROJECTS = 600
const ROUNDS = [
  { donors: 12_500, giftsEach: 4 },
  { donors: 3_125, giftsEach: 10 },
]

async function weigh(checkout: string, byProject: Parameters<typeof cocmWeights>[0]) {
  const file = pathToFileURL(path.join(checkout, 'services/funding/src/cocm/weights.ts'))
  const module: { cocmWeights: typeof cocmWeights } = await import(file.href)
  const before = process.cpuUsage()
  const weights = module.cocmWeights(byProject)
  const { user, system } = process.cpuUsage(before)
  return { seconds: (user + system) / 1e6, weights }
}

export const measureCocm: Group = async options => {
  const rows: Row[] = []
  for (const round of ROUNDS) {
    const { donors, giftsEach } = options.isSmall ? { ...round, donors: 200 } : round
    const byProject = drawGifts({ seed: 1, donors, projects: PROJECTS, giftsEach })
    const { own, other, ratio } = await measureBoth(
      options,
      checkout => weigh(checkout, byProject),
      ({ seconds }) => seconds,
    )
    if (other) deepStrictEqual(own.weights, other.weights)
    const what = `Weigh ${PROJECTS} projects by COCM, for ${formatCount(donors)} donors with ${giftsEach} donations each`
    rows.push({ what, figure: `${own.seconds.toFixed(1)} s of CPU`, ratio })
  }
  return rows
}
