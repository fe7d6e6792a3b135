import { readdirSync, readFileSync } from 'node:fs'
import { isBank, readTemplate, type Template } from '@nexus/payments/formats/template'
import { type Connection, readConnection } from '@nexus/payments/transfers/connections/connection'
import { bank } from '@nexus/practice/sandbox/bank/answers'
import type { Institution, Taken } from '@nexus/practice/sandbox/bank/institution'
import { provider } from '@nexus/practice/sandbox/bank/provider'
import { serveBank } from '@nexus/practice/sandbox/bank/serve'
import { startSecondChain } from '@nexus/practice/sandbox/second-chain'
import { serveStellarPlatform } from '@nexus/practice/sandbox/stellar-platform'
import { expect } from 'chai'
import { erc20Abi } from 'viem'
import { iban, settings } from '../iso20022/bank-world.ts'
import type { PawaPayWorld } from '../pawapay-world.ts'

export interface Provider {
  template: Template
  connection: Connection
  /** The last two digits of an account choose the sandbox's fault. */
  endings: readonly string[]
  /** @param digits six: two each for the person, the version of her account, and its ending */
  account(digits: string): string
  /** By the sandbox's own books: an account for each payment that arrives and stays. */
  paid(): Promise<string[]>
  /** Lets slow payments arrive, and returned ones come back. */
  wait?(): Promise<unknown>
  close?(): Promise<unknown>
}

const phone = (digits: string) => `0712${digits}`

async function openFileServer(world: PawaPayWorld, name: string, template: Template): Promise<Provider> {
  const institution: Institution<Taken> = isBank(template) ? bank : provider(template)
  const { url, close } = await serveBank(world.at(name), 0, expect.fail, { institution, lookEveryMs: 3_600_000 })
  return {
    template,
    connection: { url, timeoutMs: 60_000 },
    endings: ['01', '01', '02', '03', '05', '07', '50'],
    account: isBank(template) ? iban : phone,
    paid: async () =>
      readdirSync(world.at(name, 'received'))
        .flatMap(file => institution.read(readFileSync(world.at(name, 'received', file))).orders)
        .map(({ account }) => account)
        .filter(account => !/0[127]$/.test(account)),
    wait: () => fetch(`${url}/days?count=8`, { method: 'POST' }),
    close,
  }
}

/** Each kind of connection, with its sandbox. */
export async function openProviders(world: PawaPayWorld): Promise<Provider[]> {
  let seconds = 0
  const stellar = await serveStellarPlatform('key', undefined, () => ++seconds * 1_000)
  const chain = await startSecondChain(world.at('chain'))
  return [
    {
      template: readTemplate('pawapay'),
      connection: world.connection,
      endings: ['01', '02', '02', '03', '04', '50'],
      account: phone,
      paid: async () => [...world.received()].flatMap(([number, amounts]) => amounts.map(() => number)),
    },
    await openFileServer(world, 'portal', readTemplate('mobile-money')),
    await openFileServer(world, 'bank', settings),
    {
      template: readTemplate('stellar'),
      connection: world.connect({
        url: stellar.url,
        pawapay: undefined,
        stellar: { assetId: 'usdc', walletId: 'wallet' },
      }),
      endings: ['01', '02', '50'],
      account: phone,
      paid: async () =>
        stellar.disbursements
          .flatMap(({ status, payments }) => (status === 'STARTED' ? payments.map(one => one.phone) : []))
          .filter(number => number.endsWith('50')),
      close: stellar.close,
    },
    {
      template: readTemplate('token'),
      connection: readConnection(world.at('chain', 'connection.json')),
      endings: ['50'],
      account: digits => `0x${digits.padStart(40, '1')}`,
      async paid() {
        const transfers = await chain.rpc.client.getContractEvents({
          abi: erc20Abi,
          eventName: 'Transfer',
          fromBlock: 0n,
        })
        return transfers.slice(1).map(({ args }) => `${args.to}`)
      },
      close: chain.stop,
    },
  ]
}
