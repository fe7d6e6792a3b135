import { assetAt, parseAmount } from '@nexus/actions/asset'
import { reading } from '@nexus/actions/reading'
import { createWallet } from '@nexus/actions/send-calls'
import { writeManifest } from '@nexus/chain/manifest'
import { type FoundOptions, foundedSafe, foundNvm } from '@nexus/governance/found'
import { handOverTo, readPresentDisputeBond } from '@nexus/governance/hand-over'
import { holdersOf } from '@nexus/governance/powers/powers'
import { inputError } from '@nexus/kit/errors'
import { systemClock } from '@nexus/runtime/clock'
import type { LocalAccount, PublicClient } from 'viem'
import { examineBeforeHandOver } from '../doctor/examine.ts'
import { awaitEarlier } from './carry-out.ts'
import type { Network } from './network.ts'
import { requireDistinctHolders, requireTerm, type SeatsFile } from './seats.ts'
import { readSuccession } from './succession.ts'

export const ADMIN = 0n

/** Reads who has which power, and what the admin would keep. Only `execute` sends or writes. @throws NexusError `bad-seats`, `not-admin` */
export async function planHandOver(
  network: Network,
  account: LocalAccount,
  seats: SeatsFile,
  /** For an admin other than the account, which then only deploys. */
  founding: Pick<FoundOptions, 'founder' | 'saltNonce' | 'sendAsAdmin'> = {
    founder: { address: account.address },
    saltNonce: BigInt(network.manifest.accessManager),
  },
) {
  const admin = founding.founder.address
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
  const safe = foundedSafe(founding)
  // with the Safe, an earlier run was cut off before it had checked everything
  if (!admins.includes(admin) && !admins.includes(safe))
    throw inputError('not-admin', `${admin} cannot hand over the powers: ${admins.join(', ') || 'nobody'} can`, {
      admins,
    })
  const { issuers, arbiters, left } = await reading(() =>
    readSuccession(network, {
      admin,
      safe,
      seats,
      isDone: admins.includes(safe),
    }),
  )
  const missing = admins.includes(admin) ? await examineBeforeHandOver(network, admin) : []
  const { timestamp } = await reading(() => client.getBlock())
  if (!admins.includes(safe))
    for (const [seat, endsAt] of seats.termEndsAt.entries()) requireTerm(seat, endsAt, Number(timestamp))
  const disputes = await reading(() => readPresentDisputeBond(client, manifest, bond))
  return { bond, holders, safe, issuers, arbiters, left, missing, disputes, execute }

  async function execute(manifestFile: string, say: (line: string) => void) {
    const wiring = { client, wallet: createWallet(network.client, account), say }
    const handed = await handOverTo({
      wiring,
      admin: founding.sendAsAdmin && { address: admin, send: founding.sendAsAdmin },
      manifest,
      bond,
      formerHolders: [{ name: 'whoever deployed it', address: admin, abi: [] }],
      arbiterIssuers: seats.arbiterIssuers,
      establish: calls => foundNvm({ ...wiring, ...founding, seats: seats.seats, termEndsAt: seats.termEndsAt, calls }),
    })
    writeManifest(manifestFile, handed.manifest)
    return handed
  }
}
