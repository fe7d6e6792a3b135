/** Types the commands of docs/how-to/go-live.md, with options for a trial on one machine. */
import { cpSync, existsSync, mkdirSync, rmSync } from 'node:fs'
import path from 'node:path'
import { portOffsets } from '@nexus/deploy/apply/addresses'
import { expect } from 'chai'
import { type Address, parseEther, parseUnits, toHex } from 'viem'
import { reserveNodePorts } from '../../support/node-ports.ts'
import { readSection } from '../../support/page-section.ts'
import { dayNumber, startPublishers } from '../../support/publishers.ts'
import { configure, type Network, QUICK, words } from './installed-network.ts'
import { issueCertificate, prepareServer } from './server.ts'

export const FARMER = '0x1111111111111111111111111111111111111111'

const APPLY = '2. Plan, fund and apply'
const RUN = '3. Run the node'
const COMMITTED = [
  'network.json',
  'network.lock.json',
  'manifest.json',
  'operators.json',
  'decisions',
  'university.json',
]

/** The page's variables that a command prints. */
const PRINTED = {
  POOL: /^pool: (\w+)/m,
  SAFE: /The admin is (0x\w+)/,
  ME: /Your key, (0x\w+)/,
  HASH: /--safe-tx (0x\w+)/,
}

/** The folder of a machine. The founder's server has the test's own. */
type Machine = '' | 'second' | 'third' | 'partner' | 'visitor'

/** Made up. In 2027, a day has the remainder of its number by five: 61 mm in March, and 60 mm in April. */
const rain = (date: string) => ((Number(date.slice(8)) % 5) * ((Number(date.slice(0, 4)) % 11) + 2)) / 5

function readBlock(heading: string, language: string, place: number): string {
  const blocks = readSection('docs/how-to/go-live.md', heading).matchAll(
    new RegExp(`\`\`\`${language}\n([^]*?)\n *\`\`\``, 'g'),
  )
  return [...blocks][place]?.[1]?.replace(/^ +/gm, '') ?? expect.fail(`"${heading}" lacks a block of ${language}`)
}

export async function openGuide(network: Network) {
  // Commands ask by the machine's clock, so the source takes any date. It has values until six days before the chain's.
  const publishers = await startPublishers(Number.POSITIVE_INFINITY)
  let today = dayNumber('2027-02-01')
  publishers.alter = reply => {
    const body = JSON.parse(reply.body)
    body.daily.precipitation_sum = body.daily.time.map((date: string) =>
      dayNumber(date) > today - 6 ? null : rain(date),
    )
    return { body: { ...body, latitude: -1.25, longitude: 38 } }
  }
  const mirror = publishers.at('open-meteo')
  const token = await network.deployUsdc()
  const partnerPort = await reserveNodePorts()
  issueCertificate(network)
  const founder = await prepareServer(network, 'node', network.file(''), network.port)
  const partner = await prepareServer(network, 'partner', network.file('partner'), partnerPort)
  const names: Record<string, string> = {
    RPC_URL: network.endpoint.url,
    PUBLIC_RPC_URL: network.endpoint.url,
    TOKEN: token,
    SITE: founder.url,
    HOLDER: FARMER,
    PARTNER_URL: `https://127.0.0.1:${partnerPort + portOffsets.relayers}`,
    PARTNER_STORE: partner.url,
  }
  const source = `--source open-meteo=${mirror}`
  const options: Record<string, string> = {
    'deploy init': `${source} --port ${network.port}`,
    'deploy apply': '--yes',
    'node join': `${source} --port ${partnerPort}`,
    'cover new': `--mirror ${mirror}`,
    'pool create': `${source} --yes`,
    'pool deposit': '--yes',
    'pool list-for-compensation': '--yes',
    'pool buy': '--yes',
  }
  /** The names of the commands. */
  const typed = new Set<string>()
  const exported: Record<string, string> = {}

  /** @returns what the last command of the block printed */
  async function follow(heading: string, place = 0, machine: Machine = ''): Promise<string> {
    const cwd = network.file(machine)
    mkdirSync(cwd, { recursive: true })
    const shell = {
      '': exported,
      second: exported,
      third: exported,
      partner: {},
      visitor: {},
    }
    let printed = ''
    for (const line of readBlock(heading, 'sh', place).split('\n')) {
      const [program, ...args] = words(
        line.replace(/\$(\w+)/g, (_, name: string) => names[name] ?? expect.fail(`nothing says what $${name} is`)),
      )
      if (program === 'export') {
        Object.assign(exported, Object.fromEntries(args.map(pair => pair.split('='))))
        continue
      }
      const command = args.slice(0, 2).join(' ')
      typed.add(command)
      const env = { HOME: cwd, NODE_EXTRA_CA_CERTS: network.env['NODE_EXTRA_CA_CERTS'], ...shell[machine] }
      const ran = await network.installed.run([...args, ...words(options[command] ?? '')], { cwd, env })
      expect(ran.status, `${line}: ${ran.stderr}${ran.stdout}`).to.equal(0)
      printed = ran.stdout
      for (const [name, pattern] of Object.entries(PRINTED)) {
        const [, value] = pattern.exec(printed) ?? []
        if (value) names[name] = value
      }
    }
    return printed
  }

  function push(from: Machine, to: Machine): void {
    for (const name of COMMITTED) {
      const [source, target] = [path.join(network.file(from), name), path.join(network.file(to), name)]
      rmSync(target, { recursive: true, force: true })
      if (existsSync(source)) cpSync(source, target, { recursive: true })
    }
  }

  /** Sends exactly what the plan's last line asks for. Where it offers a choice of owners, the second gets it. */
  async function fund(plan: string): Promise<void> {
    const wanted = /(?:([\d.]+) xDAI)?(?: and )?(?:([\d.]+) USDC)? to (0x\w{40})( or)?/g
    for (const [, gas = '0', tokens, named, choice] of `${plan.trim().split('\n').at(-1)}`.matchAll(wanted)) {
      const address = (choice ? names['SECOND'] : named) as Address // the pattern matches only addresses
      const held = await network.chain.client.getBalance({ address })
      await network.chain.request('anvil_setBalance', address, toHex(held + parseEther(gas)))
      if (tokens) await network.mint(address, parseUnits(tokens, 6), token)
    }
  }

  return {
    names,
    typed,
    token,
    mirror,
    founder,
    partner,
    follow,
    /** @returns the plan, and what the last apply printed */
    async applyInTurn() {
      const plan = await follow(APPLY)
      await fund(plan)
      await follow(APPLY, 1)
      push('', 'second')
      await follow(APPLY, 1, 'second')
      push('second', '')
      return { plan, last: await follow(APPLY, 1) }
    },
    async runNode(): Promise<void> {
      founder.install(readBlock(RUN, 'sh', 0))
      await founder.start(readBlock(RUN, 'sh', 1), '/ready')
    },
    async runPartner(): Promise<void> {
      configure(network, 'partner/node/relayer/relayer.json', QUICK.relayer)
      configure(network, 'partner/node/observatory/observatory.json', QUICK.observatory)
      partner.install(readBlock(RUN, 'sh', 0))
      await partner.start(readBlock(RUN, 'sh', 1), '/health')
    },
    readJson: (heading: string): unknown => JSON.parse(readBlock(heading, 'json', 0)),
    async moveTo(day: string): Promise<void> {
      today = dayNumber(day)
      await network.moveTo(day)
    },
    close: () => Promise.all([publishers.close(), founder.stop(), partner.stop()]),
  }
}
export type Guide = Awaited<ReturnType<typeof openGuide>>
