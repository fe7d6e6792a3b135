/** The chain of a kept network's mirror, and the bridge to it. The chain's state is a file in the user's folder. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { evidenceMirrorAbi } from '@nexus/chain/abi/EvidenceMirror'
import { evidenceOutboxAbi } from '@nexus/chain/abi/EvidenceOutbox'
import { feedAggregatorAbi } from '@nexus/chain/abi/FeedAggregator'
import { localRpc } from '@nexus/practice/local/rpc'
import { wallets } from '@nexus/practice/world/wallets'
import { chainClock } from '@nexus/runtime/localchain/clock'
import { expect } from 'chai'
import { BaseError, ContractFunctionRevertedError, createWalletClient, http } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { carry, deployMailbox } from '../../support/mailbox.ts'
import { startPlainNode } from '../../support/plain-node.ts'
import { SECOND_CHAIN_PORT, WORLD_PORTS } from './ports.ts'

const CHAIN_ID = 1_337
const STATE = 'second-chain.json.gz'
const HOME_URL = `http://127.0.0.1:${WORLD_PORTS.chain}`

const accountOf = (name: string) =>
  privateKeyToAccount(wallets.find(one => one.name === name)?.privateKey ?? expect.fail(name))

export const hasSecondChain = (folder: string): boolean => existsSync(path.join(folder, STATE))

export async function openSecondChain(folder: string) {
  const stateFile = path.join(folder, STATE)
  const bridge = accountOf('ENGINEER')
  const chain = await startPlainNode({
    rich: [accountOf('ADMIN').address, bridge.address],
    blockTime: 3_600,
    startsAt: Date.parse('2027-01-10') / 1_000,
    chainId: CHAIN_ID,
    port: SECOND_CHAIN_PORT,
    finalityBlocks: 2,
    state: hasSecondChain(folder) && `0x${readFileSync(stateFile, 'hex')}`,
  })
  await chain.request('evm_setAutomine', true)
  const rpc = localRpc(HOME_URL)
  const home = { client: rpc.client, wallet: createWalletClient({ account: bridge, transport: http(HOME_URL) }) }
  const away = { client: chain.client, wallet: createWalletClient({ account: bridge, transport: http(chain.url) }) }
  const readRecord = () => JSON.parse(readFileSync(path.join(folder, 'manifest.json'), 'utf8')).mirrors.harbour

  /** Brings the second chain to the time of the first, and makes a block on both. */
  async function mine(): Promise<void> {
    await rpc.request('evm_mine')
    await chainClock(chain.request).moveTo(await chainClock(rpc.request).nowSeconds())
    await chain.request('evm_mine')
  }

  return {
    mine,
    request: chain.request,
    stop: chain.stop,
    /** @returns the fields of a mirror in the network file that describe the chain and the bridge */
    async deployBridge() {
      await mine()
      const [homeMailbox, mailbox] = [await deployMailbox(home), await deployMailbox(away)]
      return { chain: { id: CHAIN_ID, publicRpc: [chain.url] }, homeMailbox, mailbox }
    },
    /** Makes blocks, and carries each message that has not arrived yet. */
    async relay(): Promise<void> {
      await mine()
      const { homeMailbox, mailbox } = readRecord()
      await carry({ ...home, mailbox: homeMailbox }, { ...away, mailbox })
    },
    /** @returns the mirrored feed's number of parcels, or undefined while it reverts */
    async readFeed(): Promise<number | undefined> {
      const feed = { address: readRecord().feeds.parcels.aggregator, abi: feedAggregatorAbi }
      try {
        return Number(await away.client.readContract({ ...feed, functionName: 'latestAnswer' })) / 1e8
      } catch (error) {
        if (error instanceof BaseError && error.walk(one => one instanceof ContractFunctionRevertedError)) return
        throw error
      }
    },
    async countEntries() {
      const { outbox, mirror } = readRecord()
      const sent = await home.client.readContract({ address: outbox, abi: evidenceOutboxAbi, functionName: 'count' })
      const accepted = await away.client.readContract({
        address: mirror,
        abi: evidenceMirrorAbi,
        functionName: 'count',
      })
      return { sent: Number(sent), accepted: Number(accepted) }
    },
    /** Keeps the states of earlier blocks too, because the keeper reads at a final one. */
    save: async () => writeFileSync(stateFile, `${await chain.request('anvil_dumpState', true)}`.slice(2), 'hex'),
  }
}
export type SecondChain = Awaited<ReturnType<typeof openSecondChain>>
