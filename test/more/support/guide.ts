/** Types the commands of docs/how-to/go-live.md, with options for a trial on one machine. */
import { portOffsets } from '@nexus/deploy/apply/addresses'
import { expect } from 'chai'
import { reserveNodePorts } from '../../support/node-ports.ts'
import { readSection } from '../../support/page-section.ts'
import { dayNumber, startPublishers } from '../../support/publishers.ts'
import { configure, type Network, QUICK } from './installed-network.ts'

export const FARMER = '0x1111111111111111111111111111111111111111'

/** Made up. In 2027, a day has the remainder of its number by five: 61 mm in March, and 60 mm in April. */
const rain = (date: string) => ((Number(date.slice(8)) % 5) * ((Number(date.slice(0, 4)) % 11) + 2)) / 5

function readBlock(heading: string, language: string, place: number): string {
  const blocks = readSection('docs/how-to/go-live.md', heading).matchAll(
    new RegExp(`\`\`\`${language}\n([^]*?)\n\`\`\``, 'g'),
  )
  return [...blocks][place]?.[1] ?? expect.fail(`"${heading}" lacks a block of ${language}`)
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
  const names: Record<string, string> = {
    RPC_URL: network.endpoint.url,
    PUBLIC_RPC_URL: network.endpoint.url,
    TOKEN: token,
    SITE: network.site,
    HOLDER: FARMER,
    PARTNER_URL: `https://127.0.0.1:${partnerPort + portOffsets.relayers}`,
    PARTNER_STORE: `http://127.0.0.1:${partnerPort + portOffsets.site}`,
  }
  const source = `--source open-meteo=${mirror}`
  const options: Record<string, string> = {
    'deploy init': `${source} --port ${network.port}`,
    'deploy apply': '--yes',
    'node join': `${source} --port ${partnerPort} --dir partner`,
    'cover new': `--mirror ${mirror}`,
    'pool create': `${source} --yes`,
    'pool deposit': '--yes',
    'pool buy': '--yes',
  }
  const typed: string[] = []

  async function startNode(): Promise<void> {
    if (!typed.at(-2)?.startsWith('nexus node join'))
      return network.start('node', 'node run', `http://127.0.0.1:${network.port}/ready`)
    configure(network, 'partner/relayer/relayer.json', QUICK.relayer)
    configure(network, 'partner/observatory/observatory.json', QUICK.observatory)
    await network.start('partner', 'node run --dir partner', `http://127.0.0.1:${partnerPort}/health`)
  }

  return {
    names,
    typed,
    token,
    mirror,
    /** @returns what the last command of the block printed */
    async follow(heading: string, place = 0): Promise<string> {
      let printed = ''
      for (const line of readBlock(heading, 'sh', place).split('\n')) {
        typed.push(line)
        // `network.nexus` sets the same variables.
        if (line.startsWith('export ')) continue
        const command = line
          .replace(/^nexus /, '')
          .replace(/\$(\w+)/g, (_, name: string) => names[name] ?? expect.fail(`nothing says what $${name} is`))
        if (command === 'node run &') await startNode()
        else printed = await network.nexus(`${command} ${options[command.split(' ', 2).join(' ')] ?? ''}`, 'admin')
        const [, pool] = /^pool: (\w+)/m.exec(printed) ?? []
        if (pool) names['POOL'] = pool
      }
      return printed
    },
    readJson: (heading: string): unknown => JSON.parse(readBlock(heading, 'json', 0)),
    async moveTo(day: string): Promise<void> {
      today = dayNumber(day)
      await network.moveTo(day)
    },
    close: publishers.close,
  }
}
export type Guide = Awaited<ReturnType<typeof openGuide>>
