/** Renders a group that shares a limit for the terminal. */
import { amountText } from '@nexus/actions/asset'
import type { GroupDescription, MemberDescription } from '@nexus/cover/onchain/shared-limits/members'
import { soldGroupWording } from '@nexus/cover/wording/group/sold'
import { formatUtcSeconds as at } from '@nexus/kit/time'
import { type Row, rows } from '../shared/output.ts'

/** A name is the seller's text, so it stays in quotes. */
const nameText = ({ untrustedName, account }: MemberDescription): string =>
  untrustedName === null ? account : JSON.stringify(untrustedName)

/** @param members those whose limits are stated */
export const groupTermsRows = ({ limitAssets, asset }: GroupDescription, members: MemberDescription[]): Row[] =>
  soldGroupWording(
    { limitAssets, members },
    { language: 'en', money: assets => amountText(assets, asset), name: nameText },
  ).map((paragraph, n) => [n === 0 ? 'terms' : '', paragraph])

function moneyText({ asset, restFrom, restBy }: GroupDescription, member: MemberDescription): string {
  const { claimAssets, paidAssets, collectableAssets, dueAssets, waitingAssets, cutAssets, refundAssets } = member
  const unlessZero = (assets: bigint, text: string) => (assets > 0n ? [`${amountText(assets, asset)} ${text}`] : [])
  const until =
    restFrom === null || restBy === null ? '' : ` until ${at(restFrom)}, or ${at(restBy)} if a reading is missing`
  if (claimAssets + member.creditedAssets + dueAssets === 0n) return 'no claim'
  return [
    `claim ${amountText(claimAssets, asset)}`,
    `paid ${amountText(paidAssets, asset)}`,
    ...unlessZero(collectableAssets, 'can be collected'),
    ...unlessZero(dueAssets, 'is due, and waits for a keeper'),
    ...unlessZero(waitingAssets, `waits${until}`),
    ...unlessZero(cutAssets, 'is cut'),
    ...unlessZero(refundAssets, 'is a refund'),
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
