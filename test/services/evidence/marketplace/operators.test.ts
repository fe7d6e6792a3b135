import { openPack } from '@nexus/cover/marketplace/archive'
import { withPackSources } from '@nexus/evidence/marketplace/source'
import { bindSource, exampleChoices, findNamedSource, namedSource } from '@nexus/evidence/packs/named-sources'
import { scopeConfigSchema } from '@nexus/evidence/scope/config'
import { feedObjections } from '@nexus/evidence/scope/rules'
import { scopeOf } from '@nexus/evidence/scope/scope'
import { expect } from 'chai'
import { zeroHash } from 'viem'
import { catalogue, rain, TOKEN } from '../scope/fixture.ts'
import { lakeFiles, toZip } from './fixture.ts'

const added = (digit: string, server?: string) => ({
  name: 'lakes',
  version: `${digit}.0.0`,
  registry: TOKEN,
  componentId: `0x${digit.repeat(64)}` as const,
  contentHash: zeroHash,
  authorBps: 200,
  datasets: openPack(toZip(lakeFiles(undefined, server)), catalogue).datasets,
})
const DATASET = 'lake-gauges-1111111111111111'

describe('an operator who has added a pack', () => {
  const packs = [added('1'), added('2')]
  const listed = { [DATASET]: { kind: 'http', baseUrl: 'https://lakes.test', licence: 'CC0-1.0' } } as const
  const stating = (digit: string, bps: number) => `2027; pack=0x${digit.repeat(64)} author=${bps}`
  function objections(datasetVersion: string, { host = 'lakes.test', isListed = true } = {}): string {
    const settings = { sources: isListed ? listed : {}, chain: {}, scope: scopeConfigSchema.parse({ packs }) }
    const source = { ...rain.source, dataset: DATASET, options: { address: `https://${host}/north.csv` } }
    return feedObjections(scopeOf(settings, withPackSources(catalogue, packs)), zeroHash, {
      ...rain,
      source,
      datasetVersion,
    })
      .map(({ reason }) => reason)
      .join()
  }

  it("measures its source only for a feed that states this version and its author's share", () => {
    expect(objections(stating('1', 200))).to.equal('')
    for (const edition of ['2027', stating('1', 0), stating('2', 200)])
      expect(objections(edition), edition).to.include("author's share of 2 %")
    expect(objections(stating('3', 200))).to.include('is not added')
  })

  it('asks only the host that it has listed', () => {
    expect(objections(stating('1', 200), { host: 'other.test' })).to.include('not "other.test"')
    expect(objections(stating('1', 200), { isListed: false })).to.include('is not listed')
  })

  it('applies its description to no other feed on the same host', () => {
    const all = withPackSources(catalogue, packs)
    const source = namedSource(all, DATASET)
    const { options } = bindSource(source, exampleChoices(source.service))
    const second = 'lake-gauges-2222222222222222'
    expect(findNamedSource(all, { dataset: second, options })?.id).to.equal(second)
    expect(findNamedSource(all, { dataset: 'my-lake', options })).to.equal(null)
  })
})
