import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { readSources } from '@nexus/cli/shared/source'
import { produceAep } from '@nexus/evidence/observatory/produce'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import { obtainSource } from '@nexus/evidence/packs/fetch'
import type { Service } from '@nexus/evidence/packs/service'
import { resolveSources, sourcesSchema } from '@nexus/evidence/packs/sources-config'
import type { Params } from '@nexus/kit/observation'
import { expect } from 'chai'
import { windowOf } from '../../../oracles/support/data.ts'
import { serving, thrownBy, withFolder } from './support.ts'

const catalogue = loadCatalogue()
const window = windowOf('2027-03-01', '2027-03-06')
const clock = { nowSeconds: () => window.to + 86_400 }
const TOKEN = 'made-up-token-0123456789'

const SERVICE: Service = {
  docs: 'https://example.org',
  choices: { measure: { description: 'a measure', pattern: '\\w+', example: 'measles' } },
  variables: { cases: { title: 'Cases', code: 'cases', unit: null } },
  step: 'day',
  since: null,
  delayDays: 0,
  revisions: null,
  retentionDays: null,
  rateLimit: { requests: 1, seconds: 1, note: '' },
  paging: null,
  login: { required: true, in: 'header', name: 'Authorization', prefix: 'Bearer ', note: '' },
  defects: [],
  checked: { on: '2027-01-01', against: [], unverified: [] },
}

/** Five daily reports of 10 to 50 cases, two on a page, for those who have the token. */
function bundle(url: URL): object {
  const offset = Number(url.searchParams.get('_offset'))
  const reports = [1, 2, 3, 4, 5].slice(offset, offset + 2).map(day => ({
    resource: { resourceType: 'MeasureReport', period: { start: `2027-03-0${day}` }, cases: 10 * day },
  }))
  const included = url.searchParams.has('_include') ? [{ resource: { resourceType: 'Patient' } }] : []
  const link = offset < 4 ? [{ relation: 'next', url: `${url.origin}/fhir?_offset=${offset + 2}` }] : []
  return { resourceType: 'Bundle', type: 'searchset', total: 5, link, entry: [...reports, ...included] }
}

/** @param work gets the options of an operator that has run `nexus operator allow --source clinic=URL --login FILE` */
const withClinic = (work: (optionsFor: (query?: string) => Parameters<typeof produceAep>[0]) => Promise<void>) =>
  withFolder(folder =>
    serving(
      ({ url = '', headers }, response) => {
        if (headers.authorization !== `Bearer ${TOKEN}`) response.writeHead(401).end()
        else response.end(JSON.stringify(bundle(new URL(url, `http://${headers.host}`))))
      },
      async base => {
        const login = path.join(folder, 'token')
        writeFileSync(login, TOKEN, { mode: 0o600 })
        const listed = await readSources({ source: [`clinic=${base}/fhir/MeasureReport`], licence: 'CC0-1.0', login })
        const { clinic: access } = resolveSources(sourcesSchema.parse(listed), file => path.resolve(folder, file))
        await work((query = '') => {
          const address = `${base}/fhir/MeasureReport${query}`
          const options: Params = { address, rows: 'entry', time: 'resource.period.start', value: 'resource.cases' }
          const feed = feedSpecFor({
            catalogue,
            model: 'series',
            params: {},
            adapter: 'series',
            dataset: 'clinic',
            datasetVersion: '1',
            options,
            uncertainty: null,
          })
          return { catalogue, feed, window, access, clock, sequence: 1 }
        })
      },
    ),
  )

describe('an operator with a login for a source in pages', () => {
  it('seals each page as an input, and the login nowhere', () =>
    withClinic(async optionsFor => {
      const produced = await produceAep(optionsFor())
      if (produced.kind !== 'aep') return expect.fail(produced.result.quality.flags.join())
      expect(produced.result.index.value).to.equal('150.0')
      const { files } = produced.pack
      expect([...files.keys()].flatMap(name => /^inputs\/clinic\.(.+)\./.exec(name)?.[1] ?? [])).to.deep.equal([
        'page-001',
        'page-002',
        'page-003',
      ])
      for (const [name, bytes] of files) expect(Buffer.from(bytes).includes(TOKEN), name).to.equal(false)
    }))

  it('takes no records of persons, whatever a feed asks for', () =>
    withClinic(async optionsFor => {
      const { code } = await thrownBy(() => obtainSource(optionsFor('?_include=MeasureReport:subject')))
      expect(code).to.equal('source-refused')
    }))

  it('sends it to a named source only for the addresses that are described', () =>
    withClinic(async optionsFor => {
      const asNamed = (query: string) => {
        const options = optionsFor(query)
        const service = { ...SERVICE, aggregatesOnly: true }
        const { address = '' } = optionsFor('?measure={measure}').feed.source.options
        const described = { ...catalogue.dataset('usgs-comcat'), id: 'clinic', options: { address }, service }
        return obtainSource({ ...options, catalogue: { ...catalogue, datasets: () => [described] } })
      }
      expect((await asNamed('?measure=cholera')).inputs).to.have.length(3)
      expect((await thrownBy(() => asNamed('?measure=cholera&subject=1'))).code).to.equal('not-listed')
    }))

  it('gives one login to one server only', async () => {
    const source = ['a=https://a.example', 'b=https://b.example']
    expect((await thrownBy(() => readSources({ source, login: 'token' }))).code).to.equal('usage')
  })
})
