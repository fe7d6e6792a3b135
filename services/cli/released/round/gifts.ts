export { type Change, changesOf, giftsBefore } from '@nexus/funding/chain/changes'
export { giftText, parseGift, parseGifts } from '../../src/round/gifts.ts'
