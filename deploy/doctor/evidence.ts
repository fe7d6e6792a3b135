import { amountText, assetAt } from '@nexus/actions/asset'
import { hasEvidenceBonds } from '@nexus/chain/frozen'
import { formatUtcSeconds } from '@nexus/kit/time'
import { bad, type Finding, good } from '@nexus/runtime/doctor/finding'
import {
  bondSize,
  type CommitteeView,
  currentCommittees,
  readClosedVersions,
} from '@nexus/staking/committee/committees'
import type { DeployedNetwork } from '../network/network.ts'
import { awaited, byRole } from './remedy.ts'

const FILES = 'operator-*/operator.json'
const REPLACE =
  'replace the committee, without those who lost a bond: change "operators" in the network file and run `nexus deploy apply`, or follow docs/how-to/operate.md'

const awaitOrReplace = (check: string, found: string, successor: CommitteeView | undefined): Finding =>
  successor
    ? awaited(check, found, successor.activeFrom, `committee ${successor.configVersion} takes over`)
    : bad(check, found, REPLACE)

export async function checkCommittee(network: DeployedNetwork): Promise<Finding> {
  const [committee, successor] = await currentCommittees(network)
  if (!committee)
    return bad(
      'committee',
      'no operators sign evidence, so no cover can pay',
      `each of at least four runs \`nexus node add relayer\`; then ${byRole(network, `nexus deploy operators ${FILES}`)}`,
    )
  if ((await readClosedVersions(network)).has(committee.configVersion))
    return awaitOrReplace(
      'committee',
      `committee ${committee.configVersion} is closed, so no evidence is anchored`,
      successor,
    )
  const size = `${committee.quorum} of ${committee.members.length} operators`
  if (committee.isInForce) return good('committee', `${size} sign evidence`)
  return awaited('committee', `${size} are announced`, committee.activeFrom)
}

export async function checkBonds(network: DeployedNetwork): Promise<Finding> {
  const bond = await bondSize(network)
  if (!bond || bond.assets === 0n) return good('bonds', 'operators need no bond here')
  const amount = amountText(bond.assets, await assetAt(network, bond.asset))
  const [committee, successor] = await currentCommittees(network)
  if (!committee)
    return bad(
      'bonds',
      `each operator must post ${amount} before the committee is announced`,
      `agree on a time; each runs \`nexus operator bond ${FILES} --active-from TIME\`, and the committee is announced with the same --active-from`,
    )
  const missing = committee.members.filter(member => member.bond !== 'posted')
  if (missing.length === 0) return good('bonds', `each operator has posted ${amount}`)
  // Only the frozen OperatorBonds takes a bond for an announced committee. A key that lost one may be stolen, and would lose the next.
  const canPostAgain = !hasEvidenceBonds(network.manifest) && missing.every(member => member.bond !== 'slashed')
  const found = `no bond of ${amount}: ${missing.map(member => `${member.operator} (${member.bond})`).join(', ')}`
  if (!canPostAgain) return awaitOrReplace('bonds', found, successor)
  const remedy = `each runs \`nexus operator bond ${FILES} --active-from ${formatUtcSeconds(committee.activeFrom)}\`, or replace them with \`nexus operator committee\``
  return bad('bonds', found, remedy)
}

export async function checkStores({ manifest }: DeployedNetwork): Promise<Finding> {
  const { publicStores = [] } = manifest
  if (publicStores.length > 0) return good('stores', `the manifest names ${publicStores.join(', ')}`)
  return bad(
    'stores',
    'the manifest names no public store, so strangers cannot check a payout',
    `operators add --publish and --public-url to \`nexus node add relayer\`; then \`nexus deploy stores ${FILES}\``,
  )
}
