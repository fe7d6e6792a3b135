import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { fileURLToPath } from 'node:url'
import { partnerToken } from '@nexus/edge-bridge/warnings/routes'
import { expect } from 'chai'
import { eventually, quickly } from '../../../support/process.ts'
import { openRiver, type River } from './river.ts'

const script = fileURLToPath(new URL('killed.ts', import.meta.url))
const CHIEF_PHONE = '+254712345620'
/** After so many steps it is killed, again and again, and then left alone. */
const KILLS = [1, 2, 1]

describe('A warning whose machine is killed', () => {
  let river: River
  let child: ChildProcess | undefined
  let isOver = false
  let kills = 0
  after(async () => {
    isOver = true
    child?.kill('SIGKILL')
    await river.close()
  })

  const survive = async () => {
    while (!isOver) {
      const started = spawn(process.execPath, [...quickly, script, river.receiver, river.clockFile], {
        stdio: ['ignore', 'ignore', 'inherit'],
        env: { ...process.env, CRASH_AFTER: `${KILLS[kills] ?? 0}` },
      })
      child = started
      const [, signal] = await once(started, 'exit')
      if (!isOver) expect(signal).to.equal('SIGKILL')
      kills++
    }
  }
  /** Time goes on, since what was under way is tried again after a while. */
  const waitFor = (what: string, isTrue: () => Promise<boolean>) =>
    eventually(what, async () => {
      river.pass(10)
      return (await isTrue().catch(() => false)) || undefined
    })
  const isSent = (event: string, count: number) => async () => {
    const [warning] = await river.warnings()
    const sent = warning?.sendings.filter(one => one.event === event && one.state === 'sent') ?? []
    return sent.reduce((sum, one) => sum + one.count, 0) === count
  }
  const say = (answer: string) =>
    waitFor(`the answer ${answer}`, async () => {
      const { status } = await river.post(`${river.linkOf(CHIEF_PHONE)}/${answer}`)
      return status === 303
    })

  it('goes from gauges to siren, alert and all-clear, once each, whenever it is killed (long)', async () => {
    river = await openRiver({ validSeconds: 86_400, answerSeconds: 80_000 })
    await Promise.all([river.startVillage(), river.startSms()])
    const surviving = survive()
    await river.measure('ahero', '3.00')
    await river.measure('sondu', '4.20')
    await waitFor('siren and messages', isSent('danger', 3))
    await waitFor('a question', isSent('ask', 1))
    await say('yes')
    await waitFor('siren and messages after approval', isSent('approved', 3))
    await say('over')
    await waitFor('the all-clear', isSent('over', 2))
    expect(kills).to.equal(KILLS.length)
    const texts = river.phones().map(({ to, text }) => `${to} ${text}`)
    expect(texts).to.have.length(7)
    expect(new Set(texts).size).to.equal(7)
    const sounded = await river.sounded()
    expect([sounded.length, new Set(sounded).size]).to.deep.equal([2, 2])
    const feed = await (await fetch(`${river.url}/alerts/${partnerToken(river.key())}/feed.xml`)).text()
    expect(feed.match(/<entry>/g)).to.have.length(1)
    const [url = ''] = /http\S+\.2\.xml/.exec(feed) ?? []
    expect(await (await fetch(url)).text()).to.contain('<msgType>Cancel</msgType>')
    isOver = true
    child?.kill('SIGKILL')
    await surviving
  })
})
