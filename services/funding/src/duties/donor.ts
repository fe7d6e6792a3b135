/** What waits for a donor, and for anybody whose payment failed. */
import type { Duty } from '@nexus/actions/duty'
import { isAddressEqual } from 'viem'
import { say } from '../actions/messages.ts'
import { readOwnGifts } from '../chain/parts.ts'
import { personAt } from '../chain/person.ts'
import { tokensOf } from '../chain/terms.ts'
import { kinds, type RoundContext, roundAt, roundDuty } from './kinds.ts'

export async function findRefunds(context: RoundContext): Promise<Duty[]> {
  const { chain, account, part, status } = context
  const projectOf = (id: number) => part.applicants.find(({ projectId }) => projectId === id)
  const gifts = part.gifts.filter(
    ({ projectId }) => status === 'cancelled' || projectOf(projectId)?.status === 'removed',
  )
  const standing = (await readOwnGifts(chain, { ...part, gifts }, account)).filter(({ assets }) => assets > 0n)
  return standing.map(({ projectId, token }) =>
    roundDuty(context, kinds.refund, {
      task: say('refundTask', { project: projectId }),
      ifSilent: say('moneyWaits'),
      about: projectOf(projectId),
      input: { contributor: account, token: `${token}` },
    }),
  )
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

export async function findOwed(context: RoundContext): Promise<Duty[]> {
  const { chain, account, part, terms } = context
  const duties = part.owedTokens.map(async erc20 => {
    const assets = await chain.client.readContract({
      ...roundAt(context),
      functionName: 'owedOf',
      args: [erc20, account],
    })
    const input = { from: account, token: `${tokensOf(terms).findIndex(one => isAddressEqual(one, erc20))}` }
    return assets > 0n
      ? [roundDuty(context, kinds.owed, { task: say('owedTask'), ifSilent: say('moneyWaits'), input })]
      : []
  })
  return (await Promise.all(duties)).flat()
}
