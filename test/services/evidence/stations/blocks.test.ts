import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { type Block, readBlocks } from '@nexus/evidence/stations/blocks'
import { expect } from 'chai'

describe('a file in pieces', () => {
  let folder: string
  before(async () => {
    folder = await mkdtemp(path.join(tmpdir(), 'nexus-blocks-'))
  })
  after(() => rm(folder, { recursive: true, force: true }))

  const text = 'time,Höhe,🌧\r\n2025-12-13,1,2\r\n\r\n2025-12-14,3,4'
  for (const [encoding, bytes] of Object.entries({
    'UTF-8': Buffer.from(text),
    'UTF-16': Buffer.from(`\ufeff${text}`, 'utf16le'),
  }))
    it(`has the same lines, with their numbers, whatever the size of the pieces (${encoding})`, async () => {
      const file = path.join(folder, 'file.csv')
      await writeFile(file, bytes)
      // the encoding shows in the first bytes
      for (let size = 10; size <= bytes.length + 1; size++) {
        const blocks: Block[] = []
        for await (const block of readBlocks(file, size)) blocks.push(block)
        expect(blocks.map(block => block.text).join('')).to.equal(text)
        let lines = 1
        for (const block of blocks) {
          expect(block.line).to.equal(lines)
          lines += block.text.split('\n').length - 1
        }
      }
    })

  it('can end its lines with CR alone', async () => {
    const file = path.join(folder, 'old.csv')
    await writeFile(file, 'time,rain\r2025-12-13,1\r2025-12-14,2\r')
    let read = ''
    for await (const block of readBlocks(file, 12)) read += block.text
    expect(read.trim().split('\n')).to.deep.equal(['time,rain', '2025-12-13,1', '2025-12-14,2'])
  })
})
