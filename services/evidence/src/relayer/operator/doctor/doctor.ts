import path from 'node:path'
import type { Hex } from '@nexus/kit/canonical'
import { NexusError } from '@nexus/kit/errors'
import { attempt, type Examined, examineCommon } from '@nexus/runtime/doctor/examine'
import { bad, type Finding, unknown } from '@nexus/runtime/doctor/finding'
import type { SharedChecks } from '@nexus/runtime/doctor/shared'
import { addressIn } from '@nexus/runtime/keys/keystore'
import type { RelayerConfig } from '../../config.ts'
import { checkPublicStore } from '../../publish/check.ts'
import { checkBuckets } from '../../s3/check.ts'
import { withDatabaseCopy } from '../snapshot.ts'
import { checkBalance, checkMembership } from './committee.ts'
import { checkDisputes } from './disputes.ts'
import { checkFiles } from './files.ts'
import { checkWitnessing } from './mirrors.ts'
import { checkPeers } from './peers.ts'
import { checkSources, readPinnedUses } from './sources.ts'

/** Looks for the usual mistakes of an operator. It changes nothing, and the relayer may be running. */
export async function examine(config: RelayerConfig, shared?: SharedChecks): Promise<Finding[]> {
  const { chain, databaseFile, storeDir } = config
  const needs = { folders: [path.dirname(databaseFile), storeDir], chains: [{ chain }], listens: config }
  const common = await examineCommon(needs, shared)
  const own = await addressIn(config.operator).catch(() => undefined)
  return [
    ...(await checkFiles(config)),
    ...common.findings,
    ...(own ? await checkOperator(config, own, common) : []),
    ...(config.publish ? [await checkPublicStore(config.publish)] : []),
    ...(await checkStore(config, own, common)),
  ]
}

async function checkOperator(config: RelayerConfig, own: Hex, { endpoint, committee }: Examined): Promise<Finding[]> {
  const findings: Finding[] = []
  let members: Hex[] = []
  if (endpoint && committee !== undefined)
    findings.push(
      await attempt('committee', async () => {
        const found = await checkMembership(endpoint, config.chain.registry, committee, own, config.joinsAfter)
        members = found.members
        return found.finding
      }),
    )
  if (endpoint) findings.push(await attempt('balance', () => checkBalance(endpoint, own, config.chain.chainId)))
  const failed = (check: string) => (error: Error) => [bad(check, error.message, 'Mend what it names.')]
  return [
    ...findings,
    ...(await checkPeers(config, own, members).catch(failed('peers'))),
    ...(await checkBuckets(config, own).catch(failed('bucket'))),
  ]
}

async function checkStore(
  config: RelayerConfig,
  own: Hex | undefined,
  { endpoint, committee }: Examined,
): Promise<Finding[]> {
  try {
    return await withDatabaseCopy(config.databaseFile, async store => [
      ...(own && endpoint && committee !== undefined ? [await checkDisputes(config, endpoint, store, own)] : []),
      ...(own && endpoint && config.chain.outboxes ? [await checkWitnessing(config, store, own)] : []),
      ...checkSources(config, store, await readPinnedUses(config, store)),
    ])
  } catch (error) {
    if (!(error instanceof NexusError)) throw error
    return [unknown('sources', error.message)]
  }
}
