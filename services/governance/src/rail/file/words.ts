/** What a published file says beyond the settings on chain, a sentence for each entry. */
import { featuresOf } from '@nexus/actions/rail-features'
import { playbooksSchema } from '@nexus/cover/playbooks/schema'
import { describePlaybooks } from '@nexus/cover/playbooks/words'
import { cedingText } from './ceding.ts'
import { DIVIDEND_TEXT, projectText } from './projects.ts'
import { type PoolSettings, type RoundSettings, railSchema } from './schema.ts'

/** Null if this release cannot read it. */
export function describeRailFile(json: unknown): string[] | null {
  const file = railSchema.safeParse(json).data
  if (file && !featuresOf(file.version).hasProgramme) return []
  const book = playbooksSchema.safeParse(json).data
  if (!file || !book) return null
  const { year, pools, round, projects, dividend } = file
  return [
    ...(year === undefined ? [] : [`The seasons are those of ${year}.`]),
    ...describePlaybooks(book),
    ...Object.entries(pools).flatMap(([name, pool]) =>
      [poolText(pool), ...(pool.cede ? [cedingText(pool.cede)] : [])].map(text => `Pool ${name}: ${text}`),
    ),
    ...(round ? [roundText(round)] : []),
    ...Object.entries(projects).map(([name, project]) => projectText(name, project)),
    ...(dividend ? [DIVIDEND_TEXT] : []),
  ]
}

function poolText({
  id,
  capital,
  subsidy,
  seller,
  manager,
  salesFrom,
  waitingDays,
  fullPriceOffers,
}: PoolSettings): string {
  const amounts =
    typeof subsidy === 'string'
      ? [`${subsidy} for each offer`]
      : Object.entries(subsidy ?? {})
          .map(([place, amount]) => `${amount} in ${place}`)
          .sort()
  return [
    id ? `It is ${id}.` : `Its seller is ${manager ?? 'the clerk'}.`,
    capital && `The treasury deposits ${capital}.`,
    subsidy && `The subsidy is at most ${amounts.join(', ')}, and ${seller ?? 'the clerk'} chooses who gets it.`,
    salesFrom && `Sales begin on ${salesFrom}.`,
    waitingDays && `The waiting period is ${waitingDays} days.`,
    fullPriceOffers && 'Anybody can buy at the full price.',
  ]
    .filter(Boolean)
    .join(' ')
}

const roundText = ({
  applyUntil,
  isInNextYear,
  contributeFrom,
  contributeUntil,
  credits,
  match,
  reviewer,
}: RoundSettings): string =>
  `Round: Projects apply until ${applyUntil}${isInNextYear ? ' of the next year' : ''}, and are reviewed by ${reviewer ?? 'the members'}. From ${contributeFrom} to ${contributeUntil}, each resident shares out ${credits.each} credits of ${credits.worth}.${match ? ` The treasury matches them with ${match}.` : ''}`
