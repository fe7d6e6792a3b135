import path from 'node:path'
import { planDocument } from '@nexus/actions/documents'
import { readCharter } from '@nexus/governance/rail/charter'
import { refusePrivateCharter } from '@nexus/governance/rail/file/private-charter'
import { findClauses } from '@nexus/governance/rail/models'
import { assembleCharter, type CharterDeps } from '@nexus/governance/rail/rail-file'
import { readRail } from '@nexus/governance/rail/read'
import { group } from '../shared/define.ts'
import { optional, orName, required } from '../shared/fields.ts'
import { readDocument, readJson, writeJson } from '../shared/files.ts'
import { listed, rows } from '../shared/output.ts'
import { query } from '../shared/query.ts'
import { transaction } from '../shared/transaction.ts'
import { wordingRows } from '../shared/wording.ts'
import { RAIL, railIn, railOptions } from './options.ts'

export const charterDeps = (railFile: string): CharterDeps => ({
  readText: name => readDocument(path.resolve(path.dirname(railFile), name)),
  findClauses,
})

const show = query({
  description: 'Show the charter of a rail, each clause with the rule that enforces it',
  example: '1',
  args: { named: orName(optional('rail', RAIL), 'rail') },
  options: railOptions,
  read: async ({ named, rail }, network) =>
    readCharter(network, await readRail(network, await railIn(network, named ?? rail))),
  text: charter =>
    rows(`Charter ${charter.hash}`, [
      ...wordingRows(charter),
      ...listed('next', charter.status === 'missing' ? ['nexus rail charter publish --terms FILE'] : []),
    ]),
})

const publish = transaction({
  description: "Assemble the charter of a rail's file, and publish its text on chain. Anyone can do this.",
  example: '--terms rail.json',
  options: {
    terms: required('file', 'The file of the rail, as for `nexus rail open`'),
    out: optional(
      'file',
      'For an amendment: write the call that adopts this charter, for `nexus rail propose --calls`',
    ),
  },
  sender: 'anyone',
  exportable: true,
  async plan({ terms, out, dryRun }, { network }) {
    const file = await readJson(terms)
    const charter = await assembleCharter(file, charterDeps(terms))
    await refusePrivateCharter(network, charter, file)
    const { wording, bytes, hash } = charter
    const calls = await planDocument(network, 'the charter', bytes)
    if (out && !dryRun) await writeJson(out, [{ contract: 'RailBook', function: 'setCharter', args: [hash] }])
    const text = rows(calls.length > 0 ? 'Publish a charter' : 'This charter is published already', [
      ['hash', hash],
      ...listed(
        'clauses',
        wording.clauses.map(clause => `${clause.text} (${clause.enforcedBy})`),
      ),
    ])
    return { calls, effects: { charterHash: hash, ...wording }, text }
  },
})

export const charter = group('Publish and read the charter of a rail', { show, publish })
