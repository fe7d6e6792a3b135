/** Reads what a register of residents shows to everybody. */

import type { PlannedCall } from '@nexus/actions/planned-call'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { residentRegisterAbi } from '@nexus/chain/abi/ResidentRegister'
import { roundFactoryAbi } from '@nexus/chain/abi/RoundFactory'
import { listRoundFactories } from '@nexus/chain/generations'
import { inputError } from '@nexus/kit/errors'
import { readEvents } from '@nexus/runtime/events/read'
import { revertDataOf } from '@nexus/runtime/rpc/failures'
import { type Address, type ContractFunctionArgs, type ContractFunctionName, ContractFunctionZeroDataError } from 'viem'

export interface Register {
  address: Address
  clerk: Address
  /** Can replace the clerk. */
  council: Address
  /** Gets unused credits. */
  treasury: Address
  /** `residents` is `enrolled` less `left`. The letters count those of leavers too. */
  counts: { residents: number; enrolled: number; left: number; lettersUsed: number; lettersReplaced: number }
  /** The rounds with credits, oldest first. */
  rounds: readonly Address[]
}

export const registerAt = (address: Address) => ({ address, abi: residentRegisterAbi }) as const

export const registerCall = <Name extends ContractFunctionName<typeof residentRegisterAbi, 'nonpayable'>>(
  address: Address,
  functionName: Name,
  args: ContractFunctionArgs<typeof residentRegisterAbi, 'nonpayable', Name> & readonly unknown[],
): PlannedCall => ({ label: functionName, ...registerAt(address), functionName, args })

/** Whether a round's gate is a register of residents. A failed request throws. */
export const isRegister = ({ client }: Pick<Readable, 'client'>, gate: Address): Promise<boolean> =>
  client.readContract({ ...registerAt(gate), functionName: 'secretHash' }).then(
    () => true,
    error => {
      const isSilent = error instanceof Error && error.cause instanceof ContractFunctionZeroDataError // an account, or a Safe
      if (!isSilent && revertDataOf(error) === undefined) throw error
      return false
    },
  )

/** @throws NexusError `no-such-register` */
export const readRegister = (network: Readable, address: Address): Promise<Register> =>
  withChainErrors(async () => {
    const { client } = network
    if (!(await isRegister(network, address)))
      throw inputError('no-such-register', `${address} is not a register of residents`, { register: address })
    const register = registerAt(address)
    const [clerk, council, treasury, counts, rounds] = await Promise.all([
      client.readContract({ ...register, functionName: 'clerk' }),
      client.readContract({ ...register, functionName: 'council' }),
      client.readContract({ ...register, functionName: 'treasury' }),
      client.readContract({ ...register, functionName: 'counts' }),
      client.readContract({ ...register, functionName: 'creditRounds' }),
    ])
    return {
      address,
      clerk,
      council,
      treasury,
      counts: { residents: counts.enrolled - counts.left, ...counts },
      rounds,
    }
  })

/** The resident for whom an account votes, or null. */
export const readResident = ({ client }: Readable, register: Address, account: Address) =>
  withChainErrors(async () => {
    const id = await client.readContract({ ...registerAt(register), functionName: 'idOf', args: [account] })
    if (id === 0) return null
    const { hasLeft } = await client.readContract({ ...registerAt(register), functionName: 'residentOf', args: [id] })
    return { id, hasLeft }
  })

/** The clerks of an account's registers, among the gates of all rounds and the `known` registers. */
export const listClerks = (network: Readable, account: Address, known: readonly Address[]): Promise<Address[]> =>
  withChainErrors(async () => {
    const clerks: Address[] = []
    for (const gate of new Set([...known, ...(await listGates(network))]))
      if ((await isRegister(network, gate)) && (await readResident(network, gate, account)))
        clerks.push(await network.client.readContract({ ...registerAt(gate), functionName: 'clerk' }))
    return clerks
  })

async function listGates({ client, manifest }: Readable): Promise<Address[]> {
  if (!manifest.funding) return []
  const opened = await readEvents(client, {
    address: manifest.earlier ? listRoundFactories(manifest) : manifest.funding.factory,
    abi: roundFactoryAbi,
    eventName: 'RoundOpened',
    fromBlock: BigInt(manifest.deployedAtBlock),
    strict: true,
  } as const)
  return opened.map(({ args }) => args.gate)
}
