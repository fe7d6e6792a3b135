/** Measures how long a large funding round takes to match. */
import path from 'node:path'
import { writeLargeRound } from '../../test/services/funding/large-round.ts'
import { formatCount, type Group, measureBoth } from './row.ts'
import { describeUsage, inTemporaryFolder, usageOf } from './usage.ts'

export const measureMatching: Group = options =>
  inTemporaryFolder(async folder => {
    const donations = options.isSmall ? 10_000 : 1_000_000
    const file = path.join(folder, 'round.csv')
    await writeLargeRound(file, donations)
    const rules = ['--variant', 'linear', '--budget', `${10n ** 24n}`, '--cap-bps', '100', '--json']
    function match(checkout: string) {
      const command = [path.join(checkout, 'services/cli/src/main.ts'), 'fund', 'match']
      usageOf([...command, '--help'], folder) // fills the cache of compiled modules
      return usageOf([...command, '--input', file, ...rules], folder)
    }
    const { own, ratio } = await measureBoth(options, match, ({ cpuMs }) => cpuMs)
    return [{ what: `Match ${formatCount(donations)} donations to 1,000 projects`, figure: describeUsage(own), ratio }]
  })
