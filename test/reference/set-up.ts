/** What the insurer does once: it starts the network with its payments, and designs the cover. */
import { copyFileSync, writeFileSync } from 'node:fs'
import type { Settings } from '@nexus/deploy/apply/overlay'
import { encryptKey } from '@nexus/runtime/keystore'
import { keccak256, toHex } from 'viem'
import { formatDistricts } from '../../examples/maize/invent.ts'
import { configure } from '../more/support/installed-network.ts'
import { CHALLENGE_HOURS } from './chain.ts'
import { computeFunds } from './checker.ts'
import { run } from './people.ts'
import { RATE } from './schedule.ts'
import type { World } from './world.ts'

export const usdc = (units: number): string => `${units / 1e6} USDC`

/** Documented settings, because a small season passes in a minute. A large one takes longer, and gets about the defaults. */
function describeQuickSettings(farmers: number): Settings {
  const between = (minMs: number, ms: number, maxMs: number) => Math.min(maxMs, Math.max(minMs, Math.round(ms)))
  const chain = {
    pollMs: between(400, farmers / 20, 2_000),
    idleMs: between(3_000, farmers / 2, 30_000),
    logBlocks: 50_000,
  }
  const resting = { ...chain, pollMs: Math.max(700, chain.pollMs), idleMs: between(15_000, farmers, 60_000) }
  const sender = { chain, transactions: { rebroadcastMs: 3_000 } }
  return {
    relayer: {
      ...sender,
      chain: resting,
      attestation: { takeOverMs: 5_000, roundMs: 700 },
      packs: { freshMs: 500, sourceRetryMs: 1_000 },
      disputes: { confirmMs: 1_000 },
    },
    observatory: { chain: resting, sourceRetryMs: 30_000, delivery: { retryMs: 700 } },
    keeper: { ...sender, retryMs: 1_000 },
    payments: {
      ...sender,
      retryMs: between(1_000, farmers, 10_000),
      premiums: { confirmMs: between(200, farmers, 10_000) },
    },
    'payment-member': { chain },
  }
}

export async function applyNetwork(world: World, changes: Settings = {}): Promise<void> {
  configure(world.network, 'network.json', changes)
  await run(world, 'deploy apply --yes', 'admin')
}

export const startNode = ({ network }: World): Promise<void> =>
  network.start('node', 'node run', `http://127.0.0.1:${network.port}/ready`)

/** Each person brings a wallet. Its keystore opens quickly. */
async function makeWallet({ network }: World, who: string): Promise<void> {
  network.write(`${who}/keystore.json`, await encryptKey(keccak256(toHex(who)), who, 1_024))
  writeFileSync(network.file(`${who}/passphrase`), who, { mode: 0o600 })
}

export async function startNetwork(world: World): Promise<void> {
  const { network, schedule, mirror, pawapay, gateway } = world
  const { addressIn, write } = network
  const token = await network.deployUsdc()
  await run(
    world,
    `deploy init --organisation Mutual --token ${token} --site ${network.site} --public-rpc ${network.endpoint.url} --source open-meteo=${mirror.url} --port ${network.port}`,
  )
  const { premiums, bonds, ...wallets } = computeFunds(schedule)
  for (const [who, units] of Object.entries({ ...wallets, officer: 0, manager: 0 })) {
    if (who !== 'admin') await makeWallet(world, who)
    await network.chain.request('anvil_setBalance', addressIn(who), toHex(10n ** 21n))
    await network.mint(addressIn(who), BigInt(units), token)
  }
  writeFileSync(network.file('pawapay.token'), 'secret', { mode: 0o600 })
  write('pawapay.json', { url: pawapay.url, tokenFile: 'pawapay.token', pawapay: {} })
  write('gateway.json', {
    title: 'Sandbox',
    url: gateway,
    json: { to: '{phone}', text: '{text}', id: '{id}' },
    accepted: '"status":"accepted"',
    knowsCopies: true,
  })
  await applyNetwork(world, {
    rules: { challengeWindow: `${CHALLENGE_HOURS} hours` },
    funding: { gas: '10' },
    settings: describeQuickSettings(schedule.members.length),
    payments: {
      connection: 'pawapay.json',
      purpose: 'Maize cover',
      rate: `${RATE}`,
      funding: { premiums: usdc(premiums), bonds: usdc(bonds), gas: '20' },
      premiums: {
        initiator: addressIn('officer'),
        approver: addressIn('manager'),
        sms: { gateway: 'gateway.json', ask: '0800 720 600' },
        ussd: { languages: ['en'] },
        maxSubsidised: '10000',
      },
    },
  })
  world.typed.push('node run')
  await startNode(world)
}

export async function designCover(world: World): Promise<void> {
  const { network, schedule, mirror } = world
  copyFileSync('examples/maize/term-sheet.json', network.file('term-sheet.json'))
  network.write('districts.csv', formatDistricts(schedule.districts))
  await run(
    world,
    `cover new maize.json --template term-sheet.json --source open-meteo --places districts.csv --mirror ${mirror.url}`,
  )
}
