import type { MarketPack } from '@nexus/cover/marketplace/manifest'
import { readReleases, withStanding } from '@nexus/cover/marketplace/registry'
import { createUsageReader, type PackUsage } from '@nexus/cover/marketplace/usage'
import { listHosts } from '@nexus/evidence/marketplace/source'
import { printable } from '@nexus/kit/printable'
import { useState } from 'react'
import type { Suite } from '../chain/open.ts'
import { Card, Page, Split } from '../ui/layout.tsx'
import { Facts } from '../ui/lists.tsx'
import { useLive } from '../ui/live.tsx'
import { Pending } from '../ui/pending.tsx'
import { Stats } from '../ui/stats.tsx'
import { Table } from '../ui/table.tsx'
import { printableLines } from '../ui/untrusted.ts'
import * as formats from '../words/formats.ts'
import { useContent } from './content.ts'
import { ContentProblem, Status, Summary, type UsedPack } from './parts.tsx'
import { usePackWords } from './words.ts'

const MAX_PLAYBOOK_LENGTH = 50_000

async function readPack(suite: Suite, id: string): Promise<UsedPack | null> {
  const release = (await readReleases(suite)).find(({ componentId }) => componentId === id.toLowerCase())
  if (!release) return null
  const [pack, readUsage] = await Promise.all([withStanding(suite, release), createUsageReader(suite)])
  return { ...pack, usage: await readUsage(pack.componentId) }
}

export function PackPage({ id }: { id: string }) {
  const { say } = usePackWords()
  const { data: pack, pending } = useLive(`pack ${id}`, suite => readPack(suite, id))
  if (pack === undefined) return pending
  const back = <a href="#/packs">{say('packs.title')}</a>
  if (pack === null) return <Page eyebrow={back} title={say('packs.not-found')} />
  const isCertified = pack.status === 'certified'
  const design = (
    <a className="button main" href="#/studio">
      {say('packs.design')}
    </a>
  )
  return (
    <Page
      eyebrow={back}
      title={<bdi>{`${pack.name}@${pack.version}`}</bdi>}
      actions={isCertified && design}
      className="packs"
    >
      {!isCertified && <div className="warning">{say(pack.wasCertified ? 'packs.stopped' : 'packs.unreviewed')}</div>}
      {pack.firstPublisher !== pack.publisher && <div className="warning">{say('packs.other-publisher')}</div>}
      <Details pack={pack} />
    </Page>
  )
}

function Details({ pack }: { pack: UsedPack }) {
  const { say, locale } = usePackWords()
  // A link to this page must not make the browser ask an address that nobody has reviewed.
  const [isAsked, setAsked] = useState(false)
  const isWanted = isAsked || pack.status === 'certified'
  const { data, error, again } = useContent(pack, isWanted)
  const content = data?.untrustedContent ?? null
  const code = (text: string) => <code translate="no">{printable(text)}</code>
  const aside = (
    <Card title={say('packs.registry')} side={<Status status={pack.status} />}>
      <Summary pack={pack} content={content} />
      <Facts
        rows={[
          pack.wasCertified && [say('packs.expires'), formats.day(locale, pack.expiresAt)],
          [say('packs.file'), code(pack.uri)],
          ['SHA-256', code(pack.contentHash)],
          [say('packs.account'), code(pack.publisher)],
        ]}
      />
    </Card>
  )
  return (
    <Split aside={aside}>
      {!data && <Pending error={error} retry={again} />}
      {data?.problem && <ContentProblem code={data.problem.code} />}
      {data?.problem && (
        <p lang="en" dir="ltr" className="packs-text">
          {printableLines(data.problem.message)}
        </p>
      )}
      {data && !content && (
        <p>
          <button type="button" onClick={() => (isWanted ? again() : setAsked(true))}>
            {say('packs.download')}
          </button>
        </p>
      )}
      {content && <Content content={content} />}
      {pack.usage.covers.length > 0 && <Performance usage={pack.usage} />}
    </Split>
  )
}

function Content({ content }: { content: MarketPack }) {
  const { say } = usePackWords()
  const lines = (texts: readonly string[]) =>
    [...new Set(texts)].map(text => (
      <div key={text}>
        <bdi>{text}</bdi>
      </div>
    ))
  const hosts = listHosts(content)
  return (
    <Card title={<bdi>{content.title}</bdi>}>
      <p dir="auto">{content.description}</p>
      <Facts
        rows={[
          [
            say('packs.templates'),
            lines(Object.entries(content.templates).map(([name, { title }]) => `${name}: ${title}`)),
          ],
          hosts.length > 0 && [say('packs.sources'), lines([...content.datasets.map(({ title }) => title), ...hosts])],
          [say('packs.licence'), lines([content.licence])],
        ]}
      />
      <details>
        <summary>{say('packs.playbook')}</summary>
        <p dir="auto" className="packs-text">
          {printableLines(content.playbookText.slice(0, MAX_PLAYBOOK_LENGTH))}
        </p>
      </details>
    </Card>
  )
}

const AMOUNTS = [
  ['packs.insured', 'sumInsuredAssets'],
  ['packs.premiums', 'premiumAssets'],
  ['packs.payouts', 'payoutAssets'],
] as const

function Performance({ usage }: { usage: PackUsage }) {
  const { say, locale } = usePackWords()
  return (
    <Card title={say('packs.performance')}>
      {usage.totals.map(total => (
        <Stats
          key={total.asset.address}
          items={AMOUNTS.map(([label, key]) => ({
            label: say(label),
            value: formats.amount(locale, total[key], total.asset),
          }))}
        />
      ))}
      <Table
        label={say('packs.performance')}
        rows={usage.covers}
        rowKey={({ coverId }) => coverId}
        columns={[
          {
            title: say('packs.cover'),
            cell: ({ coverId }) => (
              <a href={`#/cover/${coverId}`}>
                <code>{formats.short(coverId)}</code>
              </a>
            ),
          },
          { title: say('packs.outcome'), cell: ({ outcome }) => say(`packs.outcome.${outcome}`) },
          {
            title: say('packs.insured'),
            isNumeric: true,
            cell: one => formats.amount(locale, one.sumInsuredAssets, one.asset),
          },
        ]}
      />
      {!usage.isComplete && <p>{say('packs.newest')}</p>}
      <p>
        <small>{say('packs.own-use')}</small>
      </p>
    </Card>
  )
}
