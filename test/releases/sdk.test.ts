import { spawnSync } from 'node:child_process'
import { mkdirSync } from 'node:fs'
import { expect } from 'chai'
import { writeContractTypes } from '../../scripts/contract-types.ts'
import { hasRecord, inFolder, readRecord } from './kept/workplace.ts'
import { releases } from './releases.ts'
import { listContracts, listEntries, type Sdk } from './sdk.ts'

/** Each must fail to compile, or the comparison sees nothing. */
const BREAKS = [
  'None<Lost<Old.BuyCoverParameters, Omit<New.BuyCoverParameters, "allowUnmeasured">>>',
  'None<Lost<Old.BuyCoverErrorCode, Exclude<New.BuyCoverErrorCode, "not-measured">>>',
  'None<Lost<{ a: { b?: string | bigint }[] }, { a: { b?: bigint }[] }>>',
  'Fits<Calls<typeof Old.buyCover>["args"], [unknown, New.BuyCoverParameters & { more: 1 }]>',
  'Fits<Partial<New.BuyCoverReturnType>, Readable<Calls<typeof Old.buyCover>["result"]>>',
]

/** A program that uses every export as the release declared it, one use a line. */
function writeCaller({ exports, declarations }: Sdk): string[] {
  const declared = Object.values(declarations).join('\n')
  const checks = exports.flatMap(({ name, kind, entry = '' }) => {
    if (kind === 'type') {
      const type = new RegExp(`\\b(?:interface|type) ${name}<\\w+(?: extends string)?>`).test(declared)
        ? `${name}<string>`
        : name
      return [`None<Lost<Old${entry}.${type}, New${entry}.${type}>>`]
    }
    const [was, now] = ['Old', 'New'].map(side => `Calls<typeof ${side}${entry}.${name}>`)
    return [
      `None<Lost<${was}, ${now}>>`,
      `Fits<${was}['args'], ${now}['args']>`,
      `Fits<${now}['result'], Readable<${was}['result']>>`,
    ]
  })
  return [
    ...[...new Set(exports.map(({ entry }) => entry ?? ''))].flatMap(entry => [
      `import type * as Old${entry} from './services/lib/src/${entry || 'index'}.js'`,
      `import type * as New${entry} from '../../../services/lib/src/${entry || 'index'}.ts'`,
    ]),
    "import type { Calls, Fits, Lost, None, Readable } from '../../../test/releases/sdk-types.ts'",
    ...exports
      .filter(one => one.isInBrowser)
      .map(({ name }) => `export type { ${name} } from '../../../services/lib/src/actions.ts'`),
    ...checks.map((check, n) => `export type Check${n} = ${check}`),
    ...BREAKS.flatMap((check, n) => ['// @ts-expect-error', `export type Break${n} = ${check}`]),
  ]
}

describe('the npm packages of earlier releases', () => {
  const recorded = releases.filter(release => hasRecord(release, 'sdk'))

  // In one program, because most of the time goes into today's types.
  it("have types whose callers compile against today's (long)", async () => {
    const config = {
      extends: '../../tsconfig.json',
      include: ['../../services/*/src/**/*.d.ts'],
      files: recorded.map(({ name }) => `${name}/caller.ts`),
      exclude: [],
    }
    const files: Record<string, string> = { 'tsconfig.json': JSON.stringify(config) }
    for (const release of recorded) {
      const sdk = readRecord<Sdk>(release, 'sdk')
      for (const [file, text] of Object.entries(sdk.declarations)) files[`${release.name}/${file}`] = text
      files[`${release.name}/caller.ts`] = writeCaller(sdk).join('\n')
    }
    const compile = async (cwd: string) =>
      spawnSync(process.execPath, ['node_modules/typescript-native/bin/tsc', '-p', cwd, '--checkers', '1'], {
        encoding: 'utf8',
      })
    mkdirSync('.nexus', { recursive: true })
    const { status, stdout, stderr } = await inFolder(files, compile, '.nexus')
    const quote = (_: string, file: string, line: string) =>
      `\n${file}: ${files[file]?.split('\n')[Number(line) - 1]}\n`
    expect(status, stdout.replace(/\S*\/(\w+\/caller\.ts)\((\d+),\d+\)/g, quote) + stderr).to.equal(0)
  })

  it('keep their entries, ABIs and TypeChain factories (long)', async () => {
    const now = await inFolder({}, async dist => {
      writeContractTypes(dist)
      return listContracts(dist)
    })
    expect(recorded).not.to.have.length(0)
    for (const release of recorded) {
      const { entries, contracts } = readRecord<Sdk>(release, 'sdk')
      expect(listEntries('.'), release.name).to.include.members(entries)
      expect(contracts).to.include.members(['coverPoolsAbi', 'CoverPools__factory'])
      expect(
        contracts.filter(name => !now.includes(name)),
        release.name,
      ).to.deep.equal([])
    }
  })
})
