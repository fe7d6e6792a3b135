/** Gives tests and Hardhat the artifacts that `npm run build` has committed. */
import { copyFileSync, existsSync, globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import type { ErrorFragment } from 'ethers'
import type { Artifact } from 'hardhat/types/artifacts'
import type { HardhatPlugin } from 'hardhat/types/plugins'
import type { Abi, Hex } from 'viem'
import { readCompiler } from '../../services/chain/src/compiler.ts'
import { contracts, isFrozen } from '../../services/chain/src/contracts.ts'

const root = path.resolve(import.meta.dirname, '../..')
/** The second has what only tests need: mocks, examples and interfaces. */
const FOLDERS = ['services/chain/generated/artifacts', 'test/generated/artifacts']

function findFile(name: string): string {
  const file = FOLDERS.map(folder => path.join(root, folder, `${name}.json`)).find(existsSync)
  if (!file) throw new Error(`no artifact of "${name}" is committed: check the name, or run \`npm run build\``)
  return file
}

export const readCommittedArtifact = (name: string): Omit<Artifact<Abi>, `deployed${string}`> & { bytecode: Hex } =>
  JSON.parse(readFileSync(findFile(name), 'utf8'))

/** Adds the fields that only Hardhat needs. */
function readForHardhat(name: string): Artifact {
  const artifact = readCommittedArtifact(name)
  const { runtimeAt = 0, runtimeBytes = 0 } = readCompiler().contracts[name] ?? {}
  const runtime = artifact.bytecode.slice(2).slice(2 * runtimeAt, 2 * (runtimeAt + runtimeBytes))
  return { ...artifact, deployedBytecode: `0x${runtime}`, deployedLinkReferences: {} }
}

const listNames = () => globSync(`{${FOLDERS.join()}}/*.json`, { cwd: root }).map(file => path.parse(file).name)

let errorsBySelector: Map<string, ErrorFragment> | undefined

/** Hardhat knows the custom errors only of contracts that it has compiled. */
async function nameCustomError(message: string): Promise<string> {
  const { AbiCoder, ErrorFragment } = await import('ethers')
  errorsBySelector ??= new Map(
    listNames()
      .flatMap(name => readCommittedArtifact(name).abi.filter(({ type }) => type === 'error'))
      .map(entry => ErrorFragment.from(entry))
      .map(error => [error.selector, error]),
  )
  return message.replace(/an unrecognized custom error \(return data: (0x\w{8})(\w*)\)/, (text, selector, data) => {
    const error = errorsBySelector?.get(selector)
    if (!error || data.length < 64 * error.inputs.length) return text
    return `custom error '${error.name}(${AbiCoder.defaultAbiCoder().decode(error.inputs, `0x${data}`).join(', ')})'`
  })
}

/**
 * Lets Hardhat use contracts by name without compiling them: `ethers.deployContract('CoverBook', …)` works and has types.
 * It must come before the TypeChain plugin in the list of plugins.
 */
export const committedArtifacts = (which: 'all' | 'frozen'): HardhatPlugin => ({
  id: 'committed-artifacts',
  hookHandlers: {
    hre: async () => ({
      default: async () => ({
        async created(_, { artifacts }) {
          const readCompiled = artifacts.readArtifact.bind(artifacts)
          const readArtifact = async (name: string) =>
            which === 'all' || isFrozen(name) ? readForHardhat(name.replace(/^.*:/, '')) : readCompiled(name)
          Object.assign(artifacts, { readArtifact })
        },
      }),
    }),
    network: async () => ({
      default: async () => ({
        onRequest: (context, connection, request, next) =>
          next(context, connection, request).catch(async error => {
            if (error instanceof Error) error.message = await nameCustomError(error.message)
            throw error
          }),
      }),
    }),
    solidity: async () => ({
      default: async () => ({
        async processArtifactsAfterSuccessfulBuild({ config }, artifactPaths) {
          for (const name of Object.keys(contracts).filter(isFrozen)) {
            // At the top of the folder: below it, Hardhat removes artifacts that have no source.
            const copy = path.join(config.paths.artifacts, `${name}.json`)
            copyFileSync(findFile(name), copy)
            // TypeChain gets this list next, and has no option for more files.
            ;(artifactPaths as string[]).push(copy)
          }
        },
      }),
    }),
  },
})

/** Has TypeChain write the types that it writes after a compilation. Their folders follow those of the artifacts. */
export async function writeCommittedTypes(): Promise<void> {
  const { config, hooks } = await import('hardhat')
  const files = listNames()
    .filter(name => !isFrozen(name))
    .map(name => {
      const artifact = readCommittedArtifact(name)
      const file = path.join(config.paths.artifacts, artifact.sourceName, `${name}.json`)
      mkdirSync(path.dirname(file), { recursive: true })
      writeFileSync(file, JSON.stringify(artifact))
      return file
    })
  const options = {} as never // neither TypeChain nor the plugin above reads the options of the build
  await hooks.runSequentialHandlers('solidity', 'processArtifactsAfterSuccessfulBuild', [files.sort(), [], options])
}
