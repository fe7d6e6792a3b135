/** A city with a chain, a gas payer and web pages of its own, and residents whose passkeys are outside a browser. */

import type { PlannedCall } from '@nexus/actions/planned-call'
import { passkeyAccountsAbi } from '@nexus/chain/abi/PasskeyAccounts'
import { chainOf, settingsSchema } from '@nexus/payments/payouts/passkeys/config'
import { accountsAddress } from '@nexus/payments/payouts/passkeys/deploy'
import { startGasPayer } from '@nexus/payments/payouts/passkeys/gas-payer'
import { addressOf, digestOf, encodeOrder } from '@nexus/payments/payouts/passkeys/order'
import { accounts } from '@nexus/practice/local/accounts'
import { serveWebApplication } from '@nexus/practice/local/web-application'
import { createLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import type { Browser } from 'playwright-core'
import { type Address, encodeFunctionData } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import type { RoundsWorld } from '../../services/cli/rounds-world.ts'
import { newPasskey } from '../../support/passkey.ts'
import { barriers, isTooWide } from './barriers.ts'
import { addFingerprintSensor } from './passkey.ts'
import { builtPages } from './recorded-run.ts'
import { phone } from './screens.ts'

export async function serveResidents(world: RoundsWorld, browser: Browser, register: Address) {
  const { manifest, chain, rpc } = world
  const contract = accountsAddress()
  await world.gas(accounts.gasPayer)
  const settings = settingsSchema.parse({
    chain: { ...chainOf(manifest, [chain.url], contract), registers: [register], confirmations: 1, pollMs: 250 },
    limits: { membersPerDay: 1_000_000_000, strangersPerDay: 0 }, // so every order must be known as a resident's
    listen: { port: 0 },
    databaseFile: ':memory:',
    logLevel: 'silent',
  })
  const gasPayer = await startGasPayer(settings, { account: privateKeyToAccount(accounts.gasPayer.privateKey) })
  const web = await serveWebApplication({
    log: createLog('web pages', 'silent'),
    folder: await builtPages(),
    config: { rpcUrls: [chain.url], manifest, relayers: [], passkeys: { contract, gasPayers: [gasPayer.url] } },
    listen: { host: '127.0.0.1', port: 0 },
  })
  const stops = [web.stop, gasPayer.stop]
  const passkeys = { address: contract, abi: passkeyAccountsAbi } as const
  const stateOf = (account: Address) =>
    rpc.client.readContract({ ...passkeys, functionName: 'accountOf', args: [account] })

  /** @param lost the account that it recovers */
  function newKey(lost?: Address) {
    const { key, keyHash, sign } = newPasskey()
    const account = lost ?? addressOf(contract, key)
    async function order(planned: readonly Omit<PlannedCall, 'label'>[]): Promise<number> {
      const calls = planned.map(call => ({ to: call.address, value: 0n, data: encodeFunctionData(call) }))
      const deadline = BigInt((await world.clock.nowSeconds()) + 3_600)
      const unsigned = { account, calls, nonce: (await stateOf(account)).nonce, deadline }
      const body = encodeOrder({
        order: unsigned,
        key,
        signature: sign(digestOf(manifest.chainId, contract, unsigned)),
      })
      const response = await fetch(`${gasPayer.url}/orders`, { method: 'POST', body })
      await response.text()
      return response.status
    }
    return { account, keyHash, order }
  }

  async function newPhone(link: string) {
    const context = await browser.newContext({ locale: 'en-KE', ...phone })
    stops.unshift(() => context.close())
    const page = await context.newPage()
    const sent: string[] = []
    page.on('request', request => sent.push(`${request.url()} ${request.postData()}`))
    await addFingerprintSensor(await context.newCDPSession(page))
    await page.goto(link)
    return {
      page,
      sent,
      says: (text: string) => page.getByText(text).filter({ visible: true }).first().waitFor(),
      press: (name: string) => page.getByRole('button', { name, exact: true }).last().click(),
      async isUsable(picture: string) {
        const folder = process.env.NEXUS_SCREENSHOTS
        if (folder) await page.screenshot({ path: `${folder}/${picture}.png`, fullPage: true })
        expect([await isTooWide(page), await barriers(page)], picture).to.deep.equal([false, []])
      },
    }
  }

  async function stop(): Promise<void> {
    for (const one of stops) await one()
  }
  return { site: web.url.replace('127.0.0.1', 'localhost'), passkeys, stateOf, newKey, newPhone, stop }
}
