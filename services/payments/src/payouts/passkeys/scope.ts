import { distributionFactoryAbi } from '@nexus/chain/abi/DistributionFactory'
import { roundFactoryAbi } from '@nexus/chain/abi/RoundFactory'
import { inputError } from '@nexus/kit/errors'
import { readChain } from '@nexus/runtime/chain/chain'
import { type Address, decodeFunctionData, getContractAddress, type Hex, isAddressEqual, type PublicClient } from 'viem'
import type { Settings } from './config.ts'
import { accountsCallOf, type Order } from './order.ts'
import { hasRegisterCode, isResidentsCall } from './registers.ts'
import { isKnownGovernor, isVote } from './votes.ts'

/** Each call can cost requests to the endpoint. */
const MAX_CALLS = 8

/** Not `execute`: an order inside an order could call anything. */
const accountFunctions: readonly unknown[] = ['trust', 'support', 'stopRecovery']

/** A gas payer pays only for calls of Nexus. @throws NexusError `not-paid-for` */
export async function requireInScope(client: PublicClient, chain: Settings['chain'], { calls }: Order): Promise<void> {
  if (calls.length > MAX_CALLS) throw inputError('not-paid-for', `an order may have ${MAX_CALLS} calls at most`)
  const { accounts, contracts, registers = [], earlierFactories = [] } = chain

  const isRegister = async (to: Address) =>
    registers.some(one => isAddressEqual(one, to)) || hasRegisterCode(client, to)

  const isRound = async (to: Address, roundFactory: Address | undefined) =>
    roundFactory !== undefined &&
    client.readContract({ address: roundFactory, abi: roundFactoryAbi, functionName: 'isRound', args: [to] })

  /** A distribution is a clone (EIP-1167) of the first contract that its factory created. The same order may open it. */
  async function isDistribution(to: Address, distributionFactory: Address | undefined): Promise<boolean> {
    if (!distributionFactory) return false
    const original = getContractAddress({ from: distributionFactory, nonce: 1n }).slice(2).toLowerCase()
    const code = await client.getCode({ address: to })
    if (code) return code.startsWith(`0x363d3d373d3d3d363d73${original}5af43d82803e903d91602b57fd5bf3`)
    const terms = termsOpenedBy(calls.find(call => isAddressEqual(call.to, distributionFactory))?.data)
    if (!terms) return false
    const factory = { address: distributionFactory, abi: distributionFactoryAbi } as const
    return isAddressEqual(to, await client.readContract({ ...factory, functionName: 'addressOf', args: [terms] }))
  }

  async function isOfFactory(to: Address): Promise<boolean> {
    const newest = { rounds: chain.roundFactory, distributions: chain.distributionFactory }
    for (const { rounds, distributions } of [newest, ...earlierFactories])
      if ((await isRound(to, rounds)) || (await isDistribution(to, distributions))) return true
    return false
  }

  async function isKnownCall(to: Address, data: Hex): Promise<boolean> {
    if (isVote(data)) return isKnownGovernor(client, chain, to)
    return isResidentsCall(data) ? isRegister(to) : isOfFactory(to)
  }

  for (const { to, data } of calls) {
    const isPaid = isAddressEqual(to, accounts)
      ? accountFunctions.includes(accountsCallOf(data)?.functionName)
      : contracts.some(one => isAddressEqual(one, to)) || (await readChain(() => isKnownCall(to, data)))
    if (!isPaid) throw inputError('not-paid-for', `this gas payer does not pay for this call of ${to}`, { to })
  }
}

function termsOpenedBy(data: Hex = '0x') {
  try {
    const call = decodeFunctionData({ abi: distributionFactoryAbi, data })
    return call.functionName === 'open' ? call.args[0] : null
  } catch {
    return null
  }
}
