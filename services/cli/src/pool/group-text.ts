/** Renders a group that shares a limit for the terminal. */

import { amountText } from '@nexus/actions/asset'
import type { OfferDescription } from '@nexus/cover/onchain/pools/describe-offer'
import type { PoolDescription } from '@nexus/cover/onchain/pools/describe-pool'
import type { GroupDescription, MemberDescription } from '@nexus/cover/onchain/shared-limits/members'
import { soldGroupWording } from '@nexus/cover/wording/group/sold'
import { formatUtcSeconds as at } from '@nexus/kit/time'
import { type Row, rows } from '../shared/output.ts'
import { commandText } from '../shared/remedies.ts'
import { partText, paysText } from './text.ts'

/** A name is the seller's text, so it stays in quotes. */
const nameText = ({ untrustedName, account }: MemberDescription): string =>
  untrustedName === null ? account : JSON.stringify(untrustedName)

/** @param members those whose limits are stated */
export const groupTermsRows = ({ limitAssets, asset }: GroupDescription, members: MemberDescription[]): Row[] =>
  soldGroupWording(
    { limitAssets, members },
    { language: 'en', money: assets => amountText(assets, asset), name: nameText },
  ).map((paragraph, n) => [n === 0 ? 'terms' : '', paragraph])

/** What makes the cover pay one member: its part on chain, and the offer's wording without what concerns only the others. */
export function triggerRows(offer: OfferDescription, group: GroupDescription, member: MemberDescription): Row[] {
  const part = offer.parts[member.seat]
  const terms = groupTermsRows(group, [member]).map(([, paragraph]) => paragraph)
  const others = group.members.flatMap(({ untrustedName: name }) => (name === member.untrustedName ? [] : `${name}: `))
  const wording = (offer.untrustedDocument?.wording ?? []).filter(
    paragraph => !terms.includes(paragraph) && !others.some(start => paragraph.startsWith(start)),
  )
  return [
    ...(part
      ? ([
          ['insures', partText(offer, part)],
          ['pays', paysText(part)],
        ] as const)
      : []),
    ...wording.map((paragraph, n): Row => [n === 0 ? 'wording' : '', JSON.stringify(paragraph)]),
    ['whole offer', `nexus pool show ${offer.coverId}`],
  ]
}

export function lackingCapitalText(pool: PoolDescription, lackingAssets: bigint): string {
  const lack = `The pool lacks ${amountText(lackingAssets, pool.asset)} for its group`
  return pool.state === 'funding'
    ? `${lack}. Unless that is deposited before ${at(pool.startsAt)}, the cover cannot be sold`
    : commandText({
        reason: `${lack}, and deposits have closed, so the cover cannot be sold.`,
        remedies: [{ name: 'endPool', value: pool.poolId }],
      })
}

function moneyText({ asset, restFrom, restBy }: GroupDescription, member: MemberDescription): string {
  const { claimAssets, paidAssets, collectableAssets, dueAssets, waitingAssets, cutAssets, refundAssets } = member
  const unlessZero = (assets: bigint, text: string) => (assets > 0n ? [`${amountText(assets, asset)} ${text}`] : [])
  const until =
    restFrom === null || restBy === null ? '' : ` until ${at(restFrom)}, or ${at(restBy)} if a reading is missing`
  const [toSeller, forSeller] = member.hasJoined ? ['', ''] : [' to the seller', ' for the seller']
  if (claimAssets + member.creditedAssets + dueAssets === 0n) return 'no claim'
  return [
    `claim ${amountText(claimAssets, asset)}`,
    `paid ${amountText(paidAssets, asset)}${toSeller}`,
    ...unlessZero(collectableAssets, `can be collected${forSeller}`),
    ...unlessZero(dueAssets, `is due${toSeller}, and waits for a keeper`),
    ...unlessZero(waitingAssets, `waits${forSeller}${until}`),
    ...unlessZero(cutAssets, 'is cut'),
    ...unlessZero(refundAssets, `is a refund${toSeller}`),
  ].join('; ')
}

export function memberRows(group: GroupDescription, member: MemberDescription): Row[] {
  const premium = `premium of ${amountText(member.premiumAssets, group.asset)}`
  const standing = member.hasJoined ? `${premium} paid` : `${premium} UNPAID, so its payouts go to the seller`
  return [
    [`member ${member.seat}`, `${nameText(member)}: ${moneyText(group, member)}`],
    ['', `${member.account}; ${standing}`],
  ]
}

export function groupText(group: GroupDescription): string {
  const { limitAssets, claimAssets, members, asset } = group
  const paid = members.filter(({ hasJoined }) => hasJoined).length
  return rows(`Group of ${members.length} members who share ${amountText(limitAssets, asset)}`, [
    ['address', group.account],
    ['premiums', group.isHeld ? `${paid} of ${members.length} paid` : 'none: the seller has not bought the cover'],
    ['claims', amountText(claimAssets, asset)],
    ...members.flatMap(member => memberRows(group, member)),
    ...groupTermsRows(group, members),
  ])
}
