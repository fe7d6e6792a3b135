import { appendFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect } from 'chai'
import { renderPhones } from '../../../../services/practice/src/world/phones.ts'

describe("the page of the practice world's phones", () => {
  let file: string
  beforeEach(() => {
    file = path.join(mkdtempSync(path.join(tmpdir(), 'nexus-phones-')), 'phones.jsonl')
  })
  afterEach(() => rmSync(path.dirname(file), { recursive: true }))

  const toLines = (texts: readonly object[]) => texts.map(one => `${JSON.stringify(one)}\n`).join('')
  function open(query = '') {
    const page = renderPhones(file, new URLSearchParams(query))
    return {
      page,
      count: /role="status">(.*?)</.exec(page)?.[1],
      texts: [...page.matchAll(/<p dir="auto">(.*?)<\/p>/g)].map(([, text]) => text),
      older: /href="\?(.*?)">Older texts/.exec(page)?.[1]?.replaceAll('&amp;', '&'),
    }
  }

  it('counts and searches 5,000 texts, and turns their pages from the newest on', () => {
    expect(open().count).to.equal('No text has been sent yet')
    const texts = Array.from({ length: 5_000 }, (_, n) => ({
      to: `+254720${String(n).padStart(6, '0')}`,
      text: `${n % 20 === 0 ? 'Paid to you' : 'Insured'}: ${n}`,
    }))
    writeFileSync(file, toLines(texts))
    expect([open().count, open().texts.length, open().texts[0]]).to.deep.equal(['5,000 texts', 100, 'Insured: 4999'])
    for (const typed of ['0720 004 321', '0720-004-321', '(0720) 004321'])
      expect(open(`q=${typed}`)).to.deep.include({ count: '1 text matches', texts: ['Insured: 4321'] })
    expect(open('q=flood')).to.deep.include({ count: 'No text matches', texts: [] })
    const first = open('q=paid TO')
    expect([first.count, first.texts.at(-1)]).to.deep.equal(['250 texts match', 'Paid to you: 3000'])
    appendFileSync(file, toLines([{ to: '+254720000050', text: 'Paid to you: late' }]))
    const second = open(first.older)
    const last = open(second.older)
    expect([second.texts[0], last.texts.length, last.older]).to.deep.equal(['Paid to you: 2980', 50, undefined])
  })

  it('shows the date, links web addresses, and keeps all else as text', () => {
    const text = '<b>Go</b> to http://127.0.0.1:7431/w/a-_1?x=1&y="2. Or javascript:alert(1), https://example.org/r/A.'
    writeFileSync(file, toLines([{ to: '+254720000050', text, at: '2028-05-03T03:00:07Z' }]))
    const { page, texts } = open()
    expect(page).to.include('+254720000050').and.include('>2028-05-03 03:00<')
    expect(texts).to.deep.equal([
      '&lt;b&gt;Go&lt;/b&gt; to <a href="http://127.0.0.1:7431/w/a-_1?x=1&amp;y=">http://127.0.0.1:7431/w/a-_1?x=1&amp;y=</a>&quot;2. Or javascript:alert(1), <a href="https://example.org/r/A">https://example.org/r/A</a>.',
    ])
    expect(open('q="><i>').page).to.include('value="&quot;&gt;&lt;i&gt;"')
  })
})
