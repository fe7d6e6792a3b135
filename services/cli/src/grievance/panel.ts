/** Commands for the arbiters of a panel. */

import { hashReason } from '@nexus/actions/reasons'
import { commitRuling, recuseFromCase, revealRuling } from '@nexus/governance/grievance/actions/panel'
import { rulingText } from '@nexus/governance/grievance/ruling'
import { inputError } from '@nexus/kit/errors'
import { z } from 'zod'
import { declaredCommand } from '../shared/declared.ts'
import { flag, optional, optionalList, required } from '../shared/fields.ts'
import { readJson, readText } from '../shared/files.ts'
import { onCase, showCase } from './declared.ts'
import { caseArgument, hex32, keep, newSalt, plain, requireNew } from './options.ts'

const recuse = declaredCommand(recuseFromCase, {
  ...onCase,
  description: 'Leave your seat on a panel, before you commit to a ruling. Only arbiters of the panel can do this.',
})

const commit = declaredCommand(commitRuling, {
  ...onCase,
  description:
    'Commit to a ruling without revealing it, so that arbiters decide independently. Only arbiters of the panel can do this.',
  example: '17 --file ruling.json --uphold 3 --remedies apology --reasons-file reasons.md',
  keys: { outcome: null, quarters: null, reasonsHash: null, salt: null },
  inputs: {
    ...caseArgument,
    file: required('file', 'New file to save the ruling and its salt in. `nexus complaint reveal` needs it'),
    dismiss: flag('Dismiss the case'),
    uphold: optional(
      'quarters',
      'Instead of --dismiss: uphold the case and award this many quarters of the claimed compensation, 0 to 4',
    ),
    remedies: optionalList('names', 'With --uphold: remedies to order, of those that the complainant asked for'),
    reasonsFile: required('file', 'Reasons for the ruling (UTF-8). Their hash is revealed with the ruling'),
  },
  async read({ file, dismiss, uphold, reasonsFile, dryRun }) {
    if ((dismiss === undefined) === (uphold === undefined))
      throw inputError('usage', 'the ruling is missing: give either --dismiss or --uphold QUARTERS')
    if (!dryRun) requireNew(file)
    const reasonsHash = hashReason(await readText(reasonsFile))
    return { outcome: dismiss ? 'dismissed' : 'upheld', quarters: uphold, reasonsHash, salt: newSalt() }
  },
  show: ({ input: { caseId, file }, planned: { vote, commitment } }, deps) =>
    showCase(deps, caseId, {
      // A commitment that cannot be revealed costs a penalty, so the file is written first.
      before: () => keep(file, `${JSON.stringify(plain(vote), null, 2)}\n`),
      effects: { commitment, ruling: rulingText(vote.ruling), file },
      rows: [
        ['ruling', rulingText(vote.ruling)],
        ['saved in', `${file}; keep it, you need it to reveal the ruling`],
      ],
    }),
})

const rulingFile = z.strictObject({
  caseId: z.string(),
  instance: z.int(),
  arbiter: z.string(),
  ruling: z.int().min(0).max(255),
  reasonsHash: hex32,
  /** The web app saves them too. */
  reasons: z.string().optional(),
  salt: hex32,
})

const reveal = declaredCommand(revealRuling, {
  ...onCase,
  description: 'Reveal the ruling that you committed to. An arbiter who does not reveal in time is penalised.',
  example: '17 --file ruling.json',
  keys: { ruling: null, reasonsHash: null, salt: null },
  inputs: { ...caseArgument, file: required('file', 'File that `nexus complaint commit` wrote') },
  async read({ caseId, file }) {
    const parsed = rulingFile.safeParse(await readJson(file))
    if (!parsed.success)
      throw inputError(
        'bad-ruling-file',
        `${file} is not a ruling file: use the one that \`nexus complaint commit\` wrote`,
      )
    const { caseId: saved, ruling, reasonsHash, salt } = parsed.data
    if (saved !== `${caseId}`)
      throw inputError('other-case', `${file} has the ruling for case ${saved}, not for case ${caseId}`, {
        caseId: saved,
      })
    return { ruling, reasonsHash, salt }
  },
  show: ({ values: { caseId, ruling, reasonsHash } }, deps) =>
    showCase(deps, caseId, {
      rows: [
        ['ruling', rulingText(ruling)],
        ['reasons hash', reasonsHash],
      ],
    }),
})

export const panel = { recuse, commit, reveal }
