import { parseAmendment } from '@nexus/governance/legacy/charter/amendment'
import {
  type CharterDeps,
  carrierKinds,
  charterIdOf,
  findCharter,
  listCharters,
  onlyCharterName,
  viewCharter,
} from '@nexus/governance/legacy/charter/charter'
import { charterOf } from '@nexus/governance/legacy/charter/clauses'
import { readNamedContracts } from '@nexus/governance/legacy/charter/names'
import { inputError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import type { Command } from 'commander'
import { build, group } from '../../shared/define.ts'
import { optional, required } from '../../shared/fields.ts'
import { readJson } from '../../shared/files.ts'
import { type Network, reading } from '../../shared/network.ts'
import type { Row } from '../../shared/output.ts'
import { query } from '../../shared/query.ts'
import { reasonHashOf, reasonOptions } from '../../shared/reason.ts'
import { parseAddress } from '../../shared/suite.ts'
import { transaction } from '../../shared/transaction.ts'
import { charterText, holderText } from './text.ts'

const CHARTER = 'Name or ID of the charter'
const CHARTERING = 'Needs the role CHARTERING, which opens charters and names their keepers.'

const withNames = async (network: Network): Promise<CharterDeps> => ({
  ...network,
  ...(await readNamedContracts(network)),
})

const list = query({
  description: 'List the charters, with the version and the keeper of each',
  example: '',
  legacy: true,
  read: async (_, network) => listCharters(await withNames(network)),
  text: charters =>
    charters.length === 0
      ? 'No charters found.'
      : charters
          .map(
            one =>
              `${printable(one.name)}\n  version ${one.version}, clauses: ${one.clauses}, keeper: ${holderText(one.keeper)}`,
          )
          .join('\n'),
})

function parseVersionNumber(text: string): number {
  if (/^[1-9]\d{0,8}$/.test(text)) return Number(text)
  throw inputError('bad-version', `invalid --version "${text}": expected a whole number from 1`, { text })
}

const show = query({
  description:
    'Show the clauses of a charter, and for each one the functions, feeds and policies that enforce it and who controls them',
  example: '"River Rail" --version 2',
  legacy: true,
  args: { charter: optional('charter', `${CHARTER}. Not needed if there is only one`) },
  options: { version: optional('n', 'Show this version (default: the latest)', parseVersionNumber) },
  async read({ charter, version }, network) {
    const deps = await withNames(network)
    return viewCharter(deps, await findCharter(network, charter ?? (await onlyCharterName(deps))), version)
  },
  text: charterText,
})

const open = transaction({
  description: `Open an empty charter and name its keeper. ${CHARTERING}`,
  example: '"River Rail" --keeper 0x70997970C51812dc3A010C7d01b50e0d17dc79C8',
  legacy: true,
  args: { name: required('name', 'Name of the new charter') },
  options: {
    keeper: required(
      'address',
      'Account that can amend the charter: the timelock of a rail, or the Safe',
      parseAddress,
    ),
  },
  sender: 'role',
  async plan({ name, keeper }) {
    const charterId = charterIdOf(name)
    return {
      title: 'Open a charter',
      calls: [{ contract: 'CharterRegistry', function: 'open', args: [name, keeper] }],
      effects: { charterId, name, keeper },
      rows: [
        ['name', name],
        ['id', charterId],
        ['keeper', keeper],
      ],
    }
  },
})

const changeKeeper = transaction({
  description: `Name another keeper for a charter. ${CHARTERING}`,
  example: '"River Rail" --keeper 0x3C44CdDdB6a900fa2b585dd299e03d12FA4293BC --reason "The rail has a new timelock"',
  legacy: true,
  args: { charter: required('charter', CHARTER) },
  options: {
    keeper: required('address', 'Account that can amend the charter from now on', parseAddress),
    ...reasonOptions,
  },
  sender: 'role',
  async plan(input, { network }) {
    const { keeper } = input
    const reasonHash = await reasonHashOf(input)
    const { charterId, name } = await reading(() => findCharter(network, input.charter))
    return {
      title: 'Change the keeper of a charter',
      calls: [{ contract: 'CharterRegistry', function: 'changeKeeper', args: [charterId, keeper, reasonHash] }],
      effects: { charterId, name, keeper, reasonHash },
      rows: [
        ['charter', name],
        ['keeper', keeper],
        ['reason', reasonHash],
      ],
    }
  },
})

const amend = transaction({
  description:
    'Add, reword or repeal clauses of a charter. Only its keeper can do this, with the role CHARTER_KEEPING.',
  example: '"River Rail" --file amendment.json --reason "Agreed by the members on 1 March"',
  legacy: true,
  args: { charter: required('charter', CHARTER) },
  options: {
    file: required(
      'file',
      'Amendment (JSON): {"clauses": [{"label", "text", "carriers"}]}. An empty text repeals the clause',
    ),
    ...reasonOptions,
  },
  sender: 'role',
  async plan(input, { network }) {
    const json = await readJson(input.file)
    const reasonHash = await reasonHashOf(input)
    const { charterId, name } = await reading(() => findCharter(network, input.charter))
    const { contracts } = await reading(() => readNamedContracts(network))
    const clauses = parseAmendment(json, contracts, network.manifest)
    const { version } = await reading(() => charterOf(network, charterId))
    return {
      title: 'Amend a charter',
      calls: [{ contract: 'CharterRegistry', function: 'amend', args: [charterId, version, clauses, reasonHash] }],
      effects: { charterId, name, version: version + 1, clauses, reasonHash },
      rows: [
        ['charter', `${name}, version ${version} → ${version + 1}`],
        ...clauses.map(
          (clause): Row => [
            clause.label,
            clause.text === ''
              ? 'repealed'
              : `${clause.text.length} characters, enforced by: ${clause.carriers.map(({ kind }) => carrierKinds[kind]).join(', ') || 'nothing on chain'}`,
          ],
        ),
        ['reason', reasonHash],
      ],
    }
  },
})

export function command(): Command {
  return build(
    'charter',
    group('Read and amend charters: commitments in words, each linked to what enforces it on chain', {
      list,
      show,
      open,
      'change-keeper': changeKeeper,
      amend,
    }),
  )
}
