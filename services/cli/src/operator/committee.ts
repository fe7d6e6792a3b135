import { committeeCall, readRegistrations } from '@nexus/evidence/relayer/operator/registration'
import { parseUtcSeconds } from '@nexus/kit/time'
import { action } from '../shared/define.ts'
import { flag, required, requiredList } from '../shared/fields.ts'
import { emit } from '../shared/output.ts'

export const committee = action({
  description:
    'Print the call that announces a committee, for `nexus nvm open --calls`. It replaces the whole committee, so give the file of each member. Then list their stores with `nexus deploy stores`.',
  example: 'operators/*.json --active-from 2027-03-01T00:00:00Z > calls.json',
  args: { files: requiredList('file', 'operator.json of each member, as `nexus node add relayer` wrote it') },
  options: {
    activeFrom: required(
      'time',
      'When the committee takes over, such as 2027-03-01T00:00:00Z: at least one challenge window after the decision is executed',
      parseUtcSeconds,
    ),
    withoutBonds: flag('For a chain whose manifest lists no `operatorBonds`'),
  },
  run({ files, activeFrom, withoutBonds }) {
    emit(true, [committeeCall(readRegistrations(files), activeFrom, !withoutBonds)], () => '')
  },
})
