/** One key of docs/reference/powers.md is lost, or in hostile hands. Everybody else must end with what the checker says. */

import { rmSync } from 'node:fs'
import { unlockKeystore } from '@nexus/runtime/keys/keystore'
import { expect } from 'chai'
import { erc20Abi, parseAbi, parseEther } from 'viem'
import { allowAlarms, hearAlarm } from '../engine/alarms.ts'
import { DAY_MS } from '../engine/calendar.ts'
import { applyNetwork, describeOperator, readStatus, usdc } from '../engine/network.ts'
import { addPerson, attempt, doDuty, keyOf, openWallet, run } from '../engine/people.ts'
import { kill } from '../engine/processes.ts'
import { meetHostileSeat, NEVER } from '../engine/seats.ts'
import { passTime, waitUntil } from '../engine/time.ts'
import { pick } from '../engine/troubles.ts'
import { meet } from '../engine/world.ts'
import { listAnchors, readAnchors } from './chain.ts'
import { locate, readOperators } from './generations.ts'
import { changeCommittee } from './governance.ts'
import type { Trouble } from './schedule.ts'
import type { Season, World } from './world.ts'

const THIEF = '0x000000000000000000000000000000000000dEaD'
/** Only the first of these is told. */
const ROBBED = ['gas-low', 'no-ether', 'premiums-unfunded']

async function expectRefusal(world: World, line: string, who: string): Promise<void> {
  const { status, stderr } = await attempt(world, `${line} --yes`, who)
  expect(status, `${who} could run: nexus ${line}`).not.to.equal(0)
  expect(stderr, 'a mistyped command proves nothing').not.to.match(/unknown (option|command)|required option/)
}

/** A thief empties a service's account. The admin hears that it has no gas, and revokes the key. */
async function robService(world: World, name: string): Promise<void> {
  const { network, token, post } = world
  const earlier = post.letters.length
  const folder = network.file(locate(world).services + name)
  const { privateKey } = await unlockKeystore({
    keystoreFile: `${folder}/keystore.json`,
    passphraseFile: `${folder}/passphrase`,
  })
  const wallet = openWallet(world, privateKey)
  const { address } = wallet.account
  const units = await network.balanceOf(address)
  await wallet.writeContract({
    address: token,
    abi: erc20Abi,
    functionName: 'transfer',
    args: [THIEF, units],
    chain: null,
  })
  const [wei, gasPrice] = [await network.chain.client.getBalance({ address }), await network.chain.client.getGasPrice()]
  await wallet.sendTransaction({ to: THIEF, value: wei - 21_000n * gasPrice, gas: 21_000n, gasPrice, chain: null })
  world.losses.push(`a thief took the gas and ${usdc(Number(units))} of ${name}, as the holder of a key can`)
  allowAlarms(world, ROBBED)
  const findAlarm = () =>
    post.letters.slice(earlier).find(one => ROBBED.includes(one.kind)) ?? expect.fail('nobody was told')
  const { kind } = await waitUntil(world, 'an alarm of the empty account', findAlarm)
  await hearAlarm(world, kind, 'replace its key')
  const printed = JSON.stringify(await applyNetwork(world, { revokedKeys: [address] }))
  if (!printed.includes(`send ${address} money for gas`)) return
  await openWallet(world, keyOf('admin')).sendTransaction({ to: address, value: parseEther('0.01'), chain: null })
  await applyNetwork(world)
}

const setDonorBlocked = (world: World, isBlocked: boolean) =>
  openWallet(world, keyOf('issuer')).writeContract({
    address: world.token,
    abi: parseAbi(['function setBlocked(address account, bool blocked)']),
    functionName: 'setBlocked',
    args: [world.network.addressIn('donor'), isBlocked],
    chain: null,
  })

/** The token's issuer blocks the donor until the harvest. That must hold up no farmer, and the donor's rest must come afterwards. */
async function blockDonor(world: World, { year }: Season): Promise<void> {
  await addPerson(world, 'issuer')
  await setDonorBlocked(world, true)
  world.afterStep.add(async () => {
    if (world.calendar.today() < `${year}-08-01`) return false
    await setDonorBlocked(world, false)
    // A keeper repeats a refused step once a day.
    await passTime(world, world.calendar.nowMs() + DAY_MS)
    return true
  })
}

const afterSale: Partial<Record<Trouble['kind'], (world: World, season: Season) => unknown>> = {
  async 'lost-operator'(world) {
    const { port, suffix, services } = locate(world)
    const { name } = pick(readOperators(world), 1)
    rmSync(world.network.file(`${services}${name}/passphrase`))
    kill((await readStatus(world)).services.flatMap(one => (one.name === name && one.pid) || []))
    allowAlarms(world, ['service-down'], 20)
    await hearAlarm(world, 'service-down', 'nexus node doctor')
    await changeCommittee(world, readOperators(world).with(1, describeOperator(world, port, 8, suffix)))
  },
  'lost-officer'(world, { year }) {
    rmSync(world.network.file('manager/passphrase'))
    allowAlarms(world, ['premium-payouts-due'], NEVER)
    world.losses.push(
      `the payouts of ${year} stay in the contract, as the list of powers states of an officer's lost key`,
    )
  },
  /** It has no role left, and is still the pool's manager. */
  async 'hostile-admin'(world, { poolId }) {
    for (const line of ['nvm brake --end --reason mine', 'complaint arbiters set-bond "1 USDC"'])
      await expectRefusal(world, line, 'admin')
    await run(world, `pool end ${poolId} --yes`, 'admin')
  },
  'hostile-sponsor': (world, { poolId }) => run(world, `pool sponsor ${poolId} --withdraw --yes`, 'donor'),
  'hostile-keeper': world => robService(world, 'keeper'),
  'hostile-provider': world => robService(world, 'payments'),
  'hostile-token': blockDonor,
}

export async function meetKeyTroubles(world: World, season: Season): Promise<void> {
  await meetHostileSeat(world)
  for (const [kind, happen] of Object.entries(afterSale)) if (meet(world, kind)) await happen(world, season)
}

export const approveAlone = (world: World, file: string): Promise<void> =>
  expectRefusal(world, `${locate(world).book} fiat approve ${file}`, 'officer')

/** An operator holds true evidence. The seats lift the hold long before it would end. */
export async function holdCommittee(world: World): Promise<void> {
  const { aepId } = (await listAnchors(world)).at(-1) ?? expect.fail('no evidence')
  world.habits.set('dispute.liftHold', letter => doDuty(world, letter, { reason: 'The evidence is true' }))
  await run(
    world,
    `dispute hold ${aepId} --committee --reason none --yes`,
    `${locate(world).services}${pick(readOperators(world), 1)['name']}`,
  )
  const readState = async () => (await readAnchors(world)).find(one => one.aepId === aepId)?.state
  await waitUntil(world, 'the hold to be lifted', async () => expect(await readState()).to.equal('final'), 7)
}
