import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { type Manifest, readManifest, writeManifest } from '@nexus/chain/manifest'
import { readRelayerConfig } from '@nexus/evidence/relayer/config'
import { leastQuorum } from '@nexus/kit/report'
import { listKey } from '@nexus/payments/payouts/list-store/protocol'
import { recipientKeys } from '@nexus/payments/people/vault/entry'
import { createVaultKey } from '@nexus/payments/people/vault/vault'
import { freePorts } from '@nexus/runtime/http/ports'
import { type Account, accounts } from '../accounts.ts'
import { isReady } from '../http.ts'
import { writeKeystore } from '../keys.ts'
import type { RunLayout } from '../layout.ts'
import { localChain, localTransactions } from '../operators.ts'
import { supervise } from '../supervisor.ts'
import type { Services } from './run-services.ts'

const SERVICES = fileURLToPath(import.meta.resolve('./run-services.ts'))

/** Pays people of a programme. */
export interface Provider {
  name: 'bank' | 'phones' | 'cash'
  account: Account
  /** Name or file of the template. */
  template: string
  /** Of the currency for one token. */
  rate: string
}

export interface PaymentServices {
  start(): Promise<void>
  /** Lets a day pass at the bank and at the provider of mobile money. */
  passDay(): Promise<void>
  /** Keeps their last metrics beside their logs. Safe to repeat. */
  stop(): Promise<void>
}

/** Where the names of the people that a provider pays are kept, encrypted. */
export const vaultOf = (layout: RunLayout, { name }: Pick<Provider, 'name'>) => ({
  folder: layout.payments('vaults', name),
  keyFile: layout.payments('vaults', `${name}.key`),
})

/** Configures a bridge and a practice bank for each provider, and as many members of the payment committee as have to agree. All run in one process. */
export async function paymentServices(
  {
    layout,
    rpcUrl,
    manifest,
    purpose = 'Drought relief',
    inRuns = false,
  }: { layout: RunLayout; rpcUrl: string; manifest: Manifest; purpose?: string | undefined; inRuns?: boolean },
  providers: readonly Provider[],
): Promise<PaymentServices> {
  const { chainId, fiatOrders, registry, deployedAtBlock: fromBlock } = manifest
  const payoutRuns = inRuns ? manifest.payoutRuns : undefined
  const chain = { ...localChain(rpcUrl, chainId), fiatOrders, payoutRuns, registry, fromBlock }
  const operators = accounts.operators.slice(0, leastQuorum(accounts.operators.length))
  const ports = await freePorts(operators.length + 2 * providers.length)
  const take = () => {
    const port = ports.pop() ?? 0
    return { port, url: `http://127.0.0.1:${port}` }
  }
  const configure = (name: string, config: object) => {
    const file = layout.payments(name, 'config.json')
    mkdirSync(path.dirname(file), { recursive: true })
    writeFileSync(file, `${JSON.stringify({ chain, databaseFile: 'store.db', ...config }, null, 2)}\n`)
    return file
  }
  const paymentsOf = ({ name, template }: Provider) => ({ template, folder: layout.payments(name) })

  const keyFiles = providers.map(provider => vaultOf(layout, provider).keyFile)
  for (const file of keyFiles) createVaultKey(file)
  const publishers = keyFiles.map(file => listKey({ recipientKey: recipientKeys(file) }).address)
  /** Here, relayers are the public stores. They serve the lists after the members have stopped. */
  const describeLists = (index: number) => {
    const { listen, storeDir } = readRelayerConfig(layout.operator(index).config)
    return { publishers, publish: { publicUrl: `http://127.0.0.1:${listen.port}`, folder: path.resolve(storeDir) } }
  }
  const nameListStores = (listStores: string[] | undefined) => {
    if (payoutRuns) writeManifest(layout.manifest, { ...readManifest(layout.manifest), listStores })
  }

  const seats = operators.map(take)
  const members = seats.map(({ port, url }, index) => {
    const { keystore, passphrase } = layout.operator(index)
    const config = configure(`member-${index + 1}`, {
      account: { keystoreFile: keystore, passphraseFile: passphrase },
      listen: { port },
      providers: providers.map(provider => ({ address: provider.account.address, payments: paymentsOf(provider) })),
      members: seats.map(seat => seat.url).filter(other => other !== url),
      lists: payoutRuns && describeLists(index),
    })
    return { url, config }
  })
  const bridges = await Promise.all(
    providers.map(async provider => {
      const { port, url } = take()
      const name = `bridge-${provider.name}`
      const account = { keystoreFile: 'keystore.json', passphraseFile: 'passphrase' }
      await writeKeystore(
        provider.account,
        layout.payments(name, account.keystoreFile),
        layout.payments(name, account.passphraseFile),
      )
      const config = configure(name, {
        account,
        listen: { port },
        payments: paymentsOf(provider),
        vault: vaultOf(layout, provider),
        purpose,
        accepts: [{ asset: Object.values(manifest.assets)[0], decimals: 6, rate: provider.rate }],
        members: members.map(member => member.url),
        retryMs: 500,
        transactions: localTransactions,
      })
      return { url, config }
    }),
  )
  const banks = providers.filter(({ name }) => name !== 'cash').map(provider => ({ ...take(), provider }))
  const services: Services = {
    banks: banks.map(({ port, provider }) => ({
      folder: layout.payments(provider.name),
      port,
      template: provider.template,
    })),
    members: members.map(({ config }) => config),
    bridges: bridges.map(({ config }) => config),
  }
  const file = layout.payments('services.json')
  writeFileSync(file, `${JSON.stringify(services, null, 2)}\n`)
  const running = supervise({
    name: 'payments',
    args: [SERVICES, file],
    isReady: async () => (await Promise.all([...members, ...bridges].map(({ url }) => isReady(url)))).every(Boolean),
    logFile: layout.log('payments'),
  })
  return {
    start() {
      nameListStores(members.map(({ url }) => url))
      return running.start()
    },
    passDay: async () =>
      void (await Promise.all(banks.map(({ url }) => fetch(`${url}/days?count=1`, { method: 'POST' })))),
    async stop() {
      const served = [...members, ...bridges].map(({ url }) => fetch(`${url}/metrics`).then(answer => answer.text()))
      const metrics = await Promise.allSettled(served)
      await running.stop()
      nameListStores(undefined)
      const texts = metrics.flatMap(one => (one.status === 'fulfilled' ? [one.value] : []))
      if (texts.length > 0) writeFileSync(layout.log('payments-metrics'), texts.join('\n'))
    },
  }
}
