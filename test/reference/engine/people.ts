/** How people type commands, and learn what waits for them. A person's name is the folder of her keystore. */
import { rmSync, writeFileSync } from 'node:fs'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { encryptKey } from '@nexus/runtime/keys/keystore'
import { expect } from 'chai'
import { type Address, createWalletClient, custom, type Hex, keccak256, toHex } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { draw } from '../../../examples/maize/invent.ts'
import { words } from '../../more/support/installed-network.ts'
import type { Ran } from '../../support/nexus.ts'
import { type Duty, type Letter, topicOf } from './post.ts'
import { findAnswerTime, inRealTime, passTime, skip, waitUntil } from './time.ts'
import { meet, type World } from './world.ts'

const TRY_AGAIN = 75
const MAX_ATTEMPTS = 10
/** These make certificates, which TLS checks by the real clock. */
const NEEDS_REAL_CLOCK = /^(deploy|node join) /

export const keyOf = (who: string): Hex => keccak256(toHex(who))

/** For calls that no command makes. */
export const openWallet = ({ chain }: World, key: Hex) =>
  createWalletClient({
    account: privateKeyToAccount(key),
    transport: custom({ request: ({ method, params = [] }) => chain.answer(method, params) }, { retryCount: 0 }),
  })

/** She brings a wallet with gas and so many base units of the token. Its keystore opens quickly. */
export async function addPerson(world: World, who: string, units = 0): Promise<Address> {
  const { network, token } = world
  network.write(`${who}/keystore.json`, await encryptKey(keyOf(who), who, 1_024))
  writeFileSync(network.file(`${who}/passphrase`), who, { mode: 0o600 })
  const address = network.addressIn(who)
  await network.chain.request('anvil_setBalance', address, toHex(10n ** 21n))
  const mint = { address: token, abi: testStablecoinAbi, functionName: 'mint', chain: null } as const
  if (units > 0) await openWallet(world, keyOf(who)).writeContract({ ...mint, args: [address, BigInt(units)] })
  return address
}

/** Runs a command of the installed package, which may fail. As in a shell, the line can begin with variables. */
export async function attempt(world: World, line: string, who?: string): Promise<Ran> {
  const { network, computers } = world
  const [, variables = '', command = ''] = /^((?:[A-Z_]+=\S* )*)(.*)$/s.exec(line) ?? []
  const clock = NEEDS_REAL_CLOCK.test(command) ? 'real' : 'running'
  const env: NodeJS.ProcessEnv = {
    ...network.installed.env,
    ...network.env,
    MACHINE_CLOCK: clock,
    ...Object.fromEntries(words(variables).map(one => one.split('='))),
    ...(who && { NEXUS_KEYSTORE: `${who}/keystore.json`, NEXUS_PASSPHRASE: `${who}/passphrase` }),
  }
  const [args, cwd] = [words(command), network.file('')]
  const isAlone = env['MACHINE_CRASH_MS'] || !env['MACHINE_IS_SMALL']
  const ran = await inRealTime(
    world,
    isAlone ? network.installed.run(args, { cwd, env }) : computers[clock].run(args, cwd, env),
  )
  world.note(
    `${who ?? 'anybody'}: nexus ${command}${ran.status === 0 ? '' : ` → ${ran.stderr.trim().split('\n').at(-1)}`}`,
  )
  return ran
}

/** Again, if the command asks for that after a trouble. */
async function insist(world: World, line: string, who?: string): Promise<Ran> {
  world.typed.push(line)
  for (let attempts = 1; ; attempts++) {
    const ran = await attempt(world, line, who)
    if (ran.status !== TRY_AGAIN || world.struck.size === 0 || attempts === MAX_ATTEMPTS) return ran
    await skip(world)
  }
}

export async function run(world: World, line: string, who?: string): Promise<string> {
  const { status, stdout, stderr } = await insist(world, line, who)
  expect(status, `nexus ${line}: ${stderr}${stdout}`).to.equal(0)
  return stdout
}

export const readJson = async (world: World, line: string, who?: string) =>
  JSON.parse(await run(world, `${line} --json`, who))

/** The same for a person whose computer may crash, or who is unsure and types it twice. The repeat may be refused. */
export async function type(world: World, line: string, who?: string) {
  const { network, schedule, typed } = world
  const crash = `MACHINE_CRASH_MS=${Math.round(700 + 3_000 * draw(schedule.seed, typed.length))}`
  const first = meet(world, 'commands-killed') && (await attempt(world, `${crash} ${line} --json`, who))
  const [, out] = /--out (\S+)/.exec(line) ?? []
  // No command overwrites a file, and she does not trust one from a crash.
  if (out && first && first.status !== 0) rmSync(network.file(out), { force: true })
  const printed = first?.status === 0 ? JSON.parse(first.stdout) : await readJson(world, line, who)
  if (meet(world, 'commands-repeated')) await attempt(world, line, who)
  return printed
}

/** Types the command that her letter prints. @returns false if others have made it needless meanwhile */
export async function doDuty(
  world: World,
  { to, duty }: Pick<Letter, 'to' | 'duty'>,
  fields: Record<string, string> = {},
): Promise<boolean> {
  const settings = Object.entries(fields).map(([name, value]) => ` --set "${name}=${value}"`)
  const line = `duty "${duty?.id}"${settings.join('')} --yes`
  const { status, stderr } = await insist(world, line, to)
  if (!/"(no-such-duty|already-proposed)"/.test(stderr)) expect(status, `${to}: nexus ${line}: ${stderr}`).to.equal(0)
  return status === 0
}

export const listDuties = async (world: World, who: string): Promise<Duty[]> =>
  (await readJson(world, `duties ${world.network.addressIn(who)}`)).duties

/**
 * Waits until a person has a letter on this topic, and gets to it. She takes all such letters at once.
 * @throws if none is delivered within so many days
 */
export async function hear(world: World, who: string, topic: string, days?: number): Promise<Letter> {
  const listUnread = () =>
    world.post.letters.filter(one => one.to === who && topicOf(one) === topic && one.state !== 'ended' && !one.isTaken)
  const find = () => listUnread().at(-1) ?? expect.fail('nobody told them')
  const letter = await waitUntil(world, `${who} to hear of ${topic}`, find, days)
  await passTime(world, findAnswerTime(world, letter))
  for (const one of listUnread()) one.isTaken = true
  return letter
}
