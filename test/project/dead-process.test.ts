import { spawnSync } from 'node:child_process'
import { expect } from 'chai'
import { openCommandProcess } from '../support/nexus.ts'
import { eventually, quickly } from '../support/process.ts'

const toModule = (code: string) => new URL(`data:text/javascript,${encodeURIComponent(code)}`)

describe('a process that dies during a test', () => {
  it('fails the command that it ran, and another process runs the next', async () => {
    const worker = openCommandProcess(
      toModule('export const run = ([word]) => word ? process.stdout.write(word) : process.exit(1)'),
    )
    const run = (...args: string[]) => worker.run(args, '.', {}).then(({ stdout }) => stdout, String)
    const [died, queued] = await Promise.all([run(), run('queued')])
    expect(died).to.include('the process that runs commands ended in')
    expect(queued).to.equal('queued')
    process.kill(worker.findPid() ?? expect.fail('no process'), 'SIGKILL')
    await eventually('the end of the process', async () => worker.findPid() === undefined || undefined)
    expect(await run('later')).to.equal('later')
    await worker.close()
  })

  it('fails a command if it cannot start', async () => {
    const failure = await openCommandProcess(toModule('process.exit(7)')).run([], '.', {}).catch(String)
    expect(failure).to.include('ended at its start, with status 7')
  })

  it('throws with its log, unless the test has ended it', () => {
    const script = `
      import { spawn } from 'node:child_process'
      import { failOnDeath } from './test/support/process.ts'
      process.on('uncaughtException', ({ message }) => console.log(message))
      const stopped = spawn('cat')
      failOnDeath(stopped, 'the chain')
      stopped.kill()
      failOnDeath(spawn('false'), 'the keeper', () => 'no gas')`
    const { stdout } = spawnSync(process.execPath, [...quickly, '--input-type=module', '-e', script], {
      encoding: 'utf8',
    })
    expect(stdout).to.equal('the keeper ended unexpectedly with status 1\nno gas\n')
  })
})
