import { readWindow } from '@nexus/cover/terms/covers/counted'
import { NO_LIMIT } from '@nexus/cover/terms/covers/formula'
import { parseCover, renderCover } from '@nexus/cover/terms/covers/terms'
import { expect } from 'chai'

const hash = `0x${'ab'.repeat(32)}` as const
const document = (changes: Record<string, unknown> = {}) => ({
  version: 1,
  parts: ['march.json', hash],
  occurrenceAssets: '1000000000',
  annualAssets: '2000000000',
  reinstatementBps: 1000,
  refundBps: '90 %',
  refundSeconds: 1_209_600,
  ...changes,
})

describe('Cover terms in a file', () => {
  it('say what is left out: the sum of the parts, without limits or refund', () => {
    expect(parseCover({ version: 1, parts: [hash] })).to.deep.equal({
      ...{ parts: [hash], combination: 'sum' },
      ...{ occurrenceAssets: NO_LIMIT, annualAssets: NO_LIMIT, limitAssets: NO_LIMIT },
      ...{ reinstatementBps: 0, refundBps: 0, refundSeconds: 0 },
    })
    // a year's limit is one for each of its occurrences too
    expect(parseCover({ version: 1, parts: [hash], annualAssets: '5' }).occurrenceAssets).to.equal(5n)
  })

  it('mean the same with numbers as text, shares in percent and hashes in capitals', () => {
    const written = {
      version: '1',
      combination: ' Sum',
      parts: ['march.json', hash.toUpperCase().replace('0X', '0x')],
      occurrenceAssets: 1_000_000_000,
      reinstatementBps: '10.00%',
      refundBps: '9000',
      refundSeconds: ' 1209600 ',
    }
    expect(parseCover(document(written))).to.deep.equal(parseCover(document()))
  })

  it('come back from what is rendered', () => {
    const terms = { ...parseCover(document({ parts: [hash] })), parts: [hash] }
    expect(parseCover(renderCover(terms))).to.deep.equal(terms)
    const plain = { ...parseCover({ version: 1, parts: [hash] }), parts: [hash] }
    expect(parseCover(renderCover(plain))).to.deep.equal(plain)
  })

  const refused: [Record<string, unknown>, string][] = [
    [{ version: 2 }, 'version must be 1, not "2"'],
    [{ parts: undefined }, 'parts is missing'],
    [{ parts: [] }, 'parts must have at least 1 entry'],
    [{ parts: Array(5).fill(hash) }, 'parts must have at most 4 entries'],
    [{ parts: ['0xabcd'] }, 'parts.0 must be the path of a terms file, or the hash of terms'],
    [{ combination: 'all' }, 'combination must be one of sum, largest, smallest, not "all"'],
    [
      { limitAssets: '1,000' },
      'limitAssets must be base units below 2^96: a whole number such as "1500000000", not "1,000"',
    ],
    [{ limitAssets: `${2n ** 96n}` }, 'limitAssets must be base units below 2^96'],
    [{ limitAssets: 1e30 }, 'limitAssets must be base units below 2^96'],
    [{ reinstatementBps: '100.01 %' }, 'reinstatementBps must be a share such as "12.5 %"'],
    [{ reinstatementBps: 0.1 }, 'reinstatementBps must be a share such as "12.5 %"'],
    [{ occurrenceAssets: '3000000000' }, 'occurrenceAssets is 3000000000, above annualAssets, 2000000000'],
    [{ refundSeconds: undefined }, 'refundSeconds is missing'],
    [{ refund: 1 }, 'unknown field "refund"'],
  ]
  for (const [changes, message] of refused)
    it(`are refused: ${message}`, () => {
      expect(() => parseCover(JSON.parse(JSON.stringify(document(changes)))))
        .to.throw(message)
        .with.property('code', 'bad-cover')
    })
})

describe('Evidence that is upheld just before the deadline', () => {
  it('counts from the deadline, as no pack can come after it', () => {
    const window = { accepts: { minEql: 3, evidence: 'final' }, deadline: 1_000, challengeSeconds: 200 } as const
    const pack = { aepId: hash, listedAt: 950, value: 7n, eql: 3, flags: 0, state: 'upheld' } as const
    expect(readWindow(window, [pack], 999).verdict).to.equal('open')
    expect(readWindow(window, [pack], 1_000)).to.deep.equal({ verdict: 'counts', pack })
  })
})
