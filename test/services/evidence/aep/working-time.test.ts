import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { afterWorking } from '@nexus/evidence/aep/working-time'
import { expect } from 'chai'

describe('the time limit of a pack’s code', () => {
  it('counts the time in which a process works, not that in which it waits for a processor', async function () {
    if (process.platform !== 'linux') {
      console.log('skipped: only Linux tells the processor time of another process')
      this.skip()
    }
    const [busy, held] = [spawn('sh', ['-c', 'while :; do :; done']), spawn('cat')]
    await Promise.all([once(busy, 'spawn'), once(held, 'spawn')])
    let isHeldOver = false
    const cancel = afterWorking(held.pid, 200, () => {
      isHeldOver = true
    })
    try {
      await new Promise<void>(resolve => afterWorking(busy.pid, 200, resolve))
      expect(isHeldOver).to.equal(false)
    } finally {
      cancel()
      for (const child of [busy, held]) child.kill()
    }
  })
})
