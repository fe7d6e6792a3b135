/** Writes `nexus/abis` for viem and `nexus/typechain` for ethers 6. Both come from the committed artifacts: nothing is compiled. */
import { existsSync, globSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import path from 'node:path'
import ts from 'typescript'
import { write } from './bundle.ts'

const { join } = path.posix
const require = createRequire(import.meta.url)

interface Artifact {
  contractName: string
  sourceName: string
  abi: unknown[]
}

/** A frozen contract has an artifact and no source. */
const isCurrent = ({ sourceName }: Artifact): boolean => !sourceName.startsWith('contracts/') || existsSync(sourceName)

const currentContracts = (): Artifact[] =>
  globSync('services/chain/generated/artifacts/*.json')
    .sort()
    .map((file): Artifact => JSON.parse(readFileSync(file, 'utf8')))
    .filter(isCurrent)

/** `coverPoolsAbi`, `erc7913P256VerifierAbi` */
const abiName = (contract: string): string => `${contract.replace(/^(ERC|.)/, start => start.toLowerCase())}Abi`

const toDeclaration = (code: string): string => ts.transpileDeclaration(code, {}).outputText

/** TypeChain calls a nested struct by its name, which only the contract's own file declares. */
const withoutStructNames = (abi: Artifact['abi']): unknown =>
  JSON.parse(JSON.stringify(abi, (key, value) => (key === 'internalType' ? undefined : value)))

export function writeContractTypes(folder: string): void {
  const contracts = currentContracts()
  const abis = contracts.map(
    ({ contractName, abi }) => `export const ${abiName(contractName)} = ${JSON.stringify(abi)}`,
  )
  // The package has most ABIs as modules already, and a second copy would take 600 kB.
  const exported = contracts.map(({ contractName }, n) => {
    const module = `services/chain/generated/abi/${contractName}.js`
    const name = abiName(contractName)
    const hasIt =
      existsSync(join(folder, module)) && readFileSync(join(folder, module), 'utf8').includes(`const ${name} =`)
    return hasIt ? `export { ${name} } from '../${module}'` : abis[n]
  })
  write(join(folder, 'abis/index.js'), `${exported.join('\n')}\n`)
  write(
    join(folder, 'abis/index.d.ts'),
    toDeclaration(abis.map(line => `${line} as const\n`).join('')).replace(/\n +|(?<=:) /g, ''),
  )
  writeTypechain(contracts, join(folder, 'typechain'))
}

/** TypeChain's types, with factories that deploy a contract or attach to one. */
function writeTypechain(contracts: readonly Artifact[], folder: string): void {
  const { parse, extractDocumentation } = require('typechain')
  const { codegenContractTypings } = require('@typechain/ethers-v6/dist/codegen')
  const { generateInputTypes } = require('@typechain/ethers-v6/dist/codegen/types')
  const common = require.resolve('@typechain/ethers-v6/static/common.ts')
  write(join(folder, 'common.d.ts'), readFileSync(common, 'utf8'))
  const code = [
    "import { Contract, ContractFactory, Interface } from 'ethers'",
    "import * as abis from '../abis/index.js'",
    FACTORY,
  ]
  const types = [
    "import type { AddressLike, BigNumberish, BytesLike, ContractDeployTransaction, ContractFactory, ContractRunner, ContractTransactionResponse, Overrides } from 'ethers'",
    "import type * as abis from '../abis/index.js'",
  ]
  for (const { contractName: name, abi } of contracts) {
    const contract = parse(abi, name, extractDocumentation('{}'))
    const [creation] = parse(withoutStructNames(abi), name).constructor
    const inputs = generateInputTypes(creation?.inputs ?? [], { useStructs: false })
    const typings = codegenContractTypings(contract, { node16Modules: true })
    write(join(folder, `${name}.d.ts`), toDeclaration(typings).replace(/^ +/gm, ''))
    code.push(
      `import ${name} from '../services/chain/generated/artifacts/${name}.json' with { type: 'json' }`,
      `export const ${name}__factory = /* @__PURE__ */ factory(abis.${abiName(name)}, ${name})`,
    )
    types.push(
      `import type { ${name}, ${name}Interface } from './${name}.js'`,
      `export type { ${name}, ${name}Interface }`,
      `export declare class ${name}__factory extends ContractFactory {`,
      '  constructor(runner?: ContractRunner | null)',
      `  deploy(${inputs}overrides?: Overrides): Promise<${name} & { deploymentTransaction(): ContractTransactionResponse }>`,
      `  getDeployTransaction(${inputs}overrides?: Overrides): Promise<ContractDeployTransaction>`,
      `  connect(runner: ContractRunner | null): ${name}__factory`,
      `  static readonly abi: typeof abis.${abiName(name)}`,
      `  static readonly bytecode: \`0x\${string}\``,
      `  static createInterface(): ${name}Interface`,
      `  static connect(address: string, runner?: ContractRunner | null): ${name}`,
      '}',
    )
  }
  write(join(folder, 'index.js'), `${code.join('\n')}\n`)
  write(join(folder, 'index.d.ts'), `${types.join('\n')}\n`)
}

const FACTORY = `const factory = (abi, { bytecode }) => class extends ContractFactory {
  static abi = abi
  static bytecode = bytecode
  static createInterface = () => new Interface(abi)
  static connect = (address, runner) => new Contract(address, abi, runner)
  constructor(runner) {
    super(abi, bytecode, runner)
  }
  connect(runner) {
    return new this.constructor(runner)
  }
}`
