import { amountText, findSymbol, parseAmount } from '@nexus/actions/asset'
import { checkDonations } from '@nexus/funding/chain/donation'
import { type GiftWish, MAX_GIFT } from '@nexus/funding/chain/gift'
import { getToken, type RoundTokens } from '@nexus/funding/chain/tokens'
import { inputError } from '@nexus/kit/errors'
import { parseProject, tokenNamed } from './chain.ts'

/**
 * `PROJECT=AMOUNT`: the amount has the symbol of a token of the round, or is in base units of `--token`.
 * @throws NexusError `bad-gift`
 */
export function parseGift(tokens: RoundTokens, text: string, byDefault?: string): GiftWish {
  const at = text.indexOf('=')
  if (at < 1)
    throw inputError(
      'bad-gift',
      `invalid donation "${text}": expected PROJECT=AMOUNT, such as 0="12.50 ${getToken(tokens, 0).symbol}"`,
      { text },
    )
  const amount = text.slice(at + 1).trim()
  const token = tokenNamed(tokens, findSymbol(amount) ?? byDefault)
  const assets = parseAmount(amount, getToken(tokens, token))
  if (assets > MAX_GIFT)
    throw inputError('bad-gift', `invalid donation "${text}": expected at most ${MAX_GIFT} base units`, { text })
  return { projectId: parseProject(text.slice(0, at)), token, assets }
}

export function parseGifts(tokens: RoundTokens, texts: readonly string[], byDefault?: string): GiftWish[] {
  return checkDonations(
    tokens,
    texts.map(text => parseGift(tokens, text, byDefault)),
  )
}

export const giftText = (tokens: RoundTokens, { projectId, token, assets }: GiftWish): string =>
  `project ${projectId}: ${assets === 0n ? 'nothing' : amountText(assets, getToken(tokens, token))}`
