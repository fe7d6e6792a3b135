import { easAbi } from '@nexus/chain/eas'
import { inputError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import { flag, optional, orName, required, withDefault } from '../shared/fields.ts'
import { readJson } from '../shared/files.ts'
import { withChainErrors } from '../shared/network.ts'
import { rows } from '../shared/output.ts'
import { transaction } from '../shared/transaction.ts'
import { byMember } from './options.ts'

export const attest = transaction({
  description:
    "Sign the height of a funded project, such as a dyke, so that a rail can move its trigger. Only the project's independent engineer can.",
  example: 'dyke --holds "4.4 m"',
  args: { project: required('project', "Its name in the rail's file") },
  options: {
    holds: optional('level', "The level of the rail's signal that you have found it to withstand"),
    withdraw: flag('Take your signature back'),
    file: withDefault(optional('file', "The rail's file"), 'rail.json'),
    rail: orName(optional('number', "Number of the rail (default: the file's)"), 'rail'),
  },
  ...byMember,
  abi: easAbi,
  async plan({ project, holds = null, withdraw = false, file, rail }, { network, account }) {
    if ((holds === null) !== withdraw) throw inputError('usage', 'give either --holds with a level, or --withdraw')
    const { planSignature, readScene } = await import('@nexus/deploy/rail/projects')
    const json = await readJson(file)
    const scene = await withChainErrors(() => readScene(network, json, file, rail))
    const { statement, calls } = await withChainErrors(() => planSignature(scene, account.address, project, holds))
    const text = rows(`${withdraw ? 'Withdraw your signature on' : 'Sign'} the height of ${printable(project)}`, [
      ['rail', `${scene.rail.id}, ${printable(scene.rail.name)}`],
      ['built by', statement.applicant],
      ['withstands', printable(`${statement.holds} of ${statement.signal}`)],
      ...statement.gauges.map(site => ['at the gauge', site] as const),
      ['protects', printable(statement.protects.join(', '))],
    ])
    const plan = { calls, effects: { rail: `${scene.rail.id}`, ...statement }, text }
    if (calls.length > 0) return plan
    return { ...plan, unsentText: withdraw ? 'You have no valid signature on it.' : 'You have signed this already.' }
  },
})
