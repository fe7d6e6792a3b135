import { readFileSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { formatUtcSeconds } from '@nexus/kit/time'
import { accounts, allArbiters } from '@nexus/practice/local/accounts'
import { expect } from 'chai'
import { type ComplaintWorld, startComplaints, UNIT } from './complaint-world.ts'

const page = readFileSync(new URL('../../../docs/how-to/complaint.md', import.meta.url), 'utf8')
const blocks = [...page.matchAll(/```sh\n([\s\S]*?)```/g)].map(([, text = '']) => text.trim().split('\n'))
/** What the last command of each block prints. */
const expected = readFileSync(new URL('complaint-page.txt', import.meta.url), 'utf8')
  .trim()
  .split('\n\n')

/** As a shell would take it apart. */
const words = (line: string) => [...line.matchAll(/(?:[^\s"]|"[^"]*")+/g)].map(([word]) => word.replaceAll('"', ''))
/** Without what differs from run to run: times, addresses, hashes, gas. */
const lasting = (text: string) =>
  text
    .replace(/\d{4}-\d\d-\d\dT[\d:]+Z/g, 'TIME')
    .replace(/0x[0-9a-fA-F…]+/g, 'HEX')
    .replace(/\d+ gas/g, 'GAS')
    .replace(/[^\s]*\/(?=[\w-]+\.(txt|jpg))/g, '')
    .trim()

describe('the page for somebody who did not get a payout (long)', () => {
  const { governor, underwriter } = accounts
  let world: ComplaintWorld
  let atFirst = 0n
  const names: Record<string, string> = {}

  before(async () => {
    world = await startComplaints(allArbiters)
    Object.assign(names, { COVER: world.coverId, YOU: world.household.address })
    await writeFile(world.file('claim.txt'), 'The rain took my roof. My cover paid nothing.\n')
    await writeFile(world.file('gauge.jpg'), Uint8Array.of(0xff, 0xd8, 0xff))
    // the insurer's bond does not do: the commons pays the rest
    await world.act(underwriter, 'complaint', 'bonds', 'post', '400 nxUSD')
    await world.act(governor, 'commons', 'announce', 'compensation-limit', '5000 nxUSD', '--reason', 'for households')
    await world.act(governor, 'commons', 'fund', '900 nxUSD', '--origin', 'a gift')
    atFirst = await world.balance(world.household)
  })
  after(() => world?.stop())

  const toDeadline = async () => {
    const { deadline } = (await world.look('complaint', 'show', '1')).json()
    await world.clock.moveTo(Date.parse(deadline) / 1000)
  }
  /** The events that must happen before the commands that follow such a comment. */
  const events: Record<string, () => Promise<unknown>> = {
    'after 14 days': toDeadline,
    'after 28 days': async () => {
      const time = formatUtcSeconds((await world.clock.nowSeconds()) + 14 * 86_400)
      const { status, stderr } = await world.nexus(world.household, 'clock', time, ...world.on)
      expect(status, stderr).to.equal(0)
    },
    'when the arbiters have voted': () => world.decide('1'),
    'after 14 more days': toDeadline,
  }

  async function run(line: string): Promise<string> {
    const [program, ...args] = words(line.replace(/\$([A-Z]+)/g, (_, name: string) => names[name] ?? name))
    expect(program).to.equal('nexus')
    const isLook = ['list', 'show', 'terms'].includes(args[1] ?? '')
    const placed = args.map(word => (/^[a-z]+\.(txt|jpg)$/.test(word) ? world.file(word) : word))
    const signs = isLook ? [] : ['--key-env', 'THE_KEY', '--yes']
    const { status, stdout, stderr } = await world.nexus(world.household, ...placed, ...world.on, ...signs)
    expect(status, `${line}: ${stderr}`).to.equal(0)
    return `${stderr}${stdout}`
  }

  it('takes her from the complaint to her money; each step says what comes next', async () => {
    const printed: string[] = []
    for (const lines of blocks) {
      let last = ''
      for (const line of lines)
        if (line.startsWith('# ')) await (events[line.slice(2)] ?? expect.fail(`nothing happens at "${line}"`))()
        else last = await run(line)
      printed.push(lasting(last))
    }
    expect(printed).to.deep.equal(expected)
    // three quarters of 800; the bond of 10 is back
    expect(await world.balance(world.household)).to.equal(atFirst + 600n * UNIT)
    expect(await run('nexus complaint list --account $YOU')).to.include('nothing is left to collect')
  })
})
