import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { readDueOrders } from '@nexus/cover/terms/distribution/fiat'
import { csvText } from '@nexus/kit/csv'
import { readOrderFile } from '@nexus/payments/payouts/order-file'
import { accounts } from '../accounts.ts'
import { type MadeList, makeList } from '../lists.ts'
import type { NetworkDeps } from '../network.ts'
import { until } from '../poll.ts'
import { USD } from '../scenario.ts'
import { type Flags, openShell } from '../shell.ts'
import type { Listed } from './lists.ts'
import { type Provider, vaultOf } from './services.ts'

/** People whom one provider pays. */
export interface Group {
  provider: Provider
  people: readonly Listed[]
  /** The share of each, in base units. */
  assets: bigint
}

/** What the officer and the manager of a relief programme type: see docs/how-to/pay.md. */
export function programme(deps: NetworkDeps) {
  const { layout } = deps
  const { officer, manager } = accounts
  const shell = openShell(deps)
  const vaultFlags = (provider: Provider) => {
    const { folder, keyFile } = vaultOf(layout, provider)
    return { vault: shell.relative(folder), 'vault-key': shell.relative(keyFile) }
  }

  /** The officer imports a spreadsheet. It names people, so it is never in the folder of the run. */
  async function importPeople({ provider, people, assets }: Group, more: Flags = {}): Promise<void> {
    const folder = mkdtempSync(path.join(tmpdir(), 'nexus-people-'))
    try {
      const file = path.join(folder, 'people.csv')
      const header = ['id', 'name', provider.name === 'bank' ? 'iban' : 'phone', 'amount']
      writeFileSync(file, csvText([header, ...people.map(({ id, name, to }) => [id, name, to, `${assets / USD}`])]))
      const { problems } = await shell.run<{ problems: { problem: string }[] }>(['fiat', 'import', file], {
        ...vaultFlags(provider),
        template: provider.template,
        consent: 'signed forms',
        by: 'officer',
        ...more,
      })
      if (problems.length > 0) throw new Error(`the import has problems: ${problems[0]?.problem}`)
    } finally {
      rmSync(folder, { recursive: true, force: true })
    }
  }

  return {
    importPeople,
    /** Imports everybody, and puts their accounts on one list. */
    async enrol(groups: readonly Group[], claimsEndAt: number): Promise<MadeList> {
      const lines = new Set<string>() // the tables have the same first line
      for (const group of groups) {
        const file = layout.files(`accounts-${group.provider.name}.csv`)
        await importPeople(group, {
          initiator: officer.address,
          approver: manager.address,
          accounts: shell.relative(file),
        })
        for (const line of readFileSync(file, 'utf8').trim().split(/\r?\n/)) lines.add(line)
      }
      const table = shell.write('payees.csv', [...lines, ''].join('\n'))
      return makeList(deps, { name: 'payees', table, claimsEndAt })
    },
    /** Waits until the keeper has prepared the orders for so many accounts of a list. @returns its file, as commands name it */
    async dueOrders({ distribution }: MadeList, count: number, withinMs: number): Promise<string> {
      const file = path.join(layout.keeper.folder, 'orders', `${distribution.toLowerCase()}.json`)
      const isComplete = async () =>
        readDueOrders(file, JSON.parse(readFileSync(file, 'utf8'))).owed.length === count || undefined
      await until(isComplete, { what: 'the keeper to prepare the orders', withinMs })
      return shell.relative(file)
    },
    /**
     * The officer signs an order for everybody who is owed money, and the manager approves them.
     * @param due the keeper's file; without it, the command looks at everybody in the vault
     * @returns the number of payments
     */
    async order(provider: Provider, name: string, due?: string) {
      const file = layout.files(`${name}.json`)
      const flags = {
        ...vaultFlags(provider),
        ...(due ? { due } : { approver: manager.address }),
        provider: provider.account.address,
        template: provider.template,
        rate: provider.rate,
        out: shell.relative(file),
      }
      await shell.sign(officer, 'fiat order', flags)
      await shell.send(manager, `fiat approve ${shell.relative(file)}`, {
        ...vaultFlags(provider),
        rate: provider.rate,
      })
      const { orders, run } = readOrderFile(file, JSON.parse(readFileSync(file, 'utf8')))
      return orders.length + (run?.run.count ?? 0)
    },
  }
}
