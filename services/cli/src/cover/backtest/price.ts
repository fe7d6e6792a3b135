import { adjustedText, fittedText, yearsText } from '@nexus/cover/backtest/documents/findings'
import { doubtsText } from '@nexus/cover/backtest/doubts'
import { exactText } from '@nexus/cover/backtest/money'
import type { Premium } from '@nexus/cover/backtest/premium'
import { amountOf, percent, premiumParts, type Report } from '@nexus/cover/backtest/report'
import { printable } from '@nexus/kit/printable'

export { premiumParts }

/** One part in each line. */
export function priceText(report: Report, premium: Premium): string {
  const { expectedLoss, counted, understood } = report
  const { limit } = report.design
  const lines = premiumParts(report, premium).map(line => ({
    ...line,
    name: printable(line.name),
    amount: exactText(line.assets, limit),
  }))
  const [names, amounts] = [lines.map(({ name }) => name.length), lines.map(({ amount }) => amount.length)]
  const { low, high } = expectedLoss.interval
  return [
    printable(understood),
    ...lines.map(
      line =>
        `${line.name.padEnd(Math.max(...names))}  ${line.amount.padStart(Math.max(...amounts))} ${limit.currency}  ${percent(Number(line.assets) / Number(limit.assets))} of the limit`,
    ),
    `The expected loss is from ${yearsText(counted)}; it can be from ${amountOf(report, low)} to ${amountOf(report, high)} ${limit.currency}`,
    ...fittedText(report),
    ...doubtsText(report).map(printable),
    ...adjustedText([report]),
  ].join('\n')
}
