import { hasMulticall3 } from '@nexus/actions/multicall3'
import { withChainErrors } from '@nexus/actions/reading'
import { createWallet } from '@nexus/actions/send-calls'
import type { Manifest } from '@nexus/chain/manifest'
import { hasSystem, type System } from '@nexus/chain/systems'
import { createManifest, findPlannedAddress } from '@nexus/deploy/manifest'
import { systemsModule } from '@nexus/deploy/modules/network'
import { bundledAttestations, ensureAttestations } from '@nexus/deploy/network/attestations'
import { planOf } from '@nexus/deploy/network/plan'
import { FACTORY_CODE } from '@nexus/deploy/network/rehearse'
import { wiringOf } from '@nexus/deploy/network/wiring'
import { inputError, NexusError } from '@nexus/kit/errors'
import { DAY } from '@nexus/kit/time'
import { ensureSingletonFactory, mined, SINGLETON_FACTORY } from '@nexus/runtime/chain/create2'
import { identifyChain } from '@nexus/runtime/chain/identity'
import { MULTICALL3_ACCOUNT } from '@nexus/runtime/localchain/multicall3-code'
import { explainFailure, isAnswer } from '@nexus/runtime/rpc/failures'
import { type Account, type Address, type Chain, type Client, createClient, custom, type Transport, toHex } from 'viem'
import { getAddresses, getChainId } from 'viem/actions'
import { createChainClient } from '../connect.ts'
import type { SendErrorCode } from '../errors.ts'
import { connectSender } from '../write.ts'
import { appointCommittee } from './committee.ts'
import { createCheatRequest } from './local-chain.ts'
import { appointSeats, chooseSeats } from './seats.ts'
import { getTestToken, TOKEN_SYMBOL } from './token.ts'

/** An EIP-1193 provider, such as that of Hardhat's `network.create()`. */
export interface Provider {
  request(call: never): Promise<unknown>
}

export interface DeployNexusParameters {
  /** How long a reading can be disputed. Default: two days. */
  challengeSeconds?: number | undefined
  /** The systems to deploy, as in a network file. Default: all but `nvm`, which takes the deployer's roles. */
  systems?: readonly System[] | undefined
  /** The owners of six or seven seats, which imply `nvm`. By default, `nvm` takes the chain's last six accounts. */
  seats?: readonly Address[] | undefined
}

export interface DeployNexusReturnType {
  manifest: Manifest
  /** Sends as the deployer, who holds 1,000,000 nxUSD, and every role unless there are seats. */
  client: Client<Transport, Chain, Account>
  /** The address of nxUSD. */
  token: Address
  /** The deployer, and then the chain's other unlocked accounts. */
  accounts: Address[]
  /** The owners of the seats, by number. Empty without the NVM. */
  seats: Address[]
}

export type DeployNexusErrorCode = SendErrorCode | 'not-local-chain' | 'bad-seats' | 'bad-address'

/**
 * Deploys the contracts of `nexus deploy` to a local chain, with a test token, and with bonded operators and seats if its systems
 * need them. Each call makes a new network.
 * @param chain a viem client or a provider. If it has no account, the chain's first one deploys
 * @throws NexusError with a `DeployNexusErrorCode`
 * @example
 * const { client, manifest } = await deployNexus(provider)
 */
export async function deployNexus(
  chain: Client | Provider,
  { challengeSeconds = 2 * DAY, systems, seats: owners }: DeployNexusParameters = {},
): Promise<DeployNexusReturnType> {
  const client = await connectDeployer(chain)
  const deployer = client.account.address
  const chainId = client.chain.id
  const reader = createChainClient(client, chainId)
  const wiring = { client: reader, wallet: createWallet(reader, client.account) }
  const request = createCheatRequest(client)
  // A public chain refuses this, before anything is sent.
  await request('evm_mine')
  // Safe has signed its factory's deployment for known chain IDs only, and the chain of `nexus up` sets no code.
  await request('hardhat_setCode', SINGLETON_FACTORY, FACTORY_CODE).catch(() => ensureSingletonFactory(wiring))
  if (!(await hasMulticall3({ client: reader })))
    await request('hardhat_setCode', ...MULTICALL3_ACCOUNT).catch(error => {
      // A chain that sets no code does without it, and gets single calls.
      if (!(error instanceof NexusError) || error.code !== 'not-local-chain') throw error
    })
  // A chain that unlocks no accounts may refuse to list them.
  const unlocked = await getAddresses(reader).catch(error => {
    if (isAnswer(error)) return []
    throw explainFailure(error)
  })
  const accounts = [...new Set([deployer, ...unlocked])]
  const seats = owners || systems?.includes('nvm') ? chooseSeats(owners, accounts) : []

  const deployedAtBlock = Number(await reader.getBlockNumber())
  const plan = planOf(
    systemsModule({ testToken: true, timedDraws: false }, systems),
    { Nexus: { admin: deployer, challengeSeconds }, Network: { governor: deployer } },
    toHex(deployedAtBlock, { size: 32 }),
  )
  const attestations = bundledAttestations()
  const manifest = createManifest(
    { plan, asset: { symbol: TOKEN_SYMBOL }, systems },
    attestations.address,
    // A test may revert to a snapshot, so no later block identifies the chain.
    { chainId, genesis: (await identifyChain(reader)).genesis, deployedAtBlock },
  )
  for (const { name, data } of plan.contracts) await mined(wiring, `deploy ${name}`, { to: SINGLETON_FACTORY, data })
  if (hasSystem(manifest, 'rounds')) await ensureAttestations(wiring, attestations)
  await mined(wiring, 'grant the roles', wiringOf(plan))
  if (hasSystem(manifest, 'oracle'))
    await appointCommittee(await connectSender(client, { manifest }), findPlannedAddress(plan, 'OperatorBonds'))
  const governed = seats.length > 0 ? await appointSeats(await connectSender(client, { manifest }), seats) : manifest
  return { manifest: governed, client, token: getTestToken(manifest).address, accounts, seats }
}

async function connectDeployer(chain: Client | Provider): Promise<DeployNexusReturnType['client']> {
  if (typeof chain?.request !== 'function')
    throw inputError('usage', "expected a viem client, or a provider such as that of Hardhat's network.create()")
  const config = { transport: custom(chain, { retryCount: 0 }), pollingInterval: 20, cacheTime: 0 }
  const bare = createClient(config)
  const given = 'account' in chain ? chain.account : undefined
  const account = given ?? (await withChainErrors(() => getAddresses(bare)))[0]
  if (!account) throw inputError('no-account', 'the chain has no unlocked account: pass a client with a funded one')
  const chainId = await withChainErrors(() => getChainId(bare))
  return createClient({ ...config, account, chain: createChainClient(bare, chainId).chain })
}
