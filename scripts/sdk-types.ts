/** Writes the types and the page of the declared actions, and the names that calls can use. `npm run sdk-docs` runs this too. */
import { writeFileSync } from 'node:fs'
import type { ActionField } from '@nexus/actions/fields'
import { abis } from '@nexus/chain/abis'
import { messageText } from '@nexus/kit/message'
import type { Abi } from 'viem'
import { multiSendAbi, safeAbi } from '../services/governance/src/safe-abi.ts'
import { listActions } from '../services/lib/src/declared/catalogue.ts'

const HEADER = '// Written by scripts/sdk-types.ts.'

const TYPES = {
  address: 'Address',
  addresses: 'readonly Address[]',
  amount: 'Amount',
  code: 'Code',
  flag: 'boolean',
  number: 'number',
  reason: 'string',
  text: 'string',
  time: 'Time',
}

const renderUnion = (names: readonly string[]) => [...new Set(names)].map(name => `'${name}'`).join(' | ') || 'never'

function renderField([name, field]: [string, ActionField]): string {
  const type = field.type === 'choice' ? renderUnion(Object.keys(field.choices)) : TYPES[field.type]
  const notes = [field.hint && messageText(field.hint), field.type === 'reason' && 'It becomes public for ever.']
  const comment = [messageText(field.label), notes.filter(Boolean).join(' ')].filter(Boolean).join('. ')
  return `      /** ${comment} */\n      ${field.isOptional ? `${name}?: ${type} | undefined` : `${name}: ${type}`}\n`
}

function listAreas() {
  const actions = [...listActions()]
    .sort(([a], [b]) => a.localeCompare(b, 'en'))
    .map(([name, { about, who, fields }]) => ({
      name,
      description: `${messageText(about)} ${messageText(who)}`,
      fields: Object.entries(fields),
    }))
  return [...Map.groupBy(actions, ({ name }) => name.split('.')[0])]
}

function renderActionTypes(): string {
  const areas = listAreas().map(([area, actions]) => {
    const methods = actions.map(({ name, description, fields }) => {
      const args = fields.length > 0 ? `{\n${fields.map(renderField).join('')}    }` : 'Record<string, never>'
      return `    /** ${description} */\n    ${name.split('.')[1]}: ActionMethod<${args}>\n`
    })
    return `  ${area}: {\n${methods.join('')}  }\n`
  })
  return `${HEADER}
import type { Address } from 'viem'
import type { ActionMethod, Amount, Code } from '../src/declared/types.ts'
import type { Time } from '../src/time.ts'

export type NexusActions = {
${areas.join('')}}
`
}

function renderActionPage(): string {
  const tables = listAreas().map(([area, actions]) => {
    const rows = actions.map(({ name, description, fields }) => {
      const args = fields.map(([field, { isOptional }]) => `\`${field}${isOptional ? '?' : ''}\``)
      return `| \`${name}\` | ${args.join(', ')} | ${description} |\n`
    })
    return `## ${area}\n| Action | Arguments | Description |\n|---|---|---|\n${rows.join('')}`
  })
  return `# Declared actions

For builders: the actions that [\`nexusActions\` and \`writeAction\`](sdk.md#declared-actions) send. \`npm run sdk-docs\` generates this page from the code. \`?\` marks an optional argument.

${tables.join('\n')}`
}

function renderContractFunctions(): string {
  // `contractsOf` gives these names beside those of the artifacts.
  const named: Record<string, Abi> = {
    ...abis,
    OperatorBonds: [...abis.OperatorBonds, ...abis.EvidenceBonds],
    Asset: abis.TestStablecoin,
    Safe: safeAbi,
    MultiSendCallOnly: multiSendAbi,
  }
  const lines = Object.entries(named).map(([contract, abi]) => {
    const names = abi.flatMap(item =>
      item.type === 'function' && item.stateMutability.endsWith('payable') ? item.name : [],
    )
    return `  ${contract}: ${renderUnion(names)}\n`
  })
  return `${HEADER}\nexport interface ContractFunctions {\n${lines.join('')}}\n`
}

export const renderSdkTypes = (): Record<string, string> => ({
  'services/lib/generated/actions.ts': renderActionTypes(),
  'services/lib/generated/contract-functions.ts': renderContractFunctions(),
  'docs/reference/sdk-actions.md': renderActionPage(),
})

export function writeSdkTypes(): void {
  for (const [file, text] of Object.entries(renderSdkTypes())) writeFileSync(file, text)
}

if (process.argv[1] === import.meta.filename) writeSdkTypes()
