import { writeFileDurably } from '@nexus/evidence/aep/durable'
import { reportProgress } from '@nexus/funding/actions/projects'
import { describeRound, type RoundDescription } from '@nexus/funding/chain/describe'
import { type ProjectFigures, type RoundReport, reportRound } from '@nexus/funding/chain/report'
import { getToken } from '@nexus/funding/chain/tokens'
import { csvText } from '@nexus/kit/csv'
import { trimDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import { printable } from '@nexus/kit/printable'
import { formatUtcSeconds } from '@nexus/kit/time'
import { table } from '../fund/text.ts'
import { optional, required } from '../shared/fields.ts'
import { query } from '../shared/query.ts'
import { transaction } from '../shared/transaction.ts'
import { contextOf, namedCalls, planStep, projectOf, readingRound } from './chain.ts'
import { EXAMPLE_ROUND, projectArgument, roundArgument } from './fields.ts'
import { requireRightTotals } from './show.ts'
import { doubtedLines } from './text.ts'

export const progress = transaction({
  description: 'Publish a progress report of your project on chain. Only its recipient can.',
  example: `${EXAMPLE_ROUND} 0 --text "Two of three wells give water"`,
  args: { round: roundArgument, project: projectArgument },
  options: { text: required('text', 'The report. It is public, and cannot be removed') },
  plan: ({ round, project, text }, deps) =>
    planStep(deps.network, round, async view => {
      const { projectId, recipient } = projectOf(view, project)
      return {
        title: 'Publish a progress report',
        calls: namedCalls(await reportProgress.prepare(contextOf(deps), { round, project: projectId, text })),
        effects: { projectId, text },
        rows: [
          ['project', `${projectId} ${recipient}`],
          ['report', oneLine(text)],
        ],
        only: recipient,
      }
    }),
})

export const report = query({
  description: "Report each project's donors, match, COCM match, payments, forfeits and progress, and who was rejected",
  example: `${EXAMPLE_ROUND} --csv projects.csv`,
  args: { round: roundArgument },
  options: { csv: optional('file', 'Also write the table to this file, for a spreadsheet') },
  async read(input, network) {
    const round = await readingRound(() => describeRound(network, input.round))
    const found = await reportRound(network, round)
    if (input.csv) await writeFileDurably(input.csv, Buffer.from(csvText(tableOf(round, found))))
    return { round, found }
  },
  json: ({ round, found }) => ({
    round: round.address,
    atBlock: round.state.atBlock,
    asset: getToken(round, 0),
    poolAssets: round.poolAssets,
    isMatchFinal: round.isMatchFinal,
    ...found,
  }),
  text: ({ round, found }) => reportText(round, found),
  verify: ({ round }) => requireRightTotals(round),
})

const oneLine = (text: string) => printable(text.replace(/\s+/g, ' '))

function tableOf(round: RoundDescription, { projects, applications, total }: RoundReport): string[][] {
  const { decimals } = getToken(round, 0)
  const cells = (one: ProjectFigures) => [
    `${one.donorCount}`,
    ...[one.donatedAssets, one.matchedAssets, one.cocmAssets, one.forfeitedAssets, one.totalAssets, one.paidAssets].map(
      assets => trimDecimal(unscaleDecimal(assets, decimals)),
    ),
  ]
  return [
    ['project', 'donors', 'donated', 'match', 'COCM', 'forfeited', 'total', 'paid', 'status'],
    ...projects.map(one => [`${one.projectId} ${oneLine(one.name ?? one.recipient)}`, ...cells(one), one.status]),
    ...applications.map(one => [oneLine(one.name ?? one.applicant), ...cells(total).fill(''), one.status]),
    ['all', ...cells(total), ''],
  ]
}

function reportText(round: RoundDescription, found: RoundReport): string {
  const words = found.projects.flatMap(({ projectId, name, description, uri, progress }) => [
    '',
    `Project ${projectId}: ${oneLine(name ?? uri)}`,
    ...(description ? [`  ${oneLine(description)}`] : []),
    ...progress.map(({ reportedAt, text }) => `  ${formatUtcSeconds(reportedAt)} ${oneLine(text)}`),
  ])
  return [
    `Round ${round.address} at block ${round.state.atBlock}, in ${printable(getToken(round, 0).symbol)}`,
    ...(round.isMatchFinal ? [] : [`The match is not final: the phase is "${round.phase}".`]),
    '',
    ...table(tableOf(round, found)),
    '',
    round.variant === 'cocm'
      ? "COCM is Gitcoin's cluster match without a mix. The round pays the column match."
      : "COCM is Gitcoin's cluster match, in which donors who support the same projects count less. It moves no money.",
    ...(found.leftOut.length > 0 ? [`Donors that it leaves out, as struck or revoked: ${found.leftOut.length}.`] : []),
    ...doubtedLines(round, found.stillCounted),
    ...words,
  ].join('\n')
}
