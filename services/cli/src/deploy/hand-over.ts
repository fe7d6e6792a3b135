import { writeManifest } from '@nexus/chain/manifest'
import { getUnderwrittenPools } from '@nexus/cover/legacy/pool/underwritten'
import { assetAt, parseAmount } from '@nexus/cover/onchain/asset'
import { createWallet } from '@nexus/cover/onchain/send-calls'
import { awaitEarlier } from '@nexus/deploy/network/carry-out'
import { foundedSafe, foundNvm } from '@nexus/governance/found'
import { handOverTo, readPresentDisputeBond } from '@nexus/governance/hand-over'
import { holdersOf } from '@nexus/governance/powers/powers'
import { type Role, roles } from '@nexus/governance/powers/roles'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { systemClock } from '@nexus/runtime/clock'
import type { Address, PublicClient } from 'viem'
import { examineBeforeHandOver } from '../doctor/network/examine.ts'
import { findingsText } from '../shared/findings.ts'
import { openNetwork, reading } from '../shared/network.ts'
import { emit, type Row, rows } from '../shared/output.ts'
import { signerOf } from '../shared/signer.ts'
import { confirmAndExecute, type WriteOptions } from '../shared/transact.ts'
import { planIssuers } from './issuers.ts'
import { readSeatsFile, type SeatsFile } from './seats-file.ts'

const ADMIN = 0n
const everyRole: readonly Role[] = roles

/** Gives every power to the six institutions, and checks on chain that nobody else has one. */
export async function handOver(file: string, options: WriteOptions & { manifest: string }): Promise<void> {
  const { document, text } = await handOverSeats(await readSeatsFile(file), options)
  emit(options.json === true, document, () => text)
}

/** @returns what is printed: for machines, and for people */
export async function handOverSeats(seats: SeatsFile, options: WriteOptions & { manifest: string }) {
  const network = await openNetwork(options)
  const { manifest } = network
  const client = network.client as PublicClient
  const account = await signerOf(options)
  const [address] = Object.values(manifest.assets)
  if (!address) throw inputError('incomplete-suite', 'the manifest lists no asset for the bond of a dispute')
  const asset = await assetAt(network, address)
  const bond = { asset: address, assets: parseAmount(seats.disputeBond, asset) }
  await awaitEarlier({ client, account, clock: systemClock, pollMs: network.client.pollingInterval })
  const holders = await reading(() => holdersOf(client, manifest.accessManager, BigInt(manifest.deployedAtBlock)))
  const admins = holders.get(ADMIN) ?? []
  const founding = { founder: account, saltNonce: BigInt(manifest.accessManager) }
  const safe = foundedSafe(founding)
  // with the Safe, an earlier run was cut off before it had checked everything
  if (!admins.includes(account.address) && !admins.includes(safe))
    throw inputError(
      'not-admin',
      `${account.address} cannot hand over the powers: ${admins.join(', ') || 'nobody'} can`,
      { admins },
    )
  const underwrites = await getUnderwrittenPools(network, account.address)
  const issuers = await reading(() => planIssuers(network, account.address))
  const left = [
    ...underwrites.map(name => `underwriter of the pool ${name}, until the institutions remove it`),
    ...issuers.left,
  ]
  const missing = admins.includes(account.address) ? await examineBeforeHandOver(network, account.address) : []
  const warning = `Warning: mend this first. After the hand-over, each step takes a vote of the institutions.\n${findingsText(missing)}`
  const disputes = await reading(() => readPresentDisputeBond(client, manifest, bond))
  const replacement = `Warning: a new price of a dispute needs a new contract. Settle the disputes at ${disputes?.address} first. Afterwards, give operators and keepers the new manifest's disputeBond.`
  const text = [
    rows('the six seats', seatRows(seats)),
    rows('powers', [...powerRows(holders, safe), ...issuers.rows]),
    rows(`what ${account.address} keeps`, left.length > 0 ? left.map((one): Row => ['', one]) : [['', 'nothing']]),
    ...(missing.length > 0 ? [warning] : []),
    ...(disputes?.isKept === false ? [replacement] : []),
    'This cannot be undone: from then on, only the six institutions can change anything.',
  ].join('\n')
  return confirmAndExecute(options, { effects: { ...seats, bond, left, missing }, text, execute })

  async function execute() {
    const wiring = {
      client,
      wallet: createWallet(network.client, account),
      say: (line: string) => process.stderr.write(`${line}\n`),
    }
    await issuers.removeDeployer(wiring)
    const handed = await handOverTo({
      wiring,
      manifest,
      bond,
      formerHolders: [{ name: 'whoever deployed it', address: account.address, abi: [] }],
      establish: calls => foundNvm({ ...wiring, ...founding, seats: seats.seats, termEndsAt: seats.termEndsAt, calls }),
    })
    writeManifest(options.manifest, handed.manifest)
    const { nvm } = handed.established
    const restrictedFunctions = handed.powers.functions.length
    return {
      json: { safe: handed.established.safe, nvm, restrictedFunctions, conditions: handed.conditions.length },
      text: `${restrictedFunctions} restricted functions are with the Safe ${handed.established.safe} and the contracts of the suite, and with nobody else; ${options.manifest} names them`,
    }
  }
}

const seatRows = ({ names, seats, termEndsAt }: SeatsFile): Row[] =>
  names.map((name, seat) => {
    const { owner, p256, slhDsa } = seats[seat] ?? {}
    const key = owner ?? (p256 ? `the P-256 key ${p256.slice(0, 18)}…` : `the SLH-DSA key ${slhDsa?.slice(0, 18)}…`)
    return [`${seat}`, `${name}: ${key}, until ${formatUtcSeconds(termEndsAt[seat] ?? 0).slice(0, 10)}`]
  })

/** Who has the powers now, and what each heir gets. */
function powerRows(holders: ReadonlyMap<bigint, readonly Address[]>, safe: Address): Row[] {
  const moving = everyRole.filter(({ heldBy }) => !heldBy)
  const ids = [ADMIN, ...moving.filter(({ alsoHeldBy, handedTo }) => !alsoHeldBy && !handedTo).map(({ id }) => id)]
  const byHeir = Map.groupBy(moving, ({ handedTo }) => handedTo ?? 'the Safe')
  return [
    ['now with', [...new Set(ids.flatMap(id => holders.get(id) ?? []))].join(', ')],
    ['the Safe', `${safe}, of the six seats`],
    ...[...byHeir].map(
      ([heir, all]): Row => [
        `for ${heir}`,
        [...(heir === 'the Safe' ? ['ADMIN'] : []), ...all.map(({ name }) => name)].join(', '),
      ],
    ),
  ]
}
