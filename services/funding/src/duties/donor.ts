/** What waits for a donor, and for anybody whose payment failed. */
import type { Duty } from '@nexus/actions/duty'
import { amountValue } from '@nexus/kit/message'
import { isAddressEqual, zeroAddress } from 'viem'
import { say } from '../actions/messages.ts'
import { findAttestation } from '../chain/gate.ts'
import { roundsOn } from '../chain/network.ts'
import { readOwnGifts } from '../chain/parts.ts'
import { personAt } from '../chain/person.ts'
import { readRound } from '../chain/round.ts'
import { tokensOf } from '../chain/terms.ts'
import { getToken, readRoundTokens } from '../chain/tokens.ts'
import { findTimedGate } from '../cocm/donors.ts'
import { kinds, type RoundContext, roundAt, roundDuty } from './kinds.ts'

/** A token that cannot be read hides only the amount. @param token its number in the round */
async function describeWaiting({ chain, part, readItem }: RoundContext, token: number, assets: bigint) {
  const known = await readItem(`the tokens of round ${part.address}`, () => readRoundTokens(chain, part.address))
  const consequence = known && say('amountWaits', { amount: amountValue(assets, getToken(known, token)) })
  return { ifSilent: consequence ?? say('moneyWaits'), consequence }
}

export async function findRefunds(context: RoundContext): Promise<Duty[]> {
  const { chain, account, part, status } = context
  const projectOf = (id: number) => part.applicants.find(({ projectId }) => projectId === id)
  const gifts = part.gifts.filter(
    ({ projectId }) => status === 'cancelled' || projectOf(projectId)?.status === 'removed',
  )
  const standing = (await readOwnGifts(chain, { ...part, gifts }, account)).filter(({ assets }) => assets > 0n)
  const duties = standing.map(async ({ projectId, token, assets }) =>
    roundDuty(context, kinds.refund, {
      task: say('refundTask', { project: projectId }),
      ...(await describeWaiting(context, token, assets)),
      about: projectOf(projectId),
      input: { contributor: account, token: `${token}` },
    }),
  )
  return Promise.all(duties)
}

/** A donor whose attestation was revoked keeps her gifts by registering with a new one. */
export async function findRenewal(context: RoundContext): Promise<Duty[]> {
  const { chain, account, part, terms, status, now } = context
  if (part.gifts.length === 0 || status !== 'open' || now >= terms.reviewUntil) return []
  const { isRegistered, isRevoked, refundableFrom } = await personAt(chain, { address: part.address, terms }, account)
  if ((isRegistered && !isRevoked) || (await readOwnGifts(chain, part, account)).every(({ assets }) => assets === 0n))
    return []
  const deadline = Math.min(refundableFrom ?? terms.reviewUntil, terms.reviewUntil)
  const facts = { task: say('renewTask'), ifSilent: say('renewSilent'), deadline, input: { attestation: '' } }
  return [roundDuty(context, kinds.renew, facts)]
}

/** Only a donor's new wallet can take over the donations of her revoked one. It has no other part in the round until then. */
export async function findTakeOver(context: RoundContext): Promise<Duty[]> {
  const { chain, account, part, terms, status, now } = context
  if (part.gifts.length > 0 || status !== 'open' || now < terms.contributeFrom || now >= terms.reviewUntil) return []
  const rounds = { ...roundsOn(chain), chainId: chain.manifest.chainId }
  const gate = await findTimedGate(rounds, terms.gate)
  const own = gate && (await findAttestation(rounds, terms.gate, account, gate))
  if (!own) return []
  const old = await chain.client.readContract({ ...roundAt(context), functionName: 'accountOf', args: [own.identity] })
  if (old === zeroAddress || isAddressEqual(old, account)) return []
  const round = await readRound(rounds, part.address)
  const { isRegistered, isRevoked, refundableFrom } = await personAt(chain, round, old)
  if ((isRegistered && !isRevoked) || !round.given.some(({ contributor }) => contributor === old)) return []
  // Another program can refund a struck wallet from that time on.
  const deadline = Math.min(refundableFrom && refundableFrom > now ? refundableFrom : Infinity, terms.reviewUntil)
  const facts = { task: say('succeedTask', { account: { account: old } }), ifSilent: say('succeedSilent'), deadline }
  return [roundDuty(context, kinds.renew, { ...facts, input: { attestation: '' } })]
}

export async function findOwed(context: RoundContext): Promise<Duty[]> {
  const { chain, account, part, terms } = context
  const duties = part.owedTokens.map(async erc20 => {
    const assets = await chain.client.readContract({
      ...roundAt(context),
      functionName: 'owedOf',
      args: [erc20, account],
    })
    if (assets === 0n) return []
    const token = tokensOf(terms).findIndex(one => isAddressEqual(one, erc20))
    const facts = { task: say('owedTask'), ...(await describeWaiting(context, token, assets)) }
    return [roundDuty(context, kinds.owed, { ...facts, input: { from: account, token: `${token}` } })]
  })
  return (await Promise.all(duties)).flat()
}
