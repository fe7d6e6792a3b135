import { committeeCall, readRegistrations } from '@nexus/evidence/relayer/operator/registration'
import { parseUtcSeconds } from '@nexus/kit/time'
import { Command } from 'commander'
import { withExample } from '../shared/example.ts'
import { emit } from '../shared/output.ts'

export const committee = (): Command =>
  withExample(
    new Command('committee')
      .description(
        'Print the call that announces a committee, for `nexus nvm open --calls`. It replaces the whole committee, so give the file of each member. Then list their stores with `nexus deploy stores`.',
      )
      .argument('<file...>', 'operator.json of each member, as `nexus operator init` wrote it')
      .requiredOption(
        '--active-from <time>',
        'When the committee takes over, such as 2027-03-01T00:00:00Z: at least one challenge window after the decision is executed',
      )
      .option('--without-bonds', 'For a chain whose manifest lists no `operatorBonds`')
      .action((files: string[], { activeFrom, withoutBonds }: { activeFrom: string; withoutBonds?: true }) => {
        const call = committeeCall(readRegistrations(files), parseUtcSeconds(activeFrom), !withoutBonds)
        emit(true, [call], () => '')
      }),
    'operator committee operators/*.json --active-from 2027-03-01T00:00:00Z > calls.json',
  )
