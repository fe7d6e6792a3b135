import { planChecked } from '@nexus/actions/check-again'
import { simulateCall } from '@nexus/actions/send-calls'
import { planOpening } from '@nexus/cover/onchain/pools/open'
import { type ParsedPool, type PoolDefinition, parsePool } from '@nexus/cover/onchain/pools/pool-file'
import { coverIdOf } from '@nexus/cover/onchain/pools/read'
import { readSeller } from '@nexus/cover/onchain/pools/read-seller'
import { findOpenedStatements, withStatements } from '@nexus/cover/onchain/pools/rehearsed-pool'
import { sharedLimitsOf } from '@nexus/cover/onchain/shared-limits/read'
import { type Rehearsal, requireNoFailure, toStatement } from '@nexus/cover/rehearsal/result'
import { checkTimes } from '@nexus/cover/sale/check-opening'
import { type Overrides, requireNoRefusal } from '@nexus/cover/sale/findings'
import { createFeedCatalogue } from '@nexus/cover/terms/complete-feed'
import { planPoolBond } from '@nexus/governance/grievance/seller-bond'
import { inputError } from '@nexus/kit/errors'
import { type Client, isAddressEqual } from 'viem'
import { getCatalogue } from './catalogue.ts'
import { rehearse } from './rehearse.ts'
import { connectSender, type WriteParameters } from './write.ts'

type Sender = Awaited<ReturnType<typeof connectSender>>

export interface OpeningParameters extends WriteParameters {
  pool: PoolDefinition
  allowUnmeasured?: boolean | undefined
  skipRehearsal?: boolean | undefined
  loginFiles?: Readonly<Record<string, string>> | undefined
  onProgress?: ((name: string, n: number, all: number) => void) | undefined
}

/**
 * Rehearses a pool, states the result in its documents, and plans its opening. A pool that is open is not rehearsed again.
 * @param rehearseWith in place of this process, as when a node has rehearsed the pool for a browser
 */
export async function prepareRehearsedOpening(client: Client, parameters: OpeningParameters, rehearseWith = rehearse) {
  const { pool: definition, allowUnmeasured, skipRehearsal, loginFiles, onProgress: onOffer } = parameters
  const sender = await connectSender(client, parameters)
  const { network } = sender
  const pool = await parseFor(sender, definition)
  if (pool.group) requireSeller(sender, pool)
  let statements = await findOpenedStatements(network, pool)
  let rehearsals: Rehearsal[] = []
  if (statements === null) {
    requireNoRefusal(await checkTimes(network, pool))
    if (skipRehearsal !== true)
      rehearsals = await rehearseWith(network, pool, { catalogue: getCatalogue(), loginFiles, onOffer })
    requireNoFailure(rehearsals)
    statements = pool.offers.map((_, n) => (rehearsals[n] ? toStatement(rehearsals[n]) : null))
  }
  const stated = await parseFor(sender, withStatements(definition, statements))
  const opening = await planChecked(() => plan(sender, stated, { allowUnmeasured }))
  return { ...opening, offers: opening.offers.map((offer, n) => ({ ...offer, rehearsal: rehearsals[n] ?? null })) }
}

/** Refuses a group that could not be opened, before the rehearsal and the pool. */
function requireSeller({ network, account }: Sender, { terms: { manager } }: ParsedPool): void {
  sharedLimitsOf(network.manifest)
  if (isAddressEqual(manager, account.address)) return
  throw inputError(
    'not-seller',
    `only the seller ${manager} can open this pool's group, and you are ${account.address}: send it from the seller's account`,
    { seller: manager },
  )
}

const parseFor = ({ network, account }: Sender, definition: PoolDefinition): Promise<ParsedPool> =>
  parsePool(network, definition, { catalogue: createFeedCatalogue(getCatalogue()), sender: account.address })

async function plan(sender: Sender, pool: ParsedPool, overrides: Overrides) {
  const { network, account } = sender
  const { poolId, isOpen, findings, calls: opening, offers } = await planOpening(network, pool, overrides)
  const bond = isOpen ? [] : await planPoolBond(network, pool, account.address)
  const calls = [...bond, ...opening]
  if (calls[0] && !calls[0].afterOthers) await simulateCall(sender, calls[0])
  const coverIds = offers.map((_, offer) => coverIdOf(poolId, offer))
  const { manager, startsAt, paysDuringDispute, shares } = pool.terms
  const seller = isOpen ? await readSeller(network, poolId) : isAddressEqual(manager, account.address) ? manager : null
  const opened = { poolId, coverIds, asset: pool.asset, startsAt, manager, seller, paysDuringDispute, shares, offers }
  return { calls, ...opened, findings, parsed: pool }
}
