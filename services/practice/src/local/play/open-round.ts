/** The season's funding round: the city opens it, five projects apply, and the households give. */

import { roundCall } from '@nexus/funding/chain/contribution'
import { formatDossier, publishProjectText } from '@nexus/funding/chain/dossier'
import type { GiftWish } from '@nexus/funding/chain/gift'
import { relayed, signNextBallot } from '@nexus/funding/chain/signed-ballot'
import { type RoundTokens, readRoundTokens } from '@nexus/funding/chain/tokens'
import { csvText } from '@nexus/kit/csv'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { type Address, getAddress, type Hex, keccak256, stringToHex } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { type Account, accounts } from '../accounts.ts'
import { endow } from '../commons/endow.ts'
import { amount } from '../faucet.ts'
import { USD } from '../scenario.ts'
import { ASSET } from '../suite.ts'
import { players } from './cast.ts'
import { type Group, households, projects } from './community.ts'
import { mintQuickly, sendQuickly } from './quick.ts'
import type { PlayDeps } from './season.ts'

const MATCHING_ASSETS = 5_000n * USD

export interface OpenRound {
  address: Address
  /** One for each household. */
  attestations: readonly Hex[]
}

interface RoundPlan {
  name: string
  attester: Account
  /** They apply, and are accepted. */
  entrants: readonly (Group & { about: string })[]
  /** Unix seconds. Gifts are taken from `applyUntil` on. */
  times: { applyUntil: number; contributeUntil: number; reviewUntil: number }
}

export async function openFundedRound(deps: PlayDeps, { name: title, attester, entrants, times }: RoundPlan) {
  const { shell, rpc } = deps
  const { city, reviewer } = accounts
  const { gate } = await shell.send<{ gate: Address }>(city, 'round gate', { attester: attester.address, threshold: 1 })
  const terms = shell.write('play/round.json', {
    version: 1,
    asset: ASSET,
    variant: 'linear',
    applyUntil: formatUtcSeconds(times.applyUntil),
    contributeFrom: formatUtcSeconds(times.applyUntil),
    contributeUntil: formatUtcSeconds(times.contributeUntil),
    reviewUntil: formatUtcSeconds(times.reviewUntil),
    payoutUntil: formatUtcSeconds(times.applyUntil + 700 * DAY),
    reviewer: reviewer.address,
    gate,
    metadataURI: `data:,${encodeURIComponent(title)}`,
  })
  const { transactions } = await shell.send(city, `round open ${terms}`)
  const opened = transactions.flatMap(({ events }) => events).find(({ event }) => event === 'RoundOpened')
  const address = getAddress(`${opened?.args['round']}`)
  await mintQuickly(deps, city.address, MATCHING_ASSETS)
  await shell.send(city, ['round', 'fund', address, amount(MATCHING_ASSETS)])
  const reasonHash = keccak256(stringToHex('It serves the valley'))
  for (const { account, name, about } of entrants) {
    const { hash, uri } = publishProjectText(formatDossier(name, [about]))
    await endow(rpc, [account])
    await sendQuickly(deps, account, roundCall(address, 'applyAsProject', [hash, uri]))
    await sendQuickly(deps, reviewer, roundCall(address, 'review', [account.address, hash, true, reasonHash]))
  }
  return { address, gate }
}

/** @param others further rows of a person's number and an account @returns the attestation of each donor */
export async function attestDonors(
  { shell }: PlayDeps,
  attester: Account,
  gate: Address,
  donors: readonly Group[],
  others: readonly string[][] = [],
): Promise<Hex[]> {
  // Runs of earlier releases have attested the first household as 901, and the player as 902.
  const rows = [...donors.map(({ account }, index) => [`${901 + 100 * index}`, account.address]), ...others]
  const { attested } = await shell.send<{ attested: { attestation: Hex }[] }>(attester, `round attest ${gate}`, {
    list: shell.write('play/residents.csv', csvText([['person', 'account'], ...rows])),
  })
  return attested.map(({ attestation }) => attestation)
}

/** @param startsAt unix seconds: gifts are taken from then on */
export async function openRound(deps: PlayDeps, startsAt: number): Promise<OpenRound> {
  const { attester } = accounts
  const { address, gate } = await openFundedRound(deps, {
    name: 'Demo Valley prepares for drought',
    attester,
    entrants: projects,
    times: { applyUntil: startsAt, contributeUntil: startsAt + 28 * DAY, reviewUntil: startsAt + 35 * DAY },
  })
  const player = ['902', players.resident.address]
  return { address, attestations: await attestDonors(deps, attester, gate, households, [player]) }
}

/** Each project's donors begin at another household, so that every household gives. A gift is one to three times the usual one. */
const giftsOf = (household: number) =>
  projects.flatMap(({ donors, gift }, projectId) =>
    (household + 7 * projectId) % 12 < donors
      ? [{ projectId, token: 0, assets: BigInt(gift * (1 + ((household + Math.floor(household / 12)) % 3))) * USD }]
      : [],
  )

/** The donor signs its gifts and pays them itself. The city sends them, so the donor needs no gas. */
export async function giveAs(
  deps: PlayDeps,
  round: RoundTokens,
  donor: Account,
  gifts: GiftWish[],
  attestation: Hex | undefined,
): Promise<void> {
  const totalAssets = gifts.reduce((sum, { assets }) => sum + assets, 0n)
  await mintQuickly(deps, donor.address, totalAssets)
  const signed = await signNextBallot(deps, round, privateKeyToAccount(donor.privateKey), {
    gifts,
    payer: donor.address,
    deadline: round.terms.contributeUntil,
    attestation,
  })
  await sendQuickly(deps, accounts.city, roundCall(round.address, 'contributeFor', relayed(signed, signed.permits)))
}

export async function collectGifts(deps: PlayDeps, { address, attestations }: OpenRound): Promise<void> {
  const round = await readRoundTokens(deps, address)
  for (const [index, { account }] of households.entries())
    await giveAs(deps, round, account, giftsOf(index), attestations[index])
}
