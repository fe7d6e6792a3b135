/** Commands for the parties of a case, and steps that anyone can take. */

import { amountText } from '@nexus/actions/asset'
import { readGrievanceToken } from '@nexus/governance/grievance/accounts'
import { advanceCase } from '@nexus/governance/grievance/actions/advance'
import { answerCase, appealCase, takeOverCase, withdrawCase } from '@nexus/governance/grievance/actions/parties'
import { statisticsOf, viewCase } from '@nexus/governance/grievance/case'
import { nextStep } from '@nexus/governance/grievance/next'
import { saltedHash } from '@nexus/governance/grievance/settlement'
import { inputError } from '@nexus/kit/errors'
import { declaredCommand } from '../shared/declared.ts'
import { optional, orName, required, withDefault } from '../shared/fields.ts'
import { readBytes, readText } from '../shared/files.ts'
import { query } from '../shared/query.ts'
import { parseHash } from '../shared/release.ts'
import { parseAepId } from '../shared/suite.ts'
import { transaction } from '../shared/transaction.ts'
import { onCase, paying, showCase } from './declared.ts'
import { open } from './open.ts'
import { caseArgument, keep, newSalt, PACK, parseRail, planOnCase, requireNew } from './options.ts'
import { caseDocument, caseText } from './text.ts'

const show = query({
  description: 'Show a case: what happens next, by when and who can do it, and its history',
  example: '17',
  args: caseArgument,
  async read({ caseId }, network) {
    const view = await viewCase(network, caseId)
    const { token } = await readGrievanceToken(network)
    return { view, next: await nextStep(network, view), token }
  },
  json: ({ view, next }) => caseDocument(view, next),
  text: ({ view, next, token }) => caseText(view, next, token),
})

const stats = query({
  description: 'Count the cases of a rail by outcome',
  example: '--rail 1',
  options: {
    rail: withDefault(
      orName(optional('n', 'Number of the rail; 0 for cases that concern no rail', parseRail), 'rail'),
      '0',
    ),
  },
  read: ({ rail }, network) => statisticsOf(network, rail),
  text: counts =>
    Object.entries(counts)
      .map(([name, value]) => `${name.padEnd(12)} ${value}`)
      .join('\n'),
})

const answer = declaredCommand(answerCase, {
  ...onCase,
  description: 'Answer a case. Only its respondent can do this.',
  example: '17 --answer-file answer.txt',
  keys: { answerHash: null },
  inputs: {
    ...caseArgument,
    answerFile: required('file', 'Text of the answer (UTF-8). Only a salted hash of it goes on chain'),
    saltFile: optional(
      'file',
      'New file to save the salt in (default: the answer file with .salt added). Keep it: the arbiters need it to check the answer',
    ),
  },
  async read({ answerFile, saltFile = `${answerFile}.salt` }) {
    const salt = newSalt()
    requireNew(saltFile)
    return { answerHash: saltedHash(await readText(answerFile), salt), salt, saltFile }
  },
  show: ({ input, read: { answerHash, salt, saltFile } }, deps) =>
    showCase(deps, input.caseId, {
      before: () => keep(saltFile, `${salt}\n`),
      effects: { answerHash },
      rows: [['answer hash', `${answerHash}, salt in ${saltFile}`]],
    }),
})

const cite = transaction({
  description:
    'Submit evidence for the arbiters: a file such as a photo, or an evidence pack. Only the parties can do this.',
  example: '17 --file gauge.jpg',
  args: caseArgument,
  options: {
    file: optional('file', 'File to submit. Only a salted hash of it goes on chain; show the arbiters the file'),
    saltFile: optional('file', 'New file to save the salt in (default: the file with .salt added)'),
    aep: optional('id', 'Instead of --file: ID of an anchored evidence pack', parseHash),
    hash: optional('hash', 'Instead of --file: salted hash that you computed yourself', parseHash),
  },
  async plan({ caseId, file, saltFile = `${file}.salt`, aep, hash }, { network }) {
    if ([file, aep, hash].filter(one => one !== undefined).length !== 1)
      throw inputError('usage', 'give the evidence in one way: --file FILE, --aep ID or --hash HASH')
    const salt = newSalt()
    if (file !== undefined) requireNew(saltFile)
    const exhibit = file === undefined ? (aep ?? hash) : saltedHash(await readBytes(file), salt)
    const plan = await planOnCase(network, caseId, 'Submit evidence', {
      contract: 'GrievanceRail',
      function: aep ? 'citeEvidence' : 'commitEvidence',
      args: [caseId, exhibit],
    })
    if (file === undefined) return plan
    return {
      ...plan,
      before: () => keep(saltFile, `${salt}\n`),
      rows: [...plan.rows, ['evidence', `${file}, hash ${exhibit}, salt in ${saltFile}`]],
    }
  },
})

const strike = transaction({
  description: 'Record that a cited evidence pack has become void. Anyone can do this.',
  example: `17 --aep ${PACK}`,
  args: caseArgument,
  options: { aep: required('id', 'ID of the evidence pack', parseAepId) },
  plan: ({ caseId, aep }, { network }) =>
    planOnCase(network, caseId, 'Record that evidence is void', {
      contract: 'GrievanceRail',
      function: 'strikeEvidence',
      args: [caseId, aep],
    }),
})

const appeal = declaredCommand(appealCase, {
  ...onCase,
  ...paying,
  description:
    'Appeal a ruling to a larger panel, which decides for good. Anyone can do this, for a bond; contracts of earlier versions accept only the parties.',
  async show({ input, planned: { bondAssets, appealWarning: warning } }, deps) {
    const { token } = await readGrievanceToken(deps.network)
    const bond = `${amountText(bondAssets, token)}; the complainant or the filer gets it back if the second panel gives more, and anybody else if it gives less`
    return showCase(deps, input.caseId, {
      effects: { bondAssets, ...(warning && { warning }) },
      rows: [['bond', bond]],
    })
  },
})

export const cases = {
  show,
  stats,
  open,
  answer,
  'take-over': declaredCommand(takeOverCase, {
    ...onCase,
    description: 'Take over a case that somebody else opened for you. Only the complainant can do this.',
  }),
  withdraw: declaredCommand(withdrawCase, {
    ...onCase,
    description:
      'Withdraw a case before the draw of its panel begins. The bond goes back to whoever filed the case. Only the complaining side can do this.',
  }),
  advance: declaredCommand(advanceCase, {
    ...onCase,
    description: 'Move a case to its next state once its deadline has passed. Anyone can do this.',
    sender: 'anyone',
  }),
  cite,
  strike,
  appeal,
}
