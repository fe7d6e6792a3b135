import { readFileSync } from 'node:fs'
import path from 'node:path'
import { Interface, ZeroAddress } from 'ethers'
import { network } from 'hardhat'
import solc from 'solc'

const SOURCE = 'src/contracts/core/AllocationManager.sol'
const WHOLE = 10n ** 18n

/** Answers 1 to every call: yes, or one share. */
const SAYS_YES = '0x600a600c600039600a6000f3600160005260206000f3'

const abi = new Interface([
  'function updateAVSMetadataURI(address avs, string uri)',
  'function createOperatorSets(address avs, (uint32 id, address[] strategies, address slasher)[] sets)',
  'function setAllocationDelay(address operator, uint32 delay)',
  'function registerForOperatorSets(address operator, (address avs, uint32[] ids, bytes data) params)',
  'function modifyAllocations(address operator, ((address avs, uint32 id) set, address[] strategies, uint64[] magnitudes)[] params)',
  'function slashOperator(address avs, (address operator, uint32 id, address[] strategies, uint256[] wads, string description) params)',
])

/** Compiles with the settings of its `foundry.toml`. */
function compile(checkout: string): string {
  const input = {
    language: 'Solidity',
    sources: { [SOURCE]: { content: readFileSync(path.join(checkout, SOURCE), 'utf8') } },
    settings: {
      remappings: [
        '@openzeppelin/=lib/openzeppelin-contracts-v4.9.0/',
        '@openzeppelin-upgrades/=lib/openzeppelin-contracts-upgradeable-v4.9.0/',
      ],
      optimizer: { enabled: true, runs: 200 },
      outputSelection: { [SOURCE]: { AllocationManager: ['evm.bytecode.object'] } },
    },
  }
  const read = (file: string) => ({ contents: readFileSync(path.join(checkout, file), 'utf8') })
  const output = JSON.parse(solc.compile(JSON.stringify(input), { import: read }))
  const code = output.contracts?.[SOURCE]?.AllocationManager?.evm.bytecode.object
  if (code) return `0x${code}`
  const error = output.errors?.find((one: { severity: string }) => one.severity === 'error')
  throw new Error(`cannot compile ${path.join(checkout, SOURCE)}: ${error?.formattedMessage ?? 'no bytecode'}`)
}

/**
 * Gas of taking the whole stake of two operators, one after the other, in EigenLayer 1.9. `checkout` is a folder with its repository and
 * submodules. Only its AllocationManager runs, and without a proxy. The contracts around it do nothing, so a real chain takes more.
 */
export async function slashInEigenLayer(checkout: string): Promise<number[]> {
  const code = compile(checkout)
  const { ethers } = await network.create()
  const [owner, first, second] = await ethers.getSigners()
  if (!owner || !first || !second) throw new Error('too few accounts')
  const deploy = async (data: string) => (await (await owner.sendTransaction({ data })).wait())?.contractAddress ?? ''
  const others = await deploy(SAYS_YES)
  // its views, DelegationManager, EIGEN's strategy, pausers and permissions; no delays
  const constructorArguments = ethers.AbiCoder.defaultAbiCoder().encode(
    [...Array(5).fill('address'), 'uint32', 'uint32'],
    [...Array(5).fill(others), 0, 0],
  )
  const manager = await deploy(ethers.concat([code, constructorArguments]))
  const call = async (name: string, args: unknown[]) => {
    const receipt = await (
      await owner.sendTransaction({ to: manager, data: abi.encodeFunctionData(name, args) })
    ).wait()
    return Number(receipt?.gasUsed)
  }

  const strategies = [ZeroAddress.replace(/0$/, '1')]
  await call('updateAVSMetadataURI', [others, ''])
  await call('createOperatorSets', [others, [[0, strategies, owner.address]]])
  const operators = [first.address, second.address]
  for (const operator of operators) {
    await call('setAllocationDelay', [operator, 0])
    await call('registerForOperatorSets', [operator, [others, [0], '0x']])
    await call('modifyAllocations', [operator, [[[others, 0], strategies, [WHOLE]]]])
  }
  const gas: number[] = []
  for (const operator of operators)
    gas.push(await call('slashOperator', [others, [operator, 0, strategies, [WHOLE], '']]))
  return gas
}
