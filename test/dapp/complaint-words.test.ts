import { findAward } from '@nexus/governance/grievance/ruling'
import { expect } from 'chai'
import { concat, keccak256, stringToHex } from 'viem'
import { compileMessage } from '../../dapp/messages.ts'
import { findWordsIn } from '../../dapp/src/complaint/kept-words.ts'
import { standing } from '../../dapp/src/complaint/standing.ts'
import { formatMessage } from '../../dapp/src/words/format-message.ts'
import { readMessages } from './support/messages.ts'

describe('the words that an arbiter was sent', () => {
  const words = { text: 'Nothing was paid.\n', salt: keccak256('0x01') }
  const hash = keccak256(concat([words.salt, keccak256(stringToHex(words.text))]))

  it('are found in the two files that a command wrote, in any order', () => {
    const files = [words.text, `${words.salt}\n`]
    expect([findWordsIn(files, hash), findWordsIn(files.toReversed(), hash)]).to.deep.equal([words, words])
  })

  it('are not found without their salt, or after a change', () => {
    expect([findWordsIn([words.text], hash), findWordsIn(['All was paid.\n', words.salt], hash)]).to.deep.equal([
      null,
      null,
    ])
  })
})

describe("the award that a complaint's page names", () => {
  const ruled = { event: 'PanelRuled', args: { ruling: 0b1000_100_1 } } // an apology, and all of the claim
  const closed = (ruling: number, paidAssets: bigint, dueAssets: bigint) => ({
    event: 'CaseClosed',
    args: { ruling, paidAssets, dueAssets },
  })

  it('is what the bond has paid, without other orders, if the appeal was not heard', () => {
    expect(findAward({ claimedAssets: 800n, timeline: [ruled, closed(0b011_1, 100n, 0n)] })).to.deep.equal({
      ruling: { upheld: true, quarters: 3, remedies: [] },
      awardedAssets: 100n,
    })
  })

  it('includes what the commons owes, and is the agreed sum after a settlement', () => {
    const upheld = [ruled, closed(ruled.args.ruling, 100n, 700n)]
    expect(findAward({ claimedAssets: 800n, timeline: upheld }).awardedAssets).to.equal(800n)
    const timeline = [{ event: 'CaseSettled', args: { assets: 250n } }, closed(0, 0n, 0n)]
    const settled = findAward({ claimedAssets: 800n, timeline })
    expect(settled).to.deep.equal({ ruling: null, awardedAssets: 250n })
  })
})

describe('the first lines of a closed complaint', () => {
  const USD = 10n ** 6n
  const texts = readMessages('complaint/words', 'en')
  const say = (key, values) => formatMessage('en', compileMessage(key, texts[key]), values)
  function readLead(outcome: string, money: object): string {
    const complaint = {
      view: { state: 'closed', outcome },
      asset: { symbol: 'nxUSD', decimals: 6 },
      awardedAssets: 0n,
      money: { sentAssets: 0n, readyAssets: 0n, lapsedAssets: 0n, transfers: [], ...money },
    }
    return standing({ say, locale: 'en' }, complaint).lead.replace(/\s/g, ' ')
  }

  it('tell what was sent of an award, and by whom, from what has lapsed', () => {
    const transfers = [
      { source: 'respondent', assets: 100n * USD },
      { source: 'deposit', assets: 10n * USD },
      { source: 'commons', assets: 250n * USD },
      { source: 'commons', assets: 150n * USD },
    ]
    expect(readLead('upheld', { sentAssets: 500n * USD, lapsedAssets: 100n * USD, transfers })).to.equal(
      'This is final. 500 nxUSD was sent to the person who complained. 100 nxUSD came from the other side. 400 nxUSD came from the shared fund. 100 nxUSD has lapsed, because nobody collected it in time.',
    )
  })

  it('name each deposit that is lost', () => {
    const [deposit, appeal] = [10n, 100n].map(whole => ({ assets: whole * USD, state: 'lost' }))
    expect(readLead('dismissed', { deposit, appeal })).to.equal(
      'This is final. The deposit of 10 nxUSD is lost. The appeal’s deposit of 100 nxUSD is lost.',
    )
  })
})
