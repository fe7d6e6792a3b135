/** A bridge without a chain that pays through the sandbox of a Stellar Disbursement Platform. */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { currencyHex, railHex } from '@nexus/payments/formats/orders/order'
import { readTemplate } from '@nexus/payments/formats/template'
import { createVaultKey } from '@nexus/payments/people/vault/vault'
import { ledgerHistory } from '@nexus/payments/store/history'
import { serveStellarPlatform } from '@nexus/practice/sandbox/stellar-platform'
import { silentLog } from '@nexus/runtime/service/log'
import { withReturnedOrders } from '../../../../services/payments/src/store/orders.ts'
import { openDelivery } from '../../../../services/payments/src/transfers/rail/delivery.ts'
import { bankFolder, openWorld, orderOf } from './world.ts'

/** Her ID, her phone number, and her own verification value if she has one. */
export type Listed = readonly [person: string, to: string, verification?: string]

export const paymentId = (n: number) => `N${`${n}`.padStart(19, '0')}`

export function openStellarBridge(folder: string) {
  const world = openWorld(folder, readTemplate('stellar'))
  return {
    ...world,
    /** Order `n` is of 100 + `n` cents. */
    async order(n: number, [person, to, verification]: Listed) {
      const about = {
        name: '',
        bank: '',
        town: '',
        country: '',
        consent: 'form',
        by: 'officer',
        at: new Date(n).toISOString(),
      }
      const payee = await world.vault.add({ ...about, person, to, ...(verification && { verification }) })
      world.add(n, orderOf(n, payee, { currency: currencyHex('USD'), rail: railHex('spreadsheet') }))
    },
    async work(passes = 1) {
      for (let pass = 0; pass < passes; pass++) {
        const about = { folder: bankFolder(folder), connection: path.join(folder, 'connection.json') }
        const history = withReturnedOrders(ledgerHistory(world.store), world.store)
        const delivery = openDelivery(about, silentLog, undefined, history)
        await delivery.exchange()
        delivery.close()
        await world.work()
      }
    },
  }
}

export async function startStellarWorld(settings: object = {}) {
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-stellar-'))
  let seconds = 0
  const platform = await serveStellarPlatform('key', undefined, () => ++seconds * 1_000)
  createVaultKey(path.join(folder, 'key'))
  writeFileSync(path.join(folder, 'token'), 'key', { mode: 0o600 })
  const stellar = { assetId: 'usdc', walletId: 'wallet', ...settings }
  writeFileSync(
    path.join(folder, 'connection.json'),
    JSON.stringify({ url: platform.url, tokenFile: 'token', stellar }),
  )
  return {
    folder,
    platform,
    /** The number of the order of each payment that the platform has started, by its own books. */
    started: () =>
      platform.disbursements
        .flatMap(({ status, payments }) => (status === 'STARTED' ? payments : []))
        .map(({ amount }) => Math.round(Number(amount) * 100) - 100)
        .sort((a, b) => a - b),
    files: (part: 'in' | 'sent') =>
      readdirSync(path.join(bankFolder(folder), part)).map(name =>
        readFileSync(path.join(bankFolder(folder), part, name), 'utf8'),
      ),
    async close() {
      await platform.close()
      rmSync(folder, { recursive: true })
    },
  }
}
export type StellarWorld = Awaited<ReturnType<typeof startStellarWorld>>
