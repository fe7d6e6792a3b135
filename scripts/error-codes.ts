/** Lists the error codes that the SDK can throw, and the errors of the contracts, as types. `npm run error-codes` writes them. */
import { globSync, readFileSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import path from 'node:path'

export const ERROR_CODES_FILE = 'services/lib/generated/error-codes.ts'

const IMPORT = /(?:\bfrom |\bimport\()'((?:\.{1,2}|@nexus)\/[^']+)'/g
/** The first argument of a function that makes an error, after an exit code. */
const THROWN = /\b(?:\w+Error|[rR]efus\w*|fail\w*|invalid|bad\w*)\(\s*(?:[\w.]*[eE]xitCode[\w.]*,\s*)?([^,()`]*),/g
const DECLARED = /export type \w+ErrorCode =((?:.*\n(?= {2}))*.*)/g
const CODE = /'([a-z][a-z0-9]+(?:-[a-z0-9]+)*)'/g
const CONTRACT_ERROR = /"name":"(\w+_\w+)","type":"error"/g

const capture = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map(([, found = '']) => found)

const renderUnion = (name: string, members: readonly string[]) =>
  `export type ${name} =\n${[...new Set(members)]
    .sort()
    .map(member => `  | '${member}'\n`)
    .join('')}`

/** The SDK imports the present list, so a code stays in it until somebody deletes it there. */
export function renderErrorCodes(): string {
  const entries = globSync(['services/lib/src/{index,testing}.ts', 'oracles/**/*.ts'])
  const files = new Set(entries.map(file => path.resolve(file)))
  const codes: string[] = []
  for (const file of files) {
    const text = readFileSync(file, 'utf8')
    for (const specifier of capture(text, IMPORT)) files.add(createRequire(file).resolve(specifier))
    codes.push(...capture([...capture(text, THROWN), ...capture(text, DECLARED)].join(), CODE))
  }
  const abis = globSync('services/chain/generated/abi/*.ts').map(file => readFileSync(file, 'utf8'))
  return [
    '// Written by scripts/error-codes.ts.',
    renderUnion('NexusErrorCode', codes),
    renderUnion('ContractErrorName', capture(abis.join(), CONTRACT_ERROR)),
  ].join('\n')
}

if (import.meta.main) writeFileSync(ERROR_CODES_FILE, renderErrorCodes())
