import { copyFileSync, readFileSync } from 'node:fs'
import path from 'node:path'
import type { Artifact } from 'hardhat/types/artifacts'
import type { HardhatPlugin } from 'hardhat/types/plugins'
import { readCompiler } from '../services/chain/src/compiler.ts'
import { contracts, isFrozen } from '../services/chain/src/contracts.ts'

const committedFile = (name: string) =>
  path.join(import.meta.dirname, '../services/chain/generated/artifacts', `${name}.json`)

/** The committed artifact, with the fields that only Hardhat needs. */
function readFrozenArtifact(name: string): Artifact {
  const artifact: Artifact = JSON.parse(readFileSync(committedFile(name), 'utf8'))
  const { runtimeAt = 0, runtimeBytes = 0 } = readCompiler().contracts[name] ?? {}
  const runtime = artifact.bytecode.slice(2).slice(2 * runtimeAt, 2 * (runtimeAt + runtimeBytes))
  return { ...artifact, deployedBytecode: `0x${runtime}`, deployedLinkReferences: {} }
}

/**
 * Lets Hardhat use the frozen contracts by name without compiling them: `ethers.deployContract('CoverBook', …)` works and has types.
 * It must come before the TypeChain plugin in the list of plugins.
 */
export const frozenArtifacts: HardhatPlugin = {
  id: 'frozen-artifacts',
  hookHandlers: {
    hre: async () => ({
      default: async () => ({
        async created(_, { artifacts }) {
          const readCompiled = artifacts.readArtifact.bind(artifacts)
          const readArtifact = async (name: string) => (isFrozen(name) ? readFrozenArtifact(name) : readCompiled(name))
          Object.assign(artifacts, { readArtifact })
        },
      }),
    }),
    solidity: async () => ({
      default: async () => ({
        async processArtifactsAfterSuccessfulBuild({ config }, artifactPaths) {
          for (const name of Object.keys(contracts).filter(isFrozen)) {
            // At the top of the folder: below it, Hardhat removes artifacts that have no source.
            const copy = path.join(config.paths.artifacts, `${name}.json`)
            copyFileSync(committedFile(name), copy)
            // TypeChain gets this list next, and has no option for more files.
            ;(artifactPaths as string[]).push(copy)
          }
        },
      }),
    }),
  },
}
