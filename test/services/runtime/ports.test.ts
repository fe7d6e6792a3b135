import { execFileSync } from 'node:child_process'
import { freePorts, isFree } from '@nexus/runtime/http/ports'
import { expect } from 'chai'

describe('free ports', () => {
  it('are not given to another process while nothing listens on them, and can be listened on', async () => {
    // by chance alone, two draws of 400 have twelve in common
    const own = await freePorts(400)
    const code = `console.log(await (await import('@nexus/runtime/http/ports')).freePorts(400).then(JSON.stringify))`
    const others: number[] = JSON.parse(
      execFileSync(process.execPath, ['--input-type=module', '-e', code], { encoding: 'utf8' }),
    )
    expect(new Set([...own, ...others]).size).to.equal(800)
    expect(await isFree(own[0] ?? 0)).to.equal(true)
  })
})
