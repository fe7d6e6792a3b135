/** What the insurer does once: it starts the network, designs the cover, and becomes its own payment provider. */
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs'
import { portOffsets } from '@nexus/deploy/apply/addresses'
import { freePorts } from '@nexus/runtime/ports'
import { formatDistricts } from '../../../examples/maize/invent.ts'
import { configure, controlNode, QUICK } from '../../more/support/installed-network.ts'
import { reserveNodePorts } from '../../support/node-ports.ts'
import { eventually } from '../../support/process.ts'
import { computeCapital, sumInsured } from './checker.ts'
import { RATE } from './schedule.ts'
import type { World } from './world.ts'

export const USSD_SECRET = 'the-secret-address-of-the-menu'
export const usdc = (units: number): string => `"${units / 1e6} USDC"`
const transactions = { rebroadcastMs: 2_000 }

/** For commands that ask the source for its past, by the machine's clock. */
export const withCalendar = ({ today }: World) => ({
  NODE_OPTIONS: `--import=data:text/javascript,Date.now=(now=>()=>now()+${Date.parse(today) - Date.now()})(Date.now)`,
})

export async function startNetwork({ network, schedule, mirror }: World): Promise<void> {
  const { nexus, addressIn, mint } = network
  const token = await network.deployUsdc()
  await nexus(
    `deploy init --organisation Mutual --token ${token} --site ${network.site} --public-rpc ${network.endpoint.url} --source open-meteo=${mirror} --port ${network.port}`,
  )
  await network.fund(addressIn('admin'))
  await mint(addressIn('admin'), 100_000_000_000n, token)
  network.editFile()
  configure(network, 'network.json', {
    sources: { 'open-meteo': { requestsPerSecond: 100 } },
    settings: { relayer: { transactions }, keeper: { transactions } },
  })
  await nexus('deploy apply --yes', 'admin')
  const insured = sumInsured(schedule.members)
  const funds = { ...computeCapital(schedule), donor: 2 * insured, seller: 3 * insured, officer: 0, manager: 0 }
  for (const [who, units] of Object.entries(funds)) await mint(await network.person(who), BigInt(units))
}

export async function designCover(world: World): Promise<void> {
  const { network, schedule, mirror } = world
  copyFileSync('examples/maize/term-sheet.json', network.file('term-sheet.json'))
  network.write('districts.csv', formatDistricts(schedule.districts))
  const line = `cover new maize.json --template term-sheet.json --source open-meteo --places districts.csv --mirror ${mirror}`
  await network.nexus(line, undefined, withCalendar(world))
}

export async function setUpPayments({ network, schedule, pawapay, gateway, bridge }: World): Promise<void> {
  const { nexus, write, file, addressIn } = network
  const secrets = { 'pawapay.token': 'secret', 'sales.token': 'the token for sales', 'ussd.secret': USSD_SECRET }
  for (const [name, secret] of Object.entries(secrets)) writeFileSync(file(name), secret, { mode: 0o600 })
  write('pawapay.json', { url: pawapay.url, tokenFile: 'pawapay.token', pawapay: {} })
  write('gateway.json', {
    title: 'Sandbox',
    url: gateway.url,
    json: { to: '{phone}', text: '{text}', id: '{id}' },
    accepted: '"status":"accepted"',
    knowsCopies: true,
  })
  const { chainId, fiatOrders, registry, deployedAtBlock: fromBlock, assets } = network.read('manifest.json')
  const describeService = (key: string, port: number) => ({
    account: { keystoreFile: file(`${key}/keystore.json`), passphraseFile: file(`${key}/passphrase`) },
    chain: { chainId, rpcUrls: [network.endpoint.url], fiatOrders, registry, fromBlock, ...QUICK.keeper.chain },
    listen: { port },
    databaseFile: 'payments.db',
    transactions,
  })
  const payments = { template: 'pawapay', folder: 'files', connection: file('pawapay.json') }
  const ports = await freePorts(3)
  for (const [n, port] of ports.entries()) {
    const name = `member-${n + 2}`
    const providers = [{ address: addressIn('seller'), payments }]
    write(`node/${name}/member.json`, { ...describeService(`node/operator-${n + 2}`, port), providers })
    await nexus(`node add payment-member --name ${name} --config node/${name}/member.json`)
  }
  write('node/payments/bridge.json', {
    ...describeService('seller', Number(new URL(bridge).port)),
    payments,
    vault: { folder: file('.nexus/payees'), keyFile: file('.nexus/payees.key') },
    purpose: 'Maize cover',
    accepts: [{ asset: assets.USDC, decimals: 6, rate: `${RATE}` }],
    members: ports.map(port => `http://127.0.0.1:${port}`),
    retryMs: 1_000,
    premiums: {
      manifest: file('manifest.json'),
      tokenFile: file('sales.token'),
      initiator: addressIn('officer'),
      approver: addressIn('manager'),
      sms: { gateway: file('gateway.json'), seller: 'Mutual', ask: '0800 720 600' },
      ussd: { secretFile: file('ussd.secret'), languages: ['en'] },
      maxSubsidised: '10000',
      confirmMs: 200,
    },
  })
  await nexus(`fiat deposit ${usdc(2 * sumInsured(schedule.members))} --yes`, 'seller')
  await controlNode(network).start()
  const feeds = await eventually(
    'the feeds of the payment committee',
    async () => /"feeds":(\[".*?\])/.exec(readFileSync(file('node.log'), 'utf8'))?.[1],
  )
  configure(network, 'network.json', { settings: { relayer: { signedElsewhere: JSON.parse(feeds) } } })
  await nexus('deploy apply --yes', 'admin')
}

/** A partner takes the place of the first operator. */
export async function replaceOperator({ network, mirror }: World): Promise<void> {
  const port = await reserveNodePorts()
  const urls = `--url https://127.0.0.1:${port + portOffsets.relayers} --public-url http://127.0.0.1:${port + portOffsets.site}`
  await network.nexus(
    `node join ${network.site} --organisation University ${urls} --source open-meteo=${mirror} --port ${port} --dir partner`,
  )
  const { settings, operators } = network.read('network.json')
  configure(network, 'partner/relayer/relayer.json', settings.relayer)
  configure(network, 'partner/observatory/observatory.json', settings.observatory)
  await network.start('partner', 'node run --dir partner', `http://127.0.0.1:${port}/health`)
  configure(network, 'network.json', {
    operators: operators.with(0, { card: 'partner/relayer/card.json', sponsored: true }),
  })
  await network.nexus('deploy apply --yes', 'admin')
  await network.passHours(3)
  await network.nexus('deploy apply --yes', 'admin')
}
