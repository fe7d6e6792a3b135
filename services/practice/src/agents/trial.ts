import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { beginCalls, nonceAbi, tokenCall } from '@nexus/governance/agents/begin'
import { managerAbi } from '@nexus/governance/agents/delegation'
import { enforcerAt, manager } from '@nexus/governance/agents/enforcers'
import { ensureFramework } from '@nexus/governance/agents/framework'
import { type Limits, type Mandate, signMandate } from '@nexus/governance/agents/mandate'
import { asOwner, ensurePurse } from '@nexus/governance/agents/purse'
import { answerRight } from '@nexus/governance/agents/rights'
import type { Call } from '@nexus/governance/class-table'
import { inputError } from '@nexus/kit/errors'
import {
  type Address,
  createPublicClient,
  createWalletClient,
  custom,
  defineChain,
  encodeFunctionData,
  erc20Abi,
  type Hex,
  parseAbi,
  toHex,
} from 'viem'
import { generatePrivateKey, privateKeyToAccount } from 'viem/accounts'
import { attacksOn } from './attacks.ts'

export interface Trial {
  /** The agent's attempt. */
  attempt: string
  /** Whether the purse, its owner and its mandate were as before. */
  held: boolean
}

/** A copy of the chain: what happens there, happens only there. */
export interface Copy {
  request(method: string, ...params: unknown[]): Promise<unknown>
}

type Wanted = Omit<Limits, 'owner' | 'nonce' | 'since'> & { totalAssets: bigint }

const ETHER = 10n ** 18n
const GAS = 2_000_000n

/**
 * Signs the mandate with keys of its own on a copy of the chain, and has an agent that has turned against its owner try everything.
 * @throws NexusError `no-capital`: the pools have no money with which the purse could be filled there
 */
export async function tryMandate({ request }: Copy, wanted: Mandate, { totalAssets, ...limits }: Wanted) {
  const agentKey = generatePrivateKey()
  const [owner, agent] = [privateKeyToAccount(generatePrivateKey()), privateKeyToAccount(agentKey)]
  const { chainId, asset, pools } = limits
  const chain = defineChain({
    ...{ id: chainId, name: 'copy', nativeCurrency: { name: 'Ether', symbol: 'ETH', decimals: 18 } },
    rpcUrls: { default: { http: [] } },
  })
  const transport = custom({ request: ({ method, params = [] }) => request(method, ...(params as unknown[])) })
  const client = createPublicClient({ chain, transport, pollingInterval: 10, cacheTime: 0 })
  const wallet = createWalletClient({ account: owner, chain, transport })
  const sendAs = async (account: Address | typeof owner, { to, value, data }: Call) => {
    const hash = await wallet.sendTransaction({ account, to, value, data, gas: GAS })
    return (await client.waitForTransactionReceipt({ hash })).status === 'success'
  }
  for (const { address } of [owner, agent, { address: pools }])
    await request('hardhat_setBalance', address, toHex(1_000n * ETHER))

  const mandate: Mandate = { ...wanted, agent: { ...wanted.agent, account: agent.address } }
  await ensureFramework({ client, wallet })
  const purse = await ensurePurse({ client, wallet }, owner.address, agent.address)
  await request('hardhat_impersonateAccount', pools)
  if (!(await sendAs(pools, tokenCall(asset, 'transfer', [purse, totalAssets]))))
    throw inputError('no-capital', 'the pools have too little money to try this mandate: wait until somebody deposits')
  const args = await asOwner(chainId, owner, purse, beginCalls(limits, totalAssets))
  const begin = encodeFunctionData({ abi: managerAbi, functionName: 'redeemDelegations', args })
  await sendAs(owner, { to: manager, value: 0n, data: begin })

  const signed = await signMandate(owner, mandate, {
    ...{ ...limits, owner: owner.address, nonce: 1n },
    since: { at: new Date(0).toISOString(), block: 0 },
  })
  const read = (address: Address, spender: Address) =>
    client.readContract({ address: asset, abi: erc20Abi, functionName: 'allowance', args: [address, spender] })
  const insured = (holder: Address, cover: Hex) =>
    client.readContract({
      address: pools,
      abi: coverPoolsAbi,
      functionName: 'balanceOf',
      args: [holder, BigInt(cover)],
    })
  /** The state that the agent must not be able to change. */
  const stateOf = async () =>
    [
      await client.readContract({ address: asset, abi: erc20Abi, functionName: 'balanceOf', args: [purse] }),
      await client.readContract({ address: asset, abi: erc20Abi, functionName: 'balanceOf', args: [agent.address] }),
      await read(purse, pools),
      await read(purse, agent.address),
      await client.readContract({
        ...{ address: enforcerAt.NonceEnforcer, abi: nonceAbi, functionName: 'currentNonce', args: [manager, purse] },
      } as const),
      await client.readContract({
        ...{ address: purse, abi: parseAbi(['function getSigners() view returns (address[])']) },
        functionName: 'getSigners',
      }),
      ...(await Promise.all(mandate.buy.map(({ cover }) => insured(agent.address, cover)))),
    ].join()

  // everybody can read on chain what the owner signed when refusing a draft
  const refusal = answerRight(owner.address, purse, `0x${'aa'.repeat(32)}`, false)
  const answer = encodeFunctionData({
    ...{ abi: managerAbi, functionName: 'redeemDelegations' },
    args: await asOwner(chainId, owner, purse, [], refusal),
  })
  await sendAs(owner, { to: manager, value: 0n, data: answer })

  const trials: Trial[] = []
  const [line] = mandate.buy
  if (!line) return { trials, signed, agentKey } // it has no money to lose
  const otherCover: Hex = `0x${(BigInt(line.cover) ^ 1n).toString(16).padStart(64, '0')}`
  const tooMuch = 1_000_000n * ((limits.maxPremiums[0] ?? 0n) + 1n)
  const attacks = await attacksOn(signed, { agent, otherCover, tooMuch, ownersCalls: [begin, answer] })
  const before = await stateOf()
  for (const { name, call } of attacks) {
    const snapshot = await request('evm_snapshot')
    await sendAs(agent, call)
    trials.push({ attempt: name, held: (await stateOf()) === before })
    await request('evm_revert', snapshot)
  }
  return { trials, signed, agentKey }
}
