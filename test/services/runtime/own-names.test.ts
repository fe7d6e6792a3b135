import { appendFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import type { NexusError } from '@nexus/kit/errors'
import { looksLikeId } from '@nexus/kit/looks-like-id'
import { draftNotes, type Made, type NameKind, resolveName, writeNotes } from '@nexus/runtime/files/own-names'
import { expect } from 'chai'

const manifest = { chainId: 1, genesis: '0x01', registry: '0xaa' } as const

describe("names from the user's own files", () => {
  let folder: string
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-names-'))
    mkdirSync(at('region'))
  })
  afterEach(() => rmSync(folder, { recursive: true }))

  const at = (name: string) => path.join(folder, name)
  const write = (name: string, json: object) => writeFileSync(at(name), JSON.stringify(json))
  const note = (file: string, made: Partial<Made>) =>
    writeNotes(
      draftNotes(manifest, [{ kind: 'pool', id: '0x1', owner: 'managed by Ada', file: at(file), ...made }], folder),
      expect.fail,
      folder,
    )
  /** The ID, or the code of the refusal and its candidates. */
  function find(word: string, kinds: NameKind[] = ['pool'], used: Parameters<typeof draftNotes>[0] = manifest) {
    try {
      return resolveName(word, { kinds, manifest: used, folder }).id
    } catch (error) {
      const { code, details } = error as NexusError
      return [code, ...((details['candidates'] ?? []) as { id: string }[]).map(({ id }) => id)].join(' ')
    }
  }
  function noteFlood(file: string, of: string, year: number, id: string) {
    write(file, { name: of, year })
    return note(file, { of, name: 'flood', year, id })
  }

  it('stand for what was made from a file, and for nothing else of that name', () => {
    write('maize.json', { premium: 5 })
    expect(note('maize.json', {})).to.deep.equal(['maize'])
    expect(['maize', 'maize.json', './maize.json'].map(word => find(word))).to.deep.equal(['0x1', '0x1', '0x1'])
    // A stranger's file, and what she has opened from it on chain.
    write('beans.json', { name: 'maize' })
    expect([find('beans'), find('mai'), find('maize', ['round'])]).to.deep.equal([
      'unknown-name 0x1',
      'unknown-name 0x1',
      'unknown-name',
    ])
    expect(note('../outside.json', {})).to.deep.equal([])
  })

  it('are never read from a word that could be an ID', () => {
    expect(['0x', '0X1f', '0xzz', '2027', ' 2', ''].filter(word => !looksLikeId(word))).to.deep.equal([])
    expect(['2027.json', 'pool-2027', 'cafe', './0x1.json'].filter(looksLikeId)).to.deep.equal([])
    write('2.json', {})
    expect([note('2.json', {}), find('./2.json')]).to.deep.equal([['./2.json'], '0x1'])
  })

  it('are refused if two rails or two years fit', () => {
    expect(noteFlood('rail.json', 'delta', 2028, '0x1')).to.deep.equal(['delta/flood/2028'])
    expect(find('flood')).to.equal('0x1')
    noteFlood('region/rail.json', 'coast', 2028, '0x2')
    expect([find('flood'), find('flood/2028'), find('coast/flood')]).to.deep.equal([
      'ambiguous-name 0x1 0x2',
      'ambiguous-name 0x1 0x2',
      '0x2',
    ])
    write('rail.json', { name: 'delta', year: 2029 })
    expect([find('delta/flood'), find('flood')], 'before the renewal').to.deep.equal([
      'outdated-name 0x1',
      'ambiguous-name 0x1 0x2',
    ])
    noteFlood('rail.json', 'delta', 2029, '0x3')
    expect(['delta/flood', 'delta/flood/2028', 'flood/2029'].map(word => find(word))).to.deep.equal([
      'ambiguous-name 0x1 0x3',
      '0x1',
      '0x3',
    ])
  })

  it('follow the content of a file, but not its spaces', () => {
    write('maize.json', { premium: 5 })
    note('maize.json', {})
    writeFileSync(at('maize.json'), '{\n  "premium": 5\n}\n')
    expect(find('maize')).to.equal('0x1')
    write('maize.json', { premium: 6 })
    expect(find('maize')).to.equal('outdated-name 0x1')
    note('maize.json', { id: '0x2' })
    expect(find('maize')).to.equal('0x2')
    rmSync(at('maize.json'))
    expect(find('maize')).to.equal('ambiguous-name 0x1 0x2')
  })

  it('hold for one network, also after its upgrade', () => {
    write('maize.json', {})
    note('maize.json', {})
    for (const other of [{ chainId: 2 }, { genesis: '0x02' }, { registry: '0xbb' }] as const)
      expect(find('maize', ['pool'], { ...manifest, ...other })).to.equal('unknown-name')
    const upgraded = { ...manifest, registry: '0xbb', earlier: [manifest] }
    expect(find('maize', ['pool'], upgraded as never)).to.equal('0x1')
  })

  it('of a rail outlast other edits than of its name', () => {
    write('region/rail.json', { name: 'Coast Region', year: 2028 })
    note('region/rail.json', { kind: 'rail', name: 'coast-region', id: '2', fields: ['name'] })
    write('region/rail.json', { name: 'Coast Region', year: 2029 })
    for (const word of ['Coast Region', 'coast-region', 'region/rail.json']) expect(find(word, ['rail'])).to.equal('2')
    write('region/rail.json', { name: 'Hill Town' })
    expect(find('region/rail.json', ['rail'])).to.equal('outdated-name 2')
  })

  it('of a station that was announced at two places are refused', () => {
    const station = { kind: 'station', name: 'weir', definedBy: [] } as const
    for (const id of ['0x1', '0x1', '0x2']) note('devices.json', { ...station, id })
    expect(find('weir', ['station'])).to.equal('ambiguous-name 0x1 0x2')
    expect(readFileSync(at('names.jsonl'), 'utf8').match(/\n/g)).to.have.length(2)
  })

  it('are refused while a note is damaged, which could be the one that is meant', () => {
    write('maize.json', {})
    note('maize.json', {})
    appendFileSync(at('names.jsonl'), '{"kind":"po')
    expect(find('maize')).to.equal('bad-names')
  })
})
