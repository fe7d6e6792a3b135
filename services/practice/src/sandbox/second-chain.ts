import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import type { Hex } from '@nexus/kit/canonical'
import { ownArtifact } from '@nexus/runtime/chain/create2'
import { spawnLocalChain } from '@nexus/runtime/localchain/spawn'
import { accounts } from '../local/accounts.ts'
import { writeKeystore } from '../local/keys.ts'
import { localRpc } from '../local/rpc.ts'

const FUNDS = 1_000_000_000_000n // a million

/**
 * Another chain, to practise payments in tokens: with a stablecoin that takes signed transfers, and an account that has a million of it. Writes `connection.json`, with
 * which `nexus pay` and the bridge pay there, and `check.json`, with which members of the payment committee look. The folder keeps the chain.
 */
export async function startSecondChain(folder: string, port = 0) {
  mkdirSync(folder, { recursive: true })
  const at = (name: string) => path.join(folder, name)
  const chain = await spawnLocalChain({ journal: at('chain.jsonl'), port })
  const rpc = localRpc(chain.url)
  const payer = accounts.sponsor
  const { abi, bytecode } = ownArtifact('AuthorizedStablecoin')
  const deploy = async (): Promise<Hex> => {
    const hash = await rpc.walletOf(accounts.deployer).deployContract({ abi, bytecode })
    const { contractAddress } = await rpc.client.waitForTransactionReceipt({ hash })
    const asset: Hex = contractAddress ?? '0x'
    await rpc.send(accounts.deployer, { address: asset, abi, functionName: 'mint', args: [payer.address, FUNDS] })
    await writeKeystore(payer, at('payer.json'), at('passphrase'))
    return asset
  }
  const asset: Hex = existsSync(at('connection.json'))
    ? JSON.parse(readFileSync(at('connection.json'), 'utf8')).token.asset
    : await deploy()
  const token = { chainId: 31_337, asset, payer: payer.address }
  const write = (name: string, keys: object) =>
    writeFileSync(at(name), `${JSON.stringify({ url: chain.url, token: { ...token, ...keys } }, null, 2)}\n`)
  write('check.json', {})
  write('connection.json', { keystoreFile: 'payer.json', passphraseFile: 'passphrase' })
  return { url: chain.url, rpc, asset, abi, stop: () => chain.stop() }
}
