/** How long COCM takes for a large round: `node scripts/bench/cocm.ts [GIFTS_EACH…]`. */
import { matchCocm } from '@nexus/funding/cocm/match'
import { drawGifts } from '../../test/services/funding/cocm/drawn-gifts.ts'

const [DONORS, PROJECTS] = [12_500, 600]

for (const giftsEach of process.argv.length > 2 ? process.argv.slice(2).map(Number) : [4, 10]) {
  const byProject = drawGifts({ seed: 1, donors: DONORS, projects: PROJECTS, giftsEach })
  const before = process.cpuUsage()
  matchCocm({ byProject, poolAssets: 10n ** 12n, capBps: 1_000, cocmBps: 10_000n })
  const { user, system } = process.cpuUsage(before)
  const seconds = ((user + system) / 1e6).toFixed(1)
  console.log(`${DONORS} donors with ${giftsEach} gifts each, to ${PROJECTS} projects: ${seconds} processor seconds`)
}
