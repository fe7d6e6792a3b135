import { readFileSync } from 'node:fs'
import { ensureDeployed, ensureSingletonFactory, placed, type Wiring } from '@nexus/runtime/chain/create2'
import { type Abi, type Address, type Hex, parseAbi } from 'viem'
import { enforcerAt, enforcers, manager } from './enforcers.ts'

const framework = new URL('../../../chain/generated/delegation.json', import.meta.url)
/** MetaMask's Delegation Framework, as its authors compiled it. */
const bytecodes: Readonly<Record<string, Hex>> = JSON.parse(readFileSync(framework, 'utf8'))

/** Could pause the manager, and keep owners from their purses: so it is an address without a key. */
const NOBODY: Address = '0x000000000000000000000000000000000000dEaD'
/** Of ERC-4337 0.7, at this address on every chain. */
const ENTRY_POINT: Address = '0x0000000071727De22E5E9d8BAf0edAc6f37da032'

const constructors: Readonly<Record<string, Abi>> = {
  DelegationManager: parseAbi(['constructor(address owner)']),
  MultiSigDeleGator: parseAbi(['constructor(address manager, address entryPoint)']),
  ERC1967Proxy: parseAbi(['constructor(address implementation, bytes data)']),
}

export function artifactOf(contract: string): { abi: Abi; bytecode: Hex } {
  const bytecode = bytecodes[contract]
  if (!bytecode) throw new Error(`${contract} is not in ${framework.pathname}`)
  return { abi: constructors[contract] ?? [], bytecode }
}

export const purseCode = placed(artifactOf('MultiSigDeleGator'), [manager, ENTRY_POINT]).address

/** Deploys what this chain does not have yet. Anyone can do this. */
export async function ensureFramework(wiring: Wiring): Promise<void> {
  await ensureSingletonFactory(wiring)
  const deploy = async (name: string, args: readonly unknown[], at: Address) => {
    const artifact = artifactOf(name)
    if (placed(artifact, args).address !== at) throw new Error(`the code of ${name} is not the one of ${at}`)
    await ensureDeployed(wiring, name, artifact, args)
  }
  await deploy('DelegationManager', [NOBODY], manager)
  await deploy('MultiSigDeleGator', [manager, ENTRY_POINT], purseCode)
  for (const name of enforcers) await deploy(name, [], enforcerAt[name])
}
