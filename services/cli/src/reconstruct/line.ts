/** `nexus reconstruct` for one line of a payout run. */

import { amountText, assetAt } from '@nexus/actions/asset'
import type { Manifest } from '@nexus/chain/manifest'
import { requireRun } from '@nexus/cover/runs/history'
import { readLine } from '@nexus/cover/runs/one-line'
import { runsOf } from '@nexus/cover/runs/reader'
import { ExitCode, inputError, NexusError } from '@nexus/kit/errors'
import { findGenerations } from '@nexus/lib/find-generations'
import { moneyText } from '@nexus/payments/formats/currency'
import { currencyCode } from '@nexus/payments/formats/orders/order'
import type { ReceiptCode } from '@nexus/payments/formats/orders/receipt-code'
import { findLine, lineCodeOf } from '@nexus/payments/payouts/line-receipt'
import { openChain } from '@nexus/payout/reconstruct/chain'
import { checkLine, findLinePayout } from '@nexus/payout/reconstruct/line'
import type { IndexOptions } from '@nexus/runtime/rpc/command-endpoint'
import type { Hex } from 'viem'
import { trustOf, trustText } from '../shared/event-indexes.ts'
import { findStatement, statementJson, statementText } from '../shared/line-statement.ts'
import { storedLists } from '../shared/stored-lists.ts'

export type LineName = ReceiptCode | { runId: Hex; line: number }

/** @throws NexusError `no-such-run`, `no-such-line`, `list-unread` */
export async function traceLine(
  name: LineName,
  rpcUrl: string,
  manifest: Manifest | undefined,
  stores: readonly string[],
  indexes?: IndexOptions,
) {
  if (!manifest) throw inputError('usage', "a line needs the contracts' addresses: give --manifest")
  const chain = await openChain(rpcUrl, BigInt(manifest.deployedAtBlock), manifest, indexes)
  const client = await chain.indexed()
  // Only a scan may say that a line is wrong or does not exist.
  const indexed =
    client &&
    (await traceOn({ ...chain, client }, name, manifest, stores).catch(error => {
      if (!(error instanceof NexusError) || error.exitCode === ExitCode.tryAgain) throw error
    }))
  return indexed && indexed.run.kind !== 'wrong' && indexed.statement.kind !== 'short'
    ? indexed
    : traceOn(chain, name, manifest, stores)
}

async function traceOn(
  chain: Awaited<ReturnType<typeof openChain>>,
  name: LineName,
  manifest: Manifest,
  stores: readonly string[],
) {
  const { client } = chain
  const [own = manifest] = manifest.earlier
    ? await findGenerations({ client, manifest }, 'runId' in name ? name.runId : name.code)
    : []
  const network = { chain, client, manifest: own }
  const view = await runsOf(
    network,
    storedLists(async () => stores),
  ).read()
  const found = await ('runId' in name ? readLine(view, requireRun(view, name.runId), name.line) : findLine(view, name))
  if (!found) throw inputError('no-such-line', 'no payment of this network has this code: check it for typing errors')
  const { record, line } = found
  return {
    runId: record.runId,
    number: line.number,
    code: lineCodeOf(found),
    member: line.member,
    asset: await assetAt(network, record.run.asset),
    assets: line.assets,
    amount: line.amount,
    currency: currencyCode(record.run.currency),
    ...(await checkLine(view, found)),
    payout: await findLinePayout(network, view, found),
    statement: await findStatement(network, stores, view, found),
    ...trustOf(client),
  }
}

export type LineTrace = Awaited<ReturnType<typeof traceLine>>

const MARKS = { right: '✓', wrong: '✗', unknown: '?' } as const

/** Only a signed rate shows that a line's local money is right. */
const AMOUNT_MARKS = { kept: 'right', short: 'wrong', unknown: 'unknown', none: 'unknown' } as const

export function renderLine({
  runId,
  number,
  code,
  asset,
  assets,
  amount,
  currency,
  share,
  run,
  payout,
  statement,
  trustedIndexes,
}: LineTrace): string {
  const money = (units: bigint) => amountText(units, asset)
  const lines = [`line ${number} of run ${runId}, receipt ${code}`]
  const step = (kind: keyof typeof MARKS, name: string, text: string) =>
    lines.push(`  ${MARKS[kind]} ${name.padEnd(10)} ${text}`)
  step(AMOUNT_MARKS[statement.kind], 'line', `orders ${moneyText(amount, currency)} for ${money(assets)}`)
  if (share) {
    const { kind, sumAssets, totalAssets, receivedAssets, entitledAssets, earlierAssets, owedAssets } = share
    const part = {
      cover: `is insured for ${money(sumAssets)} of her group's ${money(totalAssets)}`,
      list: `has a weight of ${sumAssets} of her list's ${totalAssets}`,
      single: 'has an account of her own',
    }
    step('right', 'member', part[kind])
    step(
      assets <= owedAssets ? 'right' : 'wrong',
      'share',
      `${money(entitledAssets)} of the ${money(receivedAssets)} received, less ${money(earlierAssets)} of earlier lines: ${money(owedAssets)} was owed`,
    )
  } else step(run.kind, 'member', 'the lists that were read give her no such share')
  step(run.kind, 'run', run.kind === 'right' ? 'no line takes more than its member is owed' : run.reason)
  if (!payout) lines.push('  No payout of a cover was found behind this money, so no evidence was checked.')
  else if (payout.otherAssets)
    lines.push(`  ${money(payout.otherAssets)} of what the group received did not come from its cover.`)
  return [...lines, ...statementText(statement), ...(trustedIndexes ? [`  ${trustText(trustedIndexes)}`] : [])].join(
    '\n',
  )
}

export const lineJson = (line: LineTrace) => ({ ...line, statement: statementJson(line.statement) })

export const lineHolds = ({ run, statement }: LineTrace): boolean => run.kind === 'right' && statement.kind !== 'short'

/** Gives the last line of the output, where the steps in tokens do not tell all. */
export function lineVerdict(
  { statement: found, currency, trustedIndexes }: LineTrace,
  ok: boolean,
): string | undefined {
  if (found.kind === 'short') {
    const rest = moneyText(found.statement.restAmount, found.statement.currency)
    return `NOT every step holds: her payments are ${rest} less than the seller promised`
  }
  if (!ok) return undefined
  const condition = trustedIndexes ? ' if the indexes leave out no run' : ''
  if (found.kind !== 'kept') return `the steps in tokens hold${condition}; her amount in ${currency} is NOT checked`
  return trustedIndexes && `the steps hold${condition}`
}
