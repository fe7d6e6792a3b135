import { refusalWords } from '@nexus/lib/revert-messages'
import { say } from '@nexus/lib/reverts/messages'
import { raceErrors } from '@nexus/lib/reverts/races'
import { expect } from 'chai'
import { type Abi, encodeErrorResult, type Hex, parseAbi, toHex } from 'viem'
import { listContractErrors } from '../../dapp/contract-errors.ts'
import { readMessages } from './support/messages.ts'

// By its URL, because the types of the pages need a browser's.
const { writeReason } = await import(new URL('../../dapp/src/wallet/refusals/reason.ts', import.meta.url).href)

const LANGUAGES = ['en', 'es', 'fr', 'sw', 'ar']
const readTexts = (language: string) => ({
  ...readMessages('wallet/refusals/words', language),
  ...(language !== 'en' && readMessages('actions/words/reverts', language)),
})
/** 15 June 2030, at noon in UTC. */
const NOON = 1_907_755_200n
const USD = { symbol: 'USD', decimals: 6 }

describe("the reason of a contract's refusal", () => {
  let errors: Abi
  before(async () => {
    errors = await listContractErrors()
  })

  async function reasonOf(refusal: object, language = 'en', findUnit = async (): Promise<unknown> => USD) {
    const deps = { errors, texts: readTexts(language), locale: `${language}-u-nu-latn`, findUnit }
    return `${await writeReason(deps, refusal)}`.replace(/[\u2068\u2069]/g, '').replaceAll('\u00a0', ' ')
  }
  const revert = (signature: string, ...args: unknown[]): { data: Hex } => ({
    data: encodeErrorResult({ abi: parseAbi([`error ${signature}`] as string[]) as Abi, args }),
  })

  it('has words in each language, with every value filled in, for errors that the contracts have', async () => {
    const names = Object.keys(say.texts).filter(key => /^[A-Z]\w+$/.test(key))
    expect(names).to.have.length.above(20)
    for (const name of names) {
      const items = errors.flatMap(item => (item.type === 'error' && item.name === name ? item : []))
      expect(items, name).not.to.deep.equal([])
      for (const { inputs } of items)
        for (const language of LANGUAGES) {
          const reason = await reasonOf({ name, args: inputs.map(() => `${NOON}`) }, language)
          expect(reason, `${name} in ${language}`).not.to.match(new RegExp(`[{}]|${name}|${NOON}`))
        }
    }
  })

  it('has words in each language for every error that two people who act at once can cause', async () => {
    const names = new Set(errors.flatMap(item => (item.type === 'error' ? item.name : [])))
    // A new error with such a name needs words too.
    const byName = [...names].filter(name =>
      /Already|Taken$|Used$|Nonce|_Nothing(?!Lost)|Wrong\w*Stat(e|us)$|_NotOpen$|_NotFree$|BudgetSpent/.test(name),
    )
    const others = [
      ...['Nvm_NotReady', 'Nvm_EmergencyTooSoon', 'Pause_NotLonger', 'Lost_OtherUnderway', 'Commons_OverLimit'],
      ...['Treasury_OverBudget', 'Rails_RecoveryOpen', 'TimelockUnexpectedOperationState', 'Citation_Disputed'],
      ...['Evidence_NotDisputed', 'Hearings_NotWaiting', 'Panels_Drawn', 'Orders_Issued', 'Registry_CaseOpen'],
      ...['Pools_SoldOut', 'Pools_Ended', 'Facilities_NoRoom', 'Rounds_Stale', 'Rounds_TooManyProjects'],
    ]
    expect(byName).to.have.length.above(60)
    expect(
      [...others, ...raceErrors].filter(name => !names.has(name)),
      'no contract has them',
    ).to.deep.equal([])
    const without: string[] = []
    for (const name of new Set([...byName, ...others, ...raceErrors])) {
      const item = errors.find(one => one.type === 'error' && one.name === name)
      const args = item?.type === 'error' ? item.inputs.map(() => `${NOON}`) : []
      for (const language of LANGUAGES) {
        const reason = await reasonOf({ name, args }, language)
        if (reason.length < 30 || reason.includes(name)) without.push(`${name} in ${language}`)
      }
    }
    expect(without).to.deep.equal([])
  })

  it('has a text for every error of the table, and names an error that has no translation', async () => {
    for (const [name, words] of Object.entries(refusalWords))
      for (const language of LANGUAGES) {
        const item = errors.find(one => one.type === 'error' && one.name === name)
        const args = item?.type === 'error' ? item.inputs.map(() => `${NOON}`) : Array(words.length).fill(`${NOON}`)
        expect(await reasonOf({ name, args }, language), `${name} in ${language}`)
          .to.match(/^[^{}]{30,}$/)
          .and.not.match(/nexus |--|undefined$/)
      }
    const tooLong = revert('Products_TooManyWindows(uint256, uint256)', 400n, 366n)
    expect(await reasonOf(tooLong)).to.match(/^This offer has 400 windows or more.* Products_TooManyWindows\./)
    expect(await reasonOf(tooLong, 'fr')).to.match(/^Le contrat .*Products_TooManyWindows/)
    expect(await reasonOf(revert('Arbiters_Joined(address)', `0x${'11'.repeat(20)}`), 'fr')).to.match(
      /Rechargez la page/,
    )
  })

  it('tells the second disputer of the first, and gives a decision the reason of its call', async () => {
    const disputed = { name: 'Evidence_AlreadyDisputed', args: ['0x01'] }
    expect(await reasonOf(disputed)).to.match(/^Somebody has already disputed this/)
    const { data } = revert('Pause_NotLonger(uint256)', NOON)
    expect(await reasonOf(revert('Nvm_CallFailed(uint256, bytes)', 0n, data))).to.match(/^This part is stopped already/)
  })

  it('gives its time and its amounts', async () => {
    const closed = revert('Pools_NoDeposits(uint256, uint256)', 7n, NOON)
    expect(await reasonOf(closed)).to.match(/^This pool took deposits until Jun 1[56], 2030, .* Choose a pool/)
    expect(await reasonOf(closed, 'fr')).to.match(/^Ce fonds acceptait les dépôts jusqu’au 1[56] juin 2030/)
    const soldOut = revert('Pools_SoldOut(uint256, uint256, uint256)', 7n, 1_500_500_000n, 1_000_000_000n)
    expect(await reasonOf(soldOut)).to.contain('insure 1,500.50 USD, and its limit is 1,000 USD.')
  })

  it('says that voting has ended only to a vote that comes too late', async () => {
    const [pending, active, defeated, succeeded] = [0, 1, 3, 4]
    const reasonIn = (state: number, expected: number) =>
      reasonOf(
        revert(
          'GovernorUnexpectedProposalState(uint256, uint8, bytes32)',
          7n,
          state,
          toHex(1 << expected, { size: 32 }),
        ),
      )
    expect(await reasonIn(defeated, active)).to.match(/^Voting on this proposal has ended/)
    expect(await reasonIn(pending, active)).to.match(/^The proposal’s present state/)
    expect(await reasonIn(defeated, succeeded)).to.match(/^The proposal’s present state/)
  })

  it('leaves amounts out if their token is unknown, or cannot be read', async () => {
    const soldOut = revert('Pools_SoldOut(uint256, uint256, uint256)', 7n, 2n, 1n)
    for (const findUnit of [async () => null, () => Promise.reject(new Error('no answer'))])
      expect(await reasonOf(soldOut, 'en', findUnit)).to.match(/^The pool cannot insure this much\D+$/)
  })

  it('names any other error, and says so if there is none', async () => {
    expect(await reasonOf(revert('Rails_NoQuorum()'))).to.contain('the error Rails_NoQuorum.')
    expect(await reasonOf(revert('Panic(uint256)', 17n))).to.contain('the error Panic.')
    expect(await reasonOf(revert('Pause_Paused(uint256)', 2n ** 200n))).to.contain('the error Pause_Paused.')
    expect(await reasonOf({ data: '0xdeadbeef00' })).to.contain('the error 0xdeadbeef.')
    expect(await reasonOf({ data: '0x' })).to.contain('gave no reason')
  })

  it("quotes a token's own text, short and without control characters", async () => {
    const reason = await reasonOf(revert('Error(string)', `blocked\u202e{name}\n${'x'.repeat(5_000)}`))
    expect(reason).to.match(/^The contract refused it with its own words: “blocked \{name\} x{105}”\.$/)
  })
})
