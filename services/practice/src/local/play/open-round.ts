/** The season's funding round: the city opens it, five projects apply, and the households give. */

import { roundCall } from '@nexus/funding/chain/contribution'
import { formatDossier, publishProjectText } from '@nexus/funding/chain/dossier'
import { relayed, signNextBallot } from '@nexus/funding/chain/signed-ballot'
import { readRoundTokens } from '@nexus/funding/chain/tokens'
import { csvText } from '@nexus/kit/csv'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { type Address, getAddress, type Hex, keccak256, stringToHex } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { accounts } from '../accounts.ts'
import { endow } from '../commons/endow.ts'
import { amount } from '../faucet.ts'
import { USD } from '../scenario.ts'
import { ASSET } from '../suite.ts'
import { players } from './cast.ts'
import { households, projects } from './community.ts'
import { mintQuickly, sendQuickly } from './quick.ts'
import type { PlayDeps } from './season.ts'

const MATCHING_ASSETS = 5_000n * USD

export interface OpenRound {
  address: Address
  /** One for each household. */
  attestations: readonly Hex[]
}

/** @param startsAt unix seconds: gifts are taken from then on */
export async function openRound(deps: PlayDeps, startsAt: number): Promise<OpenRound> {
  const { shell, rpc } = deps
  const { city, attester, reviewer } = accounts
  const { gate } = await shell.send<{ gate: Address }>(city, 'round gate', { attester: attester.address, threshold: 1 })
  const after = (days: number) => formatUtcSeconds(startsAt + days * DAY)
  const terms = shell.write('play/round.json', {
    version: 1,
    asset: ASSET,
    variant: 'linear',
    applyUntil: after(0),
    contributeFrom: after(0),
    contributeUntil: after(28),
    reviewUntil: after(35),
    payoutUntil: after(700),
    reviewer: reviewer.address,
    gate,
    metadataURI: `data:,${encodeURIComponent('Demo Valley prepares for drought')}`,
  })
  const { transactions } = await shell.send(city, `round open ${terms}`)
  const opened = transactions.flatMap(({ events }) => events).find(({ event }) => event === 'RoundOpened')
  const address = getAddress(`${opened?.args['round']}`)
  await mintQuickly(deps, city.address, MATCHING_ASSETS)
  await shell.send(city, ['round', 'fund', address, amount(MATCHING_ASSETS)])
  const reasonHash = keccak256(stringToHex('It serves the valley'))
  for (const { account, name, about } of projects) {
    const { hash, uri } = publishProjectText(formatDossier(name, [about]))
    await endow(rpc, [account])
    await sendQuickly(deps, account, roundCall(address, 'applyAsProject', [hash, uri]))
    await sendQuickly(deps, reviewer, roundCall(address, 'review', [account.address, hash, true, reasonHash]))
  }
  // Runs of earlier releases have attested the first household as 901, and the player as 902.
  const rows = [
    ...households.map(({ account }, index) => [`${901 + 100 * index}`, account.address]),
    ['902', players.resident.address],
  ]
  const { attested } = await shell.send<{ attested: { attestation: Hex }[] }>(attester, `round attest ${gate}`, {
    list: shell.write('play/residents.csv', csvText([['person', 'account'], ...rows])),
  })
  return { address, attestations: attested.map(({ attestation }) => attestation) }
}

/** Each project's donors begin at another household, so that every household gives. A gift is one to three times the usual one. */
const giftsOf = (household: number) =>
  projects.flatMap(({ donors, gift }, projectId) =>
    (household + 7 * projectId) % 12 < donors
      ? [{ projectId, token: 0, assets: BigInt(gift * (1 + ((household + Math.floor(household / 12)) % 3))) * USD }]
      : [],
  )

/** Each household signs its gifts and pays them itself. The city sends them, so the households need no gas. */
export async function collectGifts(deps: PlayDeps, { address, attestations }: OpenRound): Promise<void> {
  const round = await readRoundTokens(deps, address)
  for (const [index, { account }] of households.entries()) {
    const gifts = giftsOf(index)
    const totalAssets = gifts.reduce((sum, { assets }) => sum + assets, 0n)
    await mintQuickly(deps, account.address, totalAssets)
    const signed = await signNextBallot(deps, round, privateKeyToAccount(account.privateKey), {
      gifts,
      payer: account.address,
      deadline: round.terms.contributeUntil,
      attestation: attestations[index],
    })
    await sendQuickly(deps, accounts.city, roundCall(address, 'contributeFor', relayed(signed, signed.permits)))
  }
}
