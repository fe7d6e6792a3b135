/** A network as `nexus deploy apply` and its hand-over leave it. Nothing here grants a role. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { abis } from '@nexus/chain/abis'
import { readManifest } from '@nexus/chain/manifest'
import { type ApplyDeps, applyNetwork } from '@nexus/deploy/apply/apply'
import { governanceOf } from '@nexus/governance/contracts'
import { safeAbi } from '@nexus/governance/safe-abi'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { unlockKeystore } from '@nexus/runtime/keys/keystore'
import { expect } from 'chai'
import { type Address, maxUint256 } from 'viem'
import { CHAIN_ID, type Chain, createPerson, type Person } from './chain.ts'

export const whole = (units: number) => BigInt(units) * 10n ** 6n
export const CHALLENGE = 2 * DAY
export const BOND = whole(10_000)
export const ARBITER_BOND = whole(500)
/** How long bonds stay after their last pack is final. */
export const ACCUSE = 30 * DAY
export const WEALTH = whole(1_000_000)

const createPeople = (name: string, count: number) =>
  Array.from({ length: count }, (_, n) => createPerson(`${name} ${n}`))

export function at<T>(list: readonly T[], index: number): T {
  const item = list.at(index)
  if (item === undefined) throw new Error(`a list of ${list.length} has no item ${index}`)
  return item
}

export const founder = createPerson('founder')
export const seats = createPeople('seat', 6)
export const arbiters = createPeople('arbiter', 8)
/** Anybody: it sends what needs no key, pays for hearings, and posts the bonds of later committees. */
export const keeper = createPerson('keeper')
/** Accounts of whoever is hostile. */
export const accomplice = createPerson('accomplice')
export const puppets = createPeople('puppet', 5)

/** With these, a draw waits for the fewest blocks: 32. */
const BLOCK_SECONDS = 120
const OPERATORS = ['operator-1', 'operator-2', 'operator-3', 'operator-4']
/** The services get these addresses. None is started, and nothing connects to them. */
const LOCAL = 'http://127.0.0.1'

function describeNetwork(now: number) {
  const until = formatUtcSeconds(now + 1_400 * DAY).slice(0, 10)
  return {
    version: 1,
    organisation: 'Mutual',
    chain: { id: CHAIN_ID, publicRpc: [`${LOCAL}:7409`] },
    token: 'test token',
    admin: founder.address,
    rules: {
      challengeWindow: '2 days',
      operatorBond: '10000 nxUSD',
      accuserReward: '50 nxUSD',
      disputeBond: '500 nxUSD',
      // A draw by time needs a signature of drand.
      draws: 'blocks',
      blockTime: `${BLOCK_SECONDS} seconds`,
    },
    operators: OPERATORS.map((name, n) => ({ name, url: `https://127.0.0.1:${7421 + n}` })),
    funding: { gas: '1' },
    site: { url: `${LOCAL}:7410` },
    sources: {},
    arbiters: { accounts: arbiters.map(({ address }) => address), until },
    seats: seats.map(({ name, address }) => ({ name, owner: address, until })),
  }
}

/** @returns the manifest, and the operators' keys in the order of their committee */
async function apply(chain: Chain, folder: string) {
  const place = (...names: string[]) => path.join(folder, ...names)
  const deps: ApplyDeps = {
    client: chain.client,
    rpcUrls: [`${LOCAL}:7409`],
    vault: { folder: place('payees'), keyFile: place('payees.key') },
    openNetwork: async file => ({ client: chain.client, manifest: readManifest(file) }),
    async buildPages(scratch) {
      mkdirSync(scratch)
      writeFileSync(path.join(scratch, 'index.html'), '<!doctype html>')
      return scratch
    },
    createHelmValues: () => expect.fail('the file names no chart'),
  }
  await chain.mine(100, BLOCK_SECONDS) // apply measures the time between blocks
  await chain.giveGas(founder)
  const fileName = place('network.json')
  writeFileSync(fileName, JSON.stringify(describeNetwork(chain.now())))
  await applyNetwork(deps, { fileName, account: founder, say() {}, confirm: async () => true })
  await chain.readTime()
  const keys = await Promise.all(
    OPERATORS.map(name =>
      unlockKeystore({
        keystoreFile: place('node', name, 'keystore.json'),
        passphraseFile: place('node', name, 'passphrase'),
      }),
    ),
  )
  const operators = keys
    .sort((a, b) => (BigInt(a.account.address) < BigInt(b.account.address) ? -1 : 1))
    .map(({ privateKey }, n) => createPerson(`operator ${n}`, privateKey))
  return { manifest: readManifest(place('manifest.json')), operators }
}

export type Network = Awaited<ReturnType<typeof deployNetwork>>

export async function deployNetwork(chain: Chain) {
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-lies-'))
  const { manifest, operators } = await apply(chain, folder).finally(() => rmSync(folder, { recursive: true }))
  const { bind, send } = chain
  const { contracts: more = {}, grievance } = manifest
  const governance = governanceOf(manifest)
  const nvm = bind('NexusValidationModule', abis.NexusValidationModule, governance.nvm)
  const contracts = {
    token: bind('Token', abis.TestStablecoin, manifest.assets['nxUSD']),
    access: bind('AccessManager', abis.AccessManager, manifest.accessManager),
    registry: bind('EvidenceRegistry', abis.WindowRegistry, manifest.registry),
    bonds: bind('EvidenceBonds', abis.EvidenceBonds, manifest.operatorBonds),
    disputes: bind('DisputeBond', abis.DisputeBond, manifest.disputeBond),
    hearings: bind('EvidenceHearings', abis.EvidenceHearings, more['EvidenceHearings']),
    panels: bind('GrievancePanels', abis.GrievancePanels, grievance?.panels),
    register: bind('ArbiterRegister', abis.ArbiterRegister, grievance?.register),
    ledger: bind('GrievanceLedger', abis.GrievanceLedger, grievance?.ledger),
    credentials: bind('CompetenceCredentials', abis.CompetenceCredentials, manifest.rails?.competence),
    store: bind('TermsStore', abis.TermsStore, manifest.termsStore),
    products: bind('CoverProducts', abis.CoverProducts, more['CoverProducts']),
    pools: bind('CoverPools', abis.CoverPools, more['CoverPools']),
    facilities: bind('Facilities', abis.Facilities, more['Facilities']),
    compensation: bind('PoolCompensation', abis.PoolCompensation, more['PoolCompensation']),
    orders: bind('FiatOrders', abis.FiatOrders, manifest.fiatOrders),
    nvm,
    guard: bind('NexusGuard', abis.NexusGuard, governance.nvmGuard),
    lostSeats: bind('LostSeats', abis.LostSeats, await nvm.lostSeats()),
    safe: bind('Safe', safeAbi, governance.safe),
  }
  const { token, bonds, disputes, ledger, pools, facilities, orders, register, registry } = contracts

  const allSpenders = [bonds, disputes, ledger, pools, facilities, orders]
  async function fund(person: Person, spenders: readonly { address: Address }[] = allSpenders) {
    await chain.giveGas(person)
    await send(person, token.mint(person.address, WEALTH))
    for (const { address } of spenders) await send(person, token.approve(address, maxUint256))
  }
  for (const one of [keeper, accomplice, ...operators]) await fund(one)
  for (const one of [...arbiters, ...puppets]) await fund(one, [ledger])
  for (const one of seats) await chain.giveGas(one)
  for (const one of arbiters) await send(one, register.join())
  await chain.goTo(chain.now() + 7 * DAY)
  for (const { address } of arbiters) await send(keeper, register.list(address))

  const { pqKeyHashes } = at(await chain.listEvents(registry, 'ConfigurationAnnounced'), 0).args
  /** Every committee has the same four members, so it can lie again. */
  const describeCommittee = (version: number) =>
    [operators.map(({ address }) => address), pqKeyHashes, 3, BigInt(version)] as const
  return { chain, manifest, operators, ...contracts, fund, describeCommittee }
}
