/** Which systems a network file names, and what each of them needs in it. */
import { resolveSystems, toSystemsField } from '@nexus/chain/system-choice'
import type { System } from '@nexus/chain/systems'
import type { WrittenParameters } from '../network/parameters.ts'
import { readPath } from './overlay.ts'
import type { NetworkFile } from './schema.ts'

/** A file that names none has every system that it can run. */
export const listWantedSystems = ({ systems, operators }: NetworkFile): System[] =>
  resolveSystems(systems ?? (operators.length > 0 ? undefined : ['rounds', 'rails', 'nvm']))

/** Says whether the file asks for a server. Every node has a keeper. */
export const needsNode = ({ operators, keeper, gasPayer, contacts }: NetworkFile): boolean =>
  operators.length > 0 || (keeper ?? gasPayer ?? contacts) !== undefined

export const toParameters = (file: NetworkFile): WrittenParameters => ({
  ...file.rules,
  ...toSystemsField(listWantedSystems(file)),
  version: 2,
  preset: 'public',
  asset: file.token,
  postedResults: {},
})

const ORACLE_FIELDS = ['operators', 'feeds', 'mirrors', 'arbiters', 'arbiterIssuers', 'generations'] as const
const COVER_FIELDS = ['payments', 'desk', 'trustee'] as const

const NO_UPGRADE =
  'only a network with the oracle can be upgraded: remove "generations". For newer contracts, deploy a new network in another folder; this one keeps working'

/** The fields that the oracle needs, each with an example. */
const oracleNeeds = {
  operators: 'four or more like { "name": "operator-1", "url": "https://node.example.org:7421" }',
  'rules.operatorBond': 'an amount such as "10000 USDC"',
  'rules.accuserReward': 'an amount such as "50 USDC"',
  'rules.disputeBond': 'an amount such as "500 USDC"',
}

/** Lists the fields that the file's systems lack, and those that belong to other systems. @param json as it was written */
export function checkSystems(file: NetworkFile, json: unknown): string[] {
  const wanted = listWantedSystems(file)
  const has = (field: string) => readPath(json, field.split('.')) !== undefined
  const listStray = (system: System, fields: readonly string[]) =>
    (wanted.includes(system) ? [] : fields.filter(has)).map(field =>
      field === 'generations'
        ? NO_UPGRADE
        : `"${field}" needs the system "${system}": add that to "systems", or remove the field`,
    )
  const problems = [...listStray('oracle', ORACLE_FIELDS), ...listStray('covers', COVER_FIELDS)]
  if (wanted.includes('oracle'))
    for (const [field, example] of Object.entries(oracleNeeds))
      if (!has(field)) problems.push(`${field} is missing: the oracle needs ${example}`)
  if ((wanted.includes('oracle') || needsNode(file)) && !has('funding'))
    problems.push('funding is missing: say what each service gets for gas, such as { "gas": "0.05" }')
  return problems
}

/**
 * Returns the part of a file that can be applied while the oracle's contracts wait for their roles. The keeper comes at once: its key
 * marks the node's machine, so that the operators' keys are not made on the laptop of whoever signs last.
 */
export function withoutOracle(file: NetworkFile): NetworkFile {
  const rest = { ...file }
  for (const field of [...ORACLE_FIELDS, ...COVER_FIELDS]) if (field !== 'operators') delete rest[field]
  return { ...rest, operators: [], keeper: file.keeper ?? {} }
}
