import {
  type CharterDeps,
  findCharter,
  listCharters,
  onlyCharterName,
  viewCharter,
} from '@nexus/governance/legacy/charter/charter'
import { readNamedContracts } from '@nexus/governance/legacy/charter/names'
import { inputError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import type { Command } from 'commander'
import { build, group } from '../../shared/define.ts'
import { optional } from '../../shared/fields.ts'
import type { CommandNetwork } from '../../shared/network.ts'
import { query } from '../../shared/query.ts'
import { charterText, holderText } from './text.ts'

const CHARTER = 'Name or ID of the charter'

const withNames = async (network: CommandNetwork): Promise<CharterDeps> => ({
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

export function command(): Command {
  return build(
    'charter',
    group('Read charters: commitments in words, each linked to what enforces it on chain', {
      list,
      show,
    }),
  )
}
