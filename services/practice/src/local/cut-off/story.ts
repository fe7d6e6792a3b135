import path from 'node:path'
import type { LedgerReport } from '@nexus/payments/accounts/report/describe'
import type { ListStatus } from '@nexus/payments/transfers/cash/status'
import { chainClock } from '@nexus/runtime/localchain/clock'
import { stopCommandWorker } from '../command-worker.ts'
import { runLayout } from '../layout.ts'
import { lockFolder } from '../lock.ts'
import { deployNetwork, formCommittee } from '../network.ts'
import { paymentServices } from '../payments/services.ts'
import { choosePorts } from '../ports.ts'
import type { Progress } from '../progress.ts'
import { localRpc } from '../rpc.ts'
import { USD } from '../scenario.ts'
import { chainProcess, clearRun } from '../stack.ts'
import { openEscrow, trader } from './escrow.ts'
import { HOUSEHOLDS, payAndReport, payOnIsland, prepareField } from './field.ts'

const EXPECTED = {
  paidLocally: 3,
  copiesPaid: 0,
  paid: 13,
  owed: 1,
  unknown: 4,
  reimbursed: 13,
  returned: 1,
  reimbursedAssets: `${390n * USD}`,
  ordersByPhone: [0, 1],
}

export interface CutOffOutcome {
  ok: boolean
  figures: typeof EXPECTED
  cells: ListStatus[]
  /** What to open afterwards. */
  files: string[]
}

/** Three cells pay cash while the network is down, and an escrow on a fresh local chain reimburses what they can prove. */
export async function runCutOff({ folder, progress }: { folder: string; progress: Progress }): Promise<CutOffOutcome> {
  const stops: (() => Promise<void> | void)[] = [lockFolder(folder)]
  try {
    const layout = runLayout(folder)
    clearRun(layout)
    progress.chapter('Before the season')
    const ports = await choosePorts(layout)
    const { rpcUrl, process: chain } = chainProcess(layout, ports.chain)
    stops.push(() => chain.stop(), stopCommandWorker)
    const rpc = localRpc(rpcUrl)
    const network = await progress.step(
      'start a chain, run `nexus deploy`, and form the payment committee',
      async () => {
        await chain.start()
        await chainClock(rpc.request).moveTo(Math.floor(Date.now() / 1_000))
        const manifest = await deployNetwork({ rpc, layout }, { challengeWindow: '1 hour' })
        await formCommittee({ rpc, layout, manifest }, ports)
        return { rpc, layout, manifest }
      },
    )
    const services = await paymentServices({ ...network, rpcUrl, purpose: 'Flood', inRuns: true }, [trader])
    stops.push(() => services.stop())
    await progress.step('start the committee, and the bridge of a trader who advances the cash', () => services.start())
    const field = await progress.step(
      `three cells get their sealed lists, and ${HOUSEHOLDS} households their vouchers`,
      () => prepareField(network),
    )
    const escrow = openEscrow(network, field)

    progress.chapter('The flood takes the phone network down')
    const paidLocally = await progress.step(
      'Island releases by itself, on its gauge and two cards, and pays up to its local limit',
      async () => payOnIsland(field),
    )
    await progress.step(
      'the donor funds the households; the trader takes a run with a line for each voucher',
      escrow.order,
    )
    const copiesPaid = await payAndReport(field, progress)

    progress.chapter('Reconcile')
    const [households, donor] = [layout.files('households.csv'), layout.files('donor')]
    const { lists: cells } = await field.office<{ lists: ListStatus[] }>('pay cash show 1', {
      out: field.shell.relative(households),
    })
    const report = await field.office<LedgerReport>('pay report 1', { out: field.shell.relative(donor) })
    const [paid = 0, owed = 0, unknown = 0] = (['paid', 'owed', 'unknown'] as const).map(name =>
      Number(report.totals[0]?.figures[name].payments),
    )
    const settled = await progress.step(
      'five operators check the signed reports, and the escrow reimburses the trader',
      () => escrow.settle(paid, owed),
    )
    const ordersByPhone = await progress.step(
      'the network is back: only the household that is still owed gets an order by phone',
      escrow.retryByPhone,
    )
    const figures = { paidLocally, copiesPaid, paid, owed, unknown, ...settled, ordersByPhone }
    const files = [
      households,
      path.join(donor, 'report.html'),
      layout.files('cells', 'Island-1-vouchers.html'),
      layout.log('commands'),
    ]
    return { ok: JSON.stringify(figures) === JSON.stringify(EXPECTED), figures, cells, files }
  } finally {
    for (let stop = stops.pop(); stop; stop = stops.pop()) await stop()
  }
}

export function cutOffText({ ok, figures, cells, files }: CutOffOutcome): string {
  const { paid, owed, unknown, paidLocally, copiesPaid, reimbursed, returned, reimbursedAssets } = figures
  const money = (amount: string) => Number(amount).toLocaleString('en')
  return [
    `${HOUSEHOLDS} households: ${paid} paid once, ${owed} still owed, ${unknown} unknown and not paid again`,
    `${paidLocally} had cash before the office could reach them. Copies of a voucher were paid ${copiesPaid} times`,
    ...cells.map(({ cell, currency, cash }) => {
      const rest = cash.counted === null ? `${money(cash.unaccounted)} not reported` : `${money(cash.counted)} counted`
      return `  ${cell}: ${money(cash.given)} ${currency} = ${money(cash.paidOut)} paid out + ${rest}`
    }),
    `The escrow paid the trader ${BigInt(reimbursedAssets) / USD} nxUSD for ${reimbursed} vouchers, returned ${returned} to its household, and holds ${HOUSEHOLDS - reimbursed - returned}`,
    ...(ok ? [] : [`Not as expected, which is ${JSON.stringify(EXPECTED)}`]),
    'Open:',
    ...files.map(file => `  ${path.relative(process.cwd(), file)}`),
  ].join('\n')
}
