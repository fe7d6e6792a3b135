import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { createList, listLines } from '@nexus/cover/terms/distribution/list'
import { addList, openListFiles } from '@nexus/payout/keeper/jobs/list-files'
import { expect } from 'chai'
import { toHex, zeroHash } from 'viem'
import { createDisks, whyNoPowerCuts } from '../../../support/power-cut/disk.ts'
import { quickly } from '../../../support/process.ts'

function listText(households: number): string {
  const entries = Array.from({ length: households }, (_, n) => ({
    account: toHex(n + 1, { size: 20 }),
    weight: 1n,
    salt: zeroHash,
  }))
  return [...listLines(createList(toHex(99, { size: 20 }), 2_000_000_000, entries))].join('')
}

/** The sizes of the lists that a keeper finds when it starts. */
function start(folder: string): number[] {
  const files = openListFiles(folder, { accepts: true })
  files.refresh()
  return files
    .all()
    .map(({ list }) => list.entries.length)
    .sort()
}

describe("a keeper's lists", () => {
  let folder: string
  let file: string
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-lists-'))
    file = path.join(folder, 'list.json')
    writeFileSync(file, listText(6))
  })
  afterEach(() => rmSync(folder, { recursive: true }))

  it('stay when their file is overwritten, torn or deleted', () => {
    expect(start(folder)).to.deep.equal([6])
    writeFileSync(file, listText(3))
    expect(start(folder)).to.deep.equal([3, 6])
    writeFileSync(file, listText(3).slice(0, 300))
    expect(start(folder)).to.deep.equal([3, 6])
    rmSync(file)
    expect(start(folder)).to.deep.equal([3, 6])
  })

  it('are paid, with an alarm, while no copy can be made', () => {
    writeFileSync(path.join(folder, 'accepted'), '')
    const files = openListFiles(folder, { accepts: true })
    files.refresh()
    expect(files.all()).to.have.length(1)
    expect(files.alarms()[0]?.message).to.contain('cannot keep a copy')
    rmSync(path.join(folder, 'accepted'))
    files.refresh()
    expect(files.alarms()).to.deep.equal([])
  })

  it('are checked when they are handed over', () => {
    writeFileSync(file, listText(6).slice(0, 300))
    expect(() => addList(path.join(folder, 'lists'), file)).to.throw('cut off')
  })

  it('outlive a power cut, once handed over or read (long)', function () {
    const reason = whyNoPowerCuts()
    if (reason) {
      console.log(`skipped: ${reason}`)
      this.skip()
    }
    const disks = createDisks()
    try {
      const disk = disks.create('keeper')
      const [handed, copied] = [path.join(disk.folder, 'handed'), path.join(disk.folder, 'copied')]
      mkdirSync(copied)
      writeFileSync(path.join(copied, 'list.json'), listText(3))
      const script = `
        const { addList, openListFiles } = await import('@nexus/payout/keeper/jobs/list-files')
        const [, handed, copied, file] = process.argv
        addList(handed, file)
        openListFiles(copied, { accepts: true }).refresh()`
      execFileSync(process.execPath, [...quickly, '--input-type=module', '-e', script, handed, copied, file], {
        env: disk.env(),
      })
      disk.cut()
      expect([start(handed), start(copied)]).to.deep.equal([[6], [3]])
    } finally {
      disks.remove()
    }
  })
})
