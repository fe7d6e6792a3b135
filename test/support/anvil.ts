/** Starts Anvil for tests. It answers a transaction before it has mined it, so wait for the receipt. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { createInterface } from 'node:readline'
import type { Account } from '@nexus/practice/local/accounts'
import { type LocalRpc, localRpc } from '@nexus/practice/local/rpc'
import type { LocalChain } from '@nexus/runtime/localchain/spawn'
import type { Address, Hex } from 'viem'
import { failOnDeath } from './process.ts'
import { watchChain } from './progress/chains.ts'

const arch = process.arch === 'x64' ? 'amd64' : process.arch
const binary = createRequire(import.meta.url).resolve(`@foundry-rs/anvil-${process.platform}-${arch}/bin/anvil`)

/** @param files are written into its working folder, so that arguments can name them */
export async function spawnAnvil(args: string[], files: Record<string, string | Buffer> = {}): Promise<LocalChain> {
  // In the project's root, it would read foundry.toml and start the compiler.
  const cwd = mkdtempSync(path.join(tmpdir(), 'nexus-anvil-'))
  for (const [name, content] of Object.entries(files)) writeFileSync(path.join(cwd, name), content)
  // Old states go to disk, gigabytes in a long test. By default they stay in the home folder.
  const child = spawn(binary, [...args, '--cache-path', path.join(cwd, 'states')], {
    cwd,
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  const exited = once(child, 'exit')
  const kill = () => child.kill('SIGKILL')
  process.once('exit', kill)
  const url = await new Promise<string>((resolve, reject) => {
    exited.then(() => reject(new Error(`Anvil did not start with ${args.join(' ')}: see its message above`)), reject)
    createInterface({ input: child.stdout }).on('line', line => {
      const [, address] = /^Listening on (\S+)/.exec(line) ?? []
      if (address) resolve(`http://${address}`)
    })
  })
  failOnDeath(child, 'Anvil')
  await localRpc(url).request('anvil_setLoggingEnabled', false)
  const unwatch = watchChain(url)
  return {
    url,
    process: child,
    async stop() {
      unwatch()
      process.off('exit', kill)
      kill()
      await exited
      rmSync(cwd, { recursive: true, force: true })
    },
  }
}

/** Sends a transaction, and waits until it is mined. */
export async function sendAndWait(
  rpc: LocalRpc,
  from: Account,
  transaction: { to: Address; data?: Hex; value?: bigint },
): Promise<Hex> {
  const hash = await rpc.walletOf(from).sendTransaction(transaction)
  await rpc.client.waitForTransactionReceipt({ hash })
  return hash
}
