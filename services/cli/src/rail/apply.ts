import { action } from '../shared/define.ts'
import { sending } from '../shared/example.ts'
import { flag, optional, withDefault } from '../shared/fields.ts'
import { lookOptions } from '../shared/look.ts'
import { writeOptions } from '../shared/transact.ts'

const args = {
  file: withDefault(optional('file', "The rail's file, described in docs/reference/rail-file.md"), 'rail.json'),
}

export const plan = action({
  description:
    'Show how a rail differs from its file, which votes that takes and when, and who acts next. It changes nothing, and needs no key.',
  example: 'rail.json',
  args,
  options: lookOptions,
  run: async input => (await import('./run-apply.ts')).showPlan(input),
})

export const apply = action({
  description:
    "Do what a rail's file needs now: open pools, propose the rest to the members or the seats, and finish what they have passed. It is safe to repeat.",
  example: `rail.json ${sending}`,
  args,
  options: {
    allowUnmeasured: flag(
      'Give payees their covers although operators will not measure them, so that they may never pay',
    ),
    ...writeOptions,
  },
  run: async input => (await import('./run-apply.ts')).runApply(input),
})
