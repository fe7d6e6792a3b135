import { actionCall, defineAction, planApprovalOf, planDeclared } from '@nexus/actions/action'
import { addressField, amountField, type FieldTexts, optionalField, reasonField } from '@nexus/actions/fields'
import { amountValue, defineMessages } from '@nexus/actions/message'
import { planReason } from '@nexus/actions/reasons'
import type { ChainReader } from '@nexus/runtime/chain/reader'
import { expect } from 'chai'
import { parseAbi, zeroAddress } from 'viem'

const DONOR = `0x${'11'.repeat(20)}` as const
const FUND = `0x${'22'.repeat(20)}` as const
const asset = { address: `0x${'33'.repeat(20)}`, symbol: 'USD', decimals: 6 } as const
const abi = parseAbi(['function give(uint256 assets)'])
const say = defineMessages('gift', {
  title: 'Give',
  fund: 'Fund',
  amount: 'Amount',
  reason: 'Reason',
  give: 'Give {amount}.',
})

const give = defineAction({
  name: 'gift.give',
  title: say('title'),
  about: say('title'),
  who: say('title'),
  done: say('title'),
  fields: {
    fund: addressField(say('fund')),
    assets: amountField(say('amount'), async () => asset),
    reason: optionalField(reasonField(say('reason'))),
  },
  async plan(context, { fund, assets, reason }) {
    const approval = await planApprovalOf(context, { asset, spender: fund, assets })
    const sentence = say('give', { amount: amountValue(assets, asset) })
    const gift = actionCall(sentence, { address: fund, abi, functionName: 'give', args: [assets] })
    const { calls, warnings } = await planReason(context.chain, reason)
    return { calls: [...approval, gift, ...calls], warnings }
  },
})

function plan(texts: FieldTexts, allowance = 0n) {
  const token = { balanceOf: 1_250_000n, allowance }
  const readContract = async ({ functionName }: { functionName: keyof typeof token }) => token[functionName]
  // The action reads nothing but the token.
  const chain = { manifest: {}, client: { readContract } } as unknown as ChainReader
  return planDeclared({ chain, account: DONOR }, give, { fund: FUND, assets: '1.25 USD', ...texts })
}

describe('a declared action on a network without pools', () => {
  it('approves the exact amount, and says what each call does', async () => {
    const { calls } = await plan({}, 1_249_999n)
    expect(calls.map(({ label, address, args }) => [label, address, args])).to.deep.equal([
      [`Allow ${FUND} to take 1.25 USD.`, asset.address, [FUND, 1_250_000n]],
      ['Give 1.25 USD.', FUND, [1_250_000n]],
    ])
  })

  it('needs no approval if enough is allowed', async () => {
    const { calls } = await plan({}, 1_250_000n)
    expect(calls.map(call => call.functionName)).to.deep.equal(['give'])
  })

  it('warns that its reason cannot be published', async () => {
    const { calls, warnings } = await plan({ reason: 'For the dyke' })
    expect(calls.map(call => call.functionName)).to.deep.equal(['approve', 'give'])
    expect(warnings.map(warning => warning.key)).to.deep.equal(['common.cannotPublish'])
  })

  for (const [what, texts, code] of [
    ['an empty field', { fund: ' ' }, 'usage'],
    ['the zero address', { fund: zeroAddress }, 'bad-address'],
    ['an amount of zero', { assets: '0 USD' }, 'bad-amount'],
    ['decimals without a token', { assets: '1.25' }, 'bad-amount'],
    ['another token', { assets: '1 EUR' }, 'wrong-unit'],
    ['a part of a base unit', { assets: '1.0000001 USD' }, 'too-many-decimals'],
    ['more than the balance', { assets: '1250001 base units' }, 'not-enough'],
    ['digits without a unit', { assets: '1' }, 'bad-amount'],
  ] as const)
    it(`refuses ${what}`, async () => {
      expect(await plan(texts).catch(error => error)).to.have.property('code', code)
    })
})
