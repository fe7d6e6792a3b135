import { assetAt, parseStoredAmount } from '@nexus/actions/asset'
import { withChainErrors } from '@nexus/actions/reading'
import { createWallet } from '@nexus/actions/send-calls'
import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { writeManifest } from '@nexus/chain/manifest'
import { hasSystem } from '@nexus/chain/systems'
import { type FoundOptions, foundedSafe, foundNvm } from '@nexus/governance/found'
import { type HandOverOptions, handOverTo, readPresentDisputeBond } from '@nexus/governance/hand-over'
import { holdersOf } from '@nexus/governance/powers/powers'
import { inputError } from '@nexus/kit/errors'
import { readEvents } from '@nexus/runtime/events/read'
import { systemClock } from '@nexus/runtime/service/clock'
import type { Address, LocalAccount, PublicClient } from 'viem'
import { examineBeforeHandOver } from '../doctor/examine.ts'
import { awaitEarlier } from './carry-out.ts'
import { createClassCall } from './everyday-calls.ts'
import type { DeployedNetwork } from './network.ts'
import { requireDistinctHolders, requireTerm, type SeatsFile } from './seats.ts'
import { readSuccession } from './succession.ts'
import { createTakeOver, reviewSafe, type SendAsSafe } from './take-over.ts'

export const ADMIN = 0n

export interface Founding extends Pick<FoundOptions, 'founder' | 'saltNonce' | 'sendAsAdmin'> {
  /** Needed if the NVM is still to be installed on an existing Safe. */
  sendAsSafe?: SendAsSafe | undefined
}

const refuseToSend: SendAsSafe = label => {
  throw inputError('too-few-signers', `the owners of the Safe must sign to ${label}: use \`nexus deploy hand-over\``)
}

/** Reads who has which power, and what the admin would keep. Only `execute` sends or writes. @throws NexusError `bad-seats`, `not-admin` */
export async function planHandOver(
  network: DeployedNetwork,
  account: LocalAccount,
  seats: SeatsFile,
  /** For an admin other than the account, which then only deploys. */
  founding: Founding = {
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
  if (!seats.disputeBond && hasSystem(manifest, 'oracle'))
    throw inputError('bad-seats', 'the file of the seats lacks "disputeBond": give the price of a dispute')
  const bond = { asset: address, assets: seats.disputeBond ? parseStoredAmount(seats.disputeBond, asset) : 0n }
  await awaitEarlier({ client, account, clock: systemClock, pollMs: network.client.pollingInterval })
  const holders = await withChainErrors(() =>
    holdersOf(client, manifest.accessManager, BigInt(manifest.deployedAtBlock)),
  )
  const admins = holders.get(ADMIN) ?? []
  const safe = seats.safe ?? foundedSafe(founding)
  if (seats.safe && manifest.governance && manifest.governance.safe !== safe)
    throw inputError('not-admin', `the powers are with the Safe ${manifest.governance.safe}, and cannot move`, {
      admins,
    })
  const { everyday, isInstalled, notes } = await withChainErrors(() => reviewSafe(network, seats))
  const isDone = admins.includes(safe) && (!seats.safe || isInstalled)
  // with the Safe, an earlier run was cut off before it had checked everything
  if (!admins.includes(admin) && !admins.includes(safe))
    throw inputError('not-admin', `${admin} cannot hand over the powers: ${admins.join(', ') || 'nobody'} can`, {
      admins,
    })
  const { issuers, arbiters, left } = await withChainErrors(() =>
    readSuccession(network, {
      admin,
      safe,
      seats,
      isDone,
    }),
  )
  const missing = admins.includes(admin) ? await examineBeforeHandOver(network) : []
  const { timestamp } = await withChainErrors(() => client.getBlock())
  if (!isDone) for (const [seat, endsAt] of seats.termEndsAt.entries()) requireTerm(seat, endsAt, Number(timestamp))
  const disputes = await withChainErrors(() => readPresentDisputeBond(client, manifest, bond))
  return { bond, holders, safe, issuers, arbiters, left, missing, disputes, notes, execute }

  async function execute(manifestFile: string, say: (line: string) => void) {
    const wiring = { client, wallet: createWallet(network.client, account), say }
    const { establish, finish }: Pick<HandOverOptions, 'establish' | 'finish'> = seats.safe
      ? createTakeOver(network, wiring, seats, {
          safe,
          isAdmin: admin === safe,
          send: founding.sendAsSafe ?? refuseToSend,
        })
      : {
          establish: calls =>
            foundNvm({ ...wiring, ...founding, seats: seats.seats, termEndsAt: seats.termEndsAt, calls }),
        }
    // Every owner must plan the same conditions, before and after the powers have moved.
    const former = admin === safe ? (await listEverAdmins(network)).filter(one => one !== safe).slice(-1) : [admin]
    const handed = await handOverTo({
      wiring,
      admin: founding.sendAsAdmin && { address: admin, send: founding.sendAsAdmin },
      manifest,
      bond,
      formerHolders: former.map(address => ({ name: 'whoever deployed it', address, abi: [] })),
      arbiterIssuers: seats.arbiterIssuers,
      establish: calls =>
        establish(async made => [
          ...(await calls(made)),
          ...everyday.map(one => createClassCall(made.actionClasses, one)),
        ]),
      finish,
    })
    writeManifest(manifestFile, handed.manifest)
    return handed
  }
}

/** The deployer comes first. */
export async function listEverAdmins({ client, manifest }: DeployedNetwork): Promise<Address[]> {
  const events = await readEvents(client, {
    address: manifest.accessManager,
    abi: accessManagerAbi,
    eventName: 'RoleGranted',
    args: { roleId: ADMIN },
    fromBlock: BigInt(manifest.deployedAtBlock),
    strict: true,
  })
  return [...new Set(events.map(({ args }) => args.account))]
}
