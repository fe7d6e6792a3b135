/** The story's money on chain: a trader advances the cash, and the escrow reimburses it. */

import { readFileSync } from 'node:fs'
import { baseUnitsText } from '@nexus/actions/asset'
import { getAddress } from 'viem'
import { accounts } from '../accounts.ts'
import { endow } from '../commons/endow.ts'
import { testToken } from '../faucet.ts'
import type { NetworkDeps } from '../network.ts'
import { programme } from '../payments/programme.ts'
import { type Provider, vaultOf } from '../payments/services.ts'
import { watchRuns } from '../payments/watch-runs.ts'
import { USD } from '../scenario.ts'
import type { Flags } from '../shell.ts'
import { AMOUNT, type Field, HOUSEHOLDS } from './field.ts'

const RATE = 130n
export const VOUCHER_ASSETS = (AMOUNT * USD) / RATE
export const trader: Provider = {
  name: 'cash',
  account: accounts.providers.phones,
  template: 'voucher',
  rate: `${RATE}`,
}

export function openEscrow(network: NetworkDeps, { shell, office }: Field) {
  const { rpc, layout } = network
  const runs = watchRuns(network)
  const token = testToken(network)
  const out = shell.relative(layout.payments(trader.name, 'out'))
  const { folder, keyFile } = vaultOf(layout, trader)
  const vault = { vault: shell.relative(folder), 'vault-key': shell.relative(keyFile) }
  return {
    /** The officer tries to pay everybody by phone. @returns how many get an order without the ledger's word, and with it */
    async retryByPhone(): Promise<number[]> {
      const rows = Array.from({ length: HOUSEHOLDS }, (_, n) => `HH-${n + 1},Household ${n + 1},0${712_000_010 + n},1`)
      const numbers = shell.write('numbers.csv', ['id,name,phone,amount', ...rows].join('\n'))
      const byPhone = { ...vault, template: 'mobile-money' }
      await shell.run(`fiat import ${numbers}`, { ...byPhone, consent: 'signed forms', by: 'officer' })
      const unpaid = shell.relative(layout.files('unpaid.txt'))
      await office('pay cash escrow 1', { unpaid })
      const flags = {
        ...byPhone,
        approver: accounts.manager.address,
        provider: accounts.providers.bank.address,
        rate: trader.rate,
        out: shell.relative(layout.files('by-phone.json')),
      }
      const order = async (more: Flags): Promise<number> =>
        JSON.parse(await shell.sign(accounts.officer, 'fiat order --retry --json', { ...flags, ...more })).orders
      return [await order({}), await order({ 'unpaid-vouchers': unpaid })]
    },
    async order(): Promise<void> {
      const { officer, manager } = accounts
      const bonds = VOUCHER_ASSETS * BigInt(HOUSEHOLDS)
      await endow(rpc, [manager, trader.account])
      await token.mint(trader.account.address, bonds)
      await shell.send(trader.account, ['fiat', 'deposit', baseUnitsText(bonds)])
      const payees = shell.relative(layout.files('payees.csv'))
      await office('pay cash escrow 1', { payees, out })
      await shell.run(`fiat import ${payees}`, {
        template: trader.template,
        consent: 'signed forms',
        by: 'officer',
        initiator: officer.address,
        approver: manager.address,
        accounts: shell.relative(layout.files('accounts.csv')),
        ...vault,
      })
      const [account = ''] = /^0x\w{40}/m.exec(readFileSync(layout.files('accounts.csv'), 'utf8')) ?? []
      await token.mint(getAddress(account), bonds)
      await programme(network).order(trader, 'orders')
      await runs.waitFor('the trader to take the run', async () => (await runs.readAll())[0]?.state === 'taken')
    },
    /** Hands the reports on, and waits until the chain has so many results. */
    async settle(paid: number, unpaid: number) {
      await office('pay cash escrow 1', { out })
      await runs.returned(unpaid)
      await runs.confirmed(paid)
      const [reimbursed, returned] = await Promise.all([runs.count('paid'), runs.count('returned')])
      const balance = await rpc.client.readContract({
        ...runs.contract,
        functionName: 'balanceOf',
        args: [token.address, trader.account.address],
      })
      const freedBonds = BigInt(returned) * VOUCHER_ASSETS
      return { reimbursed, returned, reimbursedAssets: `${balance - freedBonds}` }
    },
  }
}
