import { writeManifest } from '@nexus/chain/manifest'
import { getUnderwrittenPools } from '@nexus/cover/legacy/pool/underwritten'
import { assetAt, parseAmount } from '@nexus/cover/onchain/asset'
import { reading } from '@nexus/cover/onchain/reading'
import { createWallet } from '@nexus/cover/onchain/send-calls'
import { fieldName, listCredentials, listIssuers } from '@nexus/governance/credentials'
import { foundedSafe, foundNvm } from '@nexus/governance/found'
import { listAccredited } from '@nexus/governance/grievance/accredited'
import { handOverTo, readPresentDisputeBond } from '@nexus/governance/hand-over'
import { planIssuers } from '@nexus/governance/powers/issuers'
import { holdersOf } from '@nexus/governance/powers/powers'
import { inputError } from '@nexus/kit/errors'
import { systemClock } from '@nexus/runtime/clock'
import type { Address, LocalAccount, PublicClient } from 'viem'
import { examineBeforeHandOver } from '../doctor/examine.ts'
import { awaitEarlier } from './carry-out.ts'
import type { Network } from './network.ts'
import { requireDistinctHolders, requireTerm, type SeatsFile } from './seats.ts'
import { canRemovedIssuerRevoke } from './weaknesses.ts'

export const ADMIN = 0n

/** Reads who has which power, and what the admin would keep. Only `execute` sends or writes. @throws NexusError `bad-seats`, `not-admin` */
export async function planHandOver(network: Network, account: LocalAccount, seats: SeatsFile) {
  const { manifest } = network
  const client = network.client as PublicClient
  requireDistinctHolders(seats)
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
  const { issuers, arbiters, left } = await reading(() =>
    readSuccession(network, {
      admin: account.address,
      safe,
      named: seats.arbiterIssuers ?? [],
      isDone: admins.includes(safe),
    }),
  )
  const missing = admins.includes(account.address) ? await examineBeforeHandOver(network, account.address) : []
  const { timestamp } = await reading(() => client.getBlock())
  if (!admins.includes(safe))
    for (const [seat, endsAt] of seats.termEndsAt.entries()) requireTerm(seat, endsAt, Number(timestamp))
  const disputes = await reading(() => readPresentDisputeBond(client, manifest, bond))
  return { bond, holders, safe, issuers, arbiters, left, missing, disputes, execute }

  async function execute(manifestFile: string, say: (line: string) => void) {
    const wiring = { client, wallet: createWallet(network.client, account), say }
    const handed = await handOverTo({
      wiring,
      manifest,
      bond,
      formerHolders: [{ name: 'whoever deployed it', address: account.address, abi: [] }],
      arbiterIssuers: seats.arbiterIssuers,
      establish: calls => foundNvm({ ...wiring, ...founding, seats: seats.seats, termEndsAt: seats.termEndsAt, calls }),
    })
    writeManifest(manifestFile, handed.manifest)
    return handed
  }
}

interface Succession {
  admin: Address
  /** Left out where its address does not matter. */
  safe?: Address
  /** Who may go on accrediting arbiters. */
  named: readonly Address[]
  /** The powers have moved, so no issuer changes any more. */
  isDone?: boolean
}

/** What a hand-over does with issuers, whom the seats must confirm as arbiters, and what stays with the admin. */
export async function readSuccession(network: Network, { admin, safe, named, isDone }: Succession) {
  const hasCredentials = network.manifest.rails !== undefined
  const issuers =
    isDone && hasCredentials
      ? { ending: [], starting: [], staying: await listIssuers(network) }
      : await planIssuers(network, { ofArbiters: safe ? [safe, ...named] : named, formerHolders: [admin] })
  const issued = (hasCredentials ? await listCredentials(network) : []).filter(
    ({ issuer, state }) => issuer === admin && state === 'valid',
  )
  const left = [
    ...(await getUnderwrittenPools(network, admin)).map(
      name => `underwriter of the pool ${name}, until the institutions remove it`,
    ),
    ...[...issuers.staying, ...issuers.starting]
      .filter(({ issuer }) => issuer === admin)
      .map(({ field }) => `issuer of ${fieldName(field)}, until the institutions remove it`),
    ...(issued.length > 0 && (await canRemovedIssuerRevoke(network))
      ? [`the right to revoke the ${issued.length} credentials that it issued`]
      : []),
  ]
  return { issuers, arbiters: await listAccredited(network), left }
}
