import { amountText, assetAt } from '@nexus/cover/onchain/asset'
import { formatUtcSeconds } from '@nexus/kit/time'
import { bondSize, currentCommittees } from '@nexus/payout/reconstruct/committees'
import { bad, type Finding, good } from '@nexus/runtime/finding'
import type { Network } from '../network/network.ts'
import { byRole, WAIT } from './remedy.ts'

const FILES = 'operator-*/operator.json'

export async function checkCommittee(network: Network): Promise<Finding> {
  const [committee] = await currentCommittees(network)
  if (!committee)
    return bad(
      'committee',
      'no operators sign evidence, so no cover can pay',
      `each of at least four runs \`nexus operator init\`; then ${byRole(network, `nexus deploy operators ${FILES}`)}`,
    )
  const size = `${committee.quorum} of ${committee.members.length} operators`
  if (committee.isInForce) return good('committee', `${size} sign evidence`)
  return bad('committee', `${size} are announced`, `${WAIT} ${formatUtcSeconds(committee.activeFrom)}`)
}

export async function checkBonds(network: Network): Promise<Finding> {
  const bond = await bondSize(network)
  if (!bond || bond.assets === 0n) return good('bonds', 'operators need no bond here')
  const amount = amountText(bond.assets, await assetAt(network, bond.asset))
  const [committee] = await currentCommittees(network)
  if (!committee)
    return bad(
      'bonds',
      `each operator must post ${amount} before the committee is announced`,
      `agree on a time; each runs \`nexus operator bond ${FILES} --active-from TIME\`, and the committee is announced with the same --active-from`,
    )
  const missing = committee.members.filter(member => member.bond !== 'posted')
  if (missing.length === 0) return good('bonds', `each operator has posted ${amount}`)
  return bad(
    'bonds',
    `no bond of ${amount}: ${missing.map(member => `${member.operator} (${member.bond})`).join(', ')}`,
    `each runs \`nexus operator bond ${FILES} --active-from ${formatUtcSeconds(committee.activeFrom)}\`, or replace them with \`nexus operator committee\``,
  )
}

export async function checkStores({ manifest }: Network): Promise<Finding> {
  const { publicStores = [] } = manifest
  if (publicStores.length > 0) return good('stores', `the manifest names ${publicStores.join(', ')}`)
  return bad(
    'stores',
    'the manifest names no public store, so strangers cannot check a payout',
    `operators add --publish and --public-url to \`nexus operator init\`; then \`nexus deploy stores ${FILES}\``,
  )
}
