import { access, mkdtemp, readdir, readFile, rm, symlink, truncate, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { readPack } from '@nexus/evidence/aep/folder'
import { verifyPack } from '@nexus/evidence/aep/verify'
import { zipPack } from '@nexus/evidence/aep/zip'
import { writeFileDurably, writeFolder } from '@nexus/kit/durable'
import { NexusError } from '@nexus/kit/errors'
import { expect } from 'chai'
import { samplePack, text } from './fixtures.ts'

const codeOf = (promise: Promise<unknown>): Promise<string> =>
  promise.then(
    () => 'done',
    error => {
      if (error instanceof NexusError) return error.code
      throw error
    },
  )

let folder: string
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'nexus-store-'))
})
afterEach(() => rm(folder, { recursive: true, force: true }))

describe('writing packs to disk', () => {
  it('leaves nothing half-written where a write fails', async () => {
    const files = new Map([
      ['a.json', text('{}')],
      ['a.json/b.json', text('{}')], // a folder cannot have the name of a file
    ])
    await writeFolder(join(folder, 'pack'), files).then(
      () => expect.fail('it was written'),
      () => {},
    )
    expect(await readdir(folder)).to.deep.equal([])
    await writeFile(join(folder, 'taken'), 'mine')
    await writeFileDurably(join(folder, 'taken', 'x'), text('x')).then(
      () => expect.fail('it was written'),
      () => {},
    )
    expect(await readdir(folder)).to.deep.equal(['taken'])
    expect(await readFile(join(folder, 'taken'), 'utf8')).to.equal('mine')
  })

  it('does not touch a folder that is there already', async () => {
    const path = join(folder, 'pack')
    await writeFolder(path, new Map([['a', text('mine')]]))
    await writeFolder(path, new Map([['a', text('theirs')]])).then(
      () => expect.fail('it was overwritten'),
      () => {},
    )
    expect(await readFile(join(path, 'a'), 'utf8')).to.equal('mine')
    expect(await readdir(folder)).to.deep.equal(['pack'])
  })
})

describe('reading packs from disk', () => {
  it('reads a zip and a folder as the same pack', async () => {
    const { files, aepId } = samplePack()
    await writeFolder(join(folder, 'pack'), files)
    await writeFileDurably(join(folder, 'pack.zip'), zipPack(files))
    for (const name of ['pack', 'pack.zip'])
      expect(verifyPack((await readPack(join(folder, name))).files, { aepId }).ok, name).to.equal(true)
  })

  it('refuses links, hidden files, what is no file and what is not there', async () => {
    const { files } = samplePack()
    const path = join(folder, 'pack')
    await writeFolder(path, files)
    expect(await codeOf(readPack(join(folder, 'nothing')))).to.equal('not-found')
    await writeFile(join(path, '.hidden'), '')
    expect(await codeOf(readPack(path))).to.equal('bad-name')
    await rm(join(path, '.hidden'))
    await symlink('/etc/hostname', join(path, 'inputs', 'link.csv'))
    expect(await codeOf(readPack(path))).to.equal('not-a-file')
  })

  it('refuses a file of 2 GB without reading it', async () => {
    const path = join(folder, 'huge.zip')
    await writeFile(path, '')
    await truncate(path, 2 ** 31)
    expect(await codeOf(readPack(path))).to.equal('pack-too-large')
    await access(path)
    await writeFolder(join(folder, 'pack'), samplePack().files)
    await truncate(join(folder, 'pack', 'inputs', 'gauge.csv'), 2 ** 31)
    expect(await codeOf(readPack(join(folder, 'pack')))).to.equal('pack-too-large')
  })
})
