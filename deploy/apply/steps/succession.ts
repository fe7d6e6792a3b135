/** The plan's notes on a hand-over: issuers that end, arbiters that the seats take over, and what the admin keeps. */

import { fieldName } from '@nexus/governance/credentials'
import { accreditedText } from '@nexus/governance/grievance/accredited'
import { leastQuorum } from '@nexus/kit/report'
import { HOW_TO_REVOKE } from '../../doctor/remedy.ts'
import type { Holding } from '../../network/key-holders.ts'
import type { SeatsFile } from '../../network/seats.ts'
import { describeKept, readSuccession } from '../../network/succession.ts'
import { canRemovedIssuerRevoke } from '../../network/weaknesses.ts'
import { listOwnOperators } from '../schema.ts'
import { type Item, warning } from '../step.ts'
import type { World } from '../world.ts'
import { compareArbiters } from './arbiters.ts'
import { listUnbonded, readWantedCommittee } from './committee.ts'
import { listOfficerPowers } from './officers.ts'

export async function describeSuccession(world: World, seats: SeatsFile): Promise<Item[]> {
  const { admin } = world.file
  const { kept, missing } = await compareArbiters(world)
  const arbiters = [
    ...kept.map(one => accreditedText(one)),
    ...missing.map(one => `${one}, which this apply accredits`),
  ]
  const planned = await listPlanned(world, missing)
  const { issuers, left } = world.contracts
    ? { issuers: undefined, left: describeKept(admin, seats, planned) }
    : await readSuccession(world, { admin, seats, planned })
  return [
    ...(issuers?.ending ?? [])
      .filter(({ issuer }) => issuer !== admin)
      .map(
        ({ issuer, field }) =>
          `the hand-over removes ${issuer} as an issuer of ${fieldName(field)}; "arbiterIssuers" would keep it`,
      ),
    ...arbiters.map(text => `for the seats to confirm as an arbiter: ${text}`),
    ...(arbiters.length > 0 ? [HOW_TO_REVOKE] : []),
    ...[...left, ...listNodePowers(world), ...(await listOfficerPowers(world))].map(
      power => `the admin keeps: ${power}`,
    ),
  ].map(warning)
}

/** What the earlier steps of this apply give the admin. */
async function listPlanned(world: World, accredited: readonly string[]): Promise<Holding[]> {
  const account = world.file.admin
  const newest = world.generations?.at(-1) ?? world
  const bonds = (await listUnbonded(newest, await readWantedCommittee(newest))).filter(({ isOurs }) => isOurs)
  const isRevocable = accredited.length > 0 && !world.contracts && (await canRemovedIssuerRevoke(world))
  return [
    ...bonds.map(({ name }): Holding => ({ key: 'bondPayer', account, over: `the bond of ${name}` })),
    ...accredited.flatMap((holder): Holding[] => [
      ...(holder === account ? [{ key: 'arbiter', account, over: 'a new credential' } as const] : []),
      ...(isRevocable ? [{ key: 'formerIssuer', account, over: `the credential of ${holder}` } as const] : []),
    ]),
  ]
}

/** The chain cannot show that one folder has the keys of several accounts. */
export function listNodePowers({ file }: World): string[] {
  const [own, all] = [listOwnOperators(file).length, file.operators.length]
  if (all === 0) return []
  const quorum = leastQuorum(all)
  const remedy = 'Replace them with partners, who run `nexus node join`'
  if (own >= quorum)
    return [
      `the keys of ${own} of ${all} operators, in its node. They are a quorum: it alone can sign any evidence, at the risk of their bonds. ${remedy}`,
    ]
  if (all - own < quorum)
    return [
      `the keys of ${own} of ${all} operators, in its node. The others are no quorum: it alone can stop all evidence. ${remedy}`,
    ]
  return own > 0 ? [`the keys of ${own} of ${all} operators, in its node. The others are a quorum without them`] : []
}
