import type { Manifest } from '@nexus/chain/manifest'
import { chainOf, settingsSchema } from '@nexus/payments/payouts/passkeys/config'
import { accountsAddress } from '@nexus/payments/payouts/passkeys/deploy'
import { startGasPayer } from '@nexus/payments/payouts/passkeys/gas-payer'
import { parseEther } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { accounts } from './accounts.ts'
import { localRpc } from './rpc.ts'

/** A gas payer for the local chain, in this process. @returns `passkeys` for nexus.json, and how to stop it */
export async function startLocalGasPayer(rpcUrl: string, manifest: Manifest, databaseFile: string) {
  const { client, walletOf } = localRpc(rpcUrl)
  const { gasPayer, sponsor } = accounts
  if ((await client.getBalance(gasPayer)) < parseEther('1')) {
    const hash = await walletOf(sponsor).sendTransaction({ to: gasPayer.address, value: parseEther('10') })
    await client.waitForTransactionReceipt({ hash })
  }
  const contract = accountsAddress()
  const settings = settingsSchema.parse({
    chain: { ...chainOf(manifest, [rpcUrl], contract), confirmations: 1, pollMs: 250 },
    listen: { port: 0 },
    databaseFile,
    logLevel: 'warn',
  })
  const { url, stop } = await startGasPayer(settings, { account: privateKeyToAccount(gasPayer.privateKey) })
  return { passkeys: { contract, gasPayers: [url] }, stop }
}
