import { amountText } from '@nexus/actions/asset'
import { ruleText } from '@nexus/cover/design/schema'
import type { PackDescription } from '@nexus/cover/marketplace/catalogue'
import type { MarketPack } from '@nexus/cover/marketplace/manifest'
import { namesVersion } from '@nexus/cover/marketplace/registry'
import type { PackUsage } from '@nexus/cover/marketplace/usage'
import { poolIdOf } from '@nexus/cover/onchain/pools/read'
import { indexText } from '@nexus/cover/sheet/schema'
import { listHosts } from '@nexus/evidence/marketplace/source'
import { tryAgainError, verificationError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { getPacks } from '@nexus/lib/actions/get-packs'
import { optionalList } from '../shared/fields.ts'
import { listed, type Row, rows } from '../shared/output.ts'
import { query } from '../shared/query.ts'

export const find = query({
  description:
    'Search the marketplace: publisher, status, level, use and past payouts of each pack. With one version, check it and show all of it.',
  example: 'lake',
  args: { words: optionalList('words', 'Words to search for, or NAME@VERSION, or an ID') },
  async read({ words = [] }, { client, manifest }) {
    const search = words.join(' ')
    return { ...(await getPacks(client, { manifest, search })), isOne: namesVersion(search) }
  },
  json: ({ packs }) => ({ packs }),
  text: ({ packs, isOne }) => packs.map(pack => packText(pack, isOne)).join('\n\n') || 'No pack was found.',
  verify({ packs: [pack], isOne }) {
    if (!isOne || !pack?.problem) return
    const { code, message } = pack.problem
    throw (code === 'pack-unavailable' ? tryAgainError : verificationError)(code, message)
  },
})

function packText(pack: PackDescription, isDetailed: boolean): string {
  const { name, version, untrustedContent: content, problem, usage } = pack
  const level = `CL${pack.conformanceLevel}, EQL${pack.eql}, until ${formatUtcSeconds(pack.expiresAt)}`
  const details: Row[] = [
    ['download', pack.uri],
    ['SHA-256', pack.contentHash],
    ...listed('pools', [...new Set(usage.covers.map(({ coverId }) => poolIdOf(coverId)))]),
    ...listed(
      'covers',
      usage.covers.map(({ coverId, outcome }) => `${coverId} ${outcome}`),
    ),
    ...listed(
      'offered',
      usage.templates.map(({ formulaId, feedId }) => `--formula ${formulaId} --feed ${feedId}`),
    ),
    ...(content ? detailRows(content) : []),
  ]
  return rows(`${name}@${version}${content ? `: ${content.title}` : ''}`, [
    ['id', pack.componentId],
    ['publisher', `${pack.publisher}${content ? `, who signs as "${content.author}"` : ''}`],
    ...firstPublisherRows(pack.publisher, pack.firstPublisher),
    ['status', pack.status],
    ['level', pack.wasCertified ? level : 'none yet'],
    ...listed('problem', problem?.message.split('\n') ?? []),
    ...(content ? contentRows(content) : []),
    ...usageRows(usage),
    ...(isDetailed ? details : []),
  ])
}

export const firstPublisherRows = (publisher: string, first = publisher): Row[] =>
  first === publisher ? [] : [['warning', `another account had this name first, and gets no share: ${first}`]]

const contentRows = ({ description, authorPercent, templates, datasets, tables, rail }: MarketPack): Row[] => [
  ['about', description],
  ['author', `gets ${authorPercent} % of each premium`],
  ...listed(
    'templates',
    Object.entries(templates).map(([name, { title }]) => `${name}: ${title}`),
  ),
  ...listed('playbooks', Object.keys(rail?.playbooks ?? {})),
  ...listed('tried on', rail ? [rail.triedOn] : []),
  ...listed('hosts', listHosts({ datasets, tables })),
]

function usageRows({ offers, covers, totals, isComplete }: PackUsage): Row[] {
  const outcomes = [...Map.groupBy(covers, ({ outcome }) => outcome)].map(([name, all]) => `${name}: ${all.length}`)
  const amounts = totals.map(
    ({ asset, sumInsuredAssets, premiumAssets, payoutAssets }) =>
      `${amountText(sumInsuredAssets, asset)} insured, ${amountText(premiumAssets, asset)} in premiums, ${amountText(payoutAssets, asset)} in payouts`,
  )
  return [
    [
      'use',
      `offers: ${offers}; sold: ${isComplete ? covers.length : `over ${covers.length}, of which the newest count`}`,
    ],
    ...listed('results', covers.length > 0 ? [outcomes.join('; '), ...amounts] : []),
  ]
}

const detailRows = ({ licence, datasets, tables, templates, clauses, vocabulary, playbookText }: MarketPack): Row[] => [
  ['licence', licence],
  ...datasets.flatMap(source =>
    listed('source', [
      `${source.id}: ${source.title}`,
      `${source.options['address']}`,
      `licence ${source.licence}: ${source.licencePage}`,
      ...Object.entries(source.service.choices).map(
        ([name, one]) => `${name}=: ${one.description}, such as ${one.example}`,
      ),
      ...source.service.defects.map(defect => `defect: ${defect}`),
    ]),
  ),
  ...listed(
    'tables',
    tables.map(({ id, address }) => `${id}: ${address}`),
  ),
  ...listed(
    'clauses',
    clauses.map(({ title, text, enforcedBy }) => `${title} (${enforcedBy}): ${text}`),
  ),
  ...listed(
    'indexes',
    Object.entries(templates).map(([name, { index, settings, design }]) => {
      const shown = Object.entries(settings).map(([key, value]) => `${key}=${shorten(`${value}`)}`)
      const phases =
        design?.phases.map(phase => `${phase.season} ${indexText(phase.index)} pays ${ruleText(phase.pays)}`) ?? []
      return [`${name}: ${index}`, ...phases, ...shown].join('; ')
    }),
  ),
  ...listed(
    'vocabulary',
    vocabulary.map(({ term, unit, definition }) => `${term}${unit ? ` (${unit})` : ''}: ${definition}`),
  ),
  ...listed('playbook', playbookText.trim().split(/\r?\n/, MAX_PLAYBOOK_LINES)),
]

const MAX_PLAYBOOK_LINES = 500
const MAX_SETTING_LENGTH = 300

const shorten = (text: string): string =>
  text.length > MAX_SETTING_LENGTH ? `(${text.length} characters: see --json)` : text
