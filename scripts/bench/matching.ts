/** How long a large funding round takes to match: `node scripts/bench/matching.ts`. */
import path from 'node:path'
import { writeLargeRound } from '../../test/services/funding/large-round.ts'
import { describeUsage, inTemporaryFolder, type Usage, usageOf } from './usage.ts'

export const measureMatching = (contributions: number): Promise<Usage> =>
  inTemporaryFolder(async folder => {
    const file = path.join(folder, 'round.csv')
    await writeLargeRound(file, contributions)
    const options = ['--variant', 'linear', '--budget', `${10n ** 24n}`, '--cap-bps', '100', '--json']
    return usageOf(['services/cli/src/main.ts', 'fund', 'match', '--input', file, ...options], folder)
  })

if (import.meta.main) console.log(`1,000,000 contributions: ${describeUsage(await measureMatching(1_000_000))}`)
