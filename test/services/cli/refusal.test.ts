import { abis } from '@nexus/chain/abis'
import { asVerdict } from '@nexus/cli/shared/refusal'
import { commandText } from '@nexus/cli/shared/remedies'
import { eventsAndErrorsAbi } from '@nexus/governance/contracts'
import { inputError, NexusError } from '@nexus/kit/errors'
import { sdkText } from '@nexus/lib/remedies'
import { refusalWords } from '@nexus/lib/revert-messages'
import { explainRevert } from '@nexus/lib/reverts/describe'
import { raceErrors } from '@nexus/lib/reverts/races'
import { expect } from 'chai'
import { type Abi, encodeErrorResult } from 'viem'

const SOON = '1526562236'
const WHO = '0x70997970C51812dc3A010C7d01b50e0d17dc79C8'
const ID = `0x${'5d'.repeat(32)}`

const refusalText = (name: string, args: string[]) => commandText(explainRevert(name, args))
const forSdk = (name: string, args: string[]) => sdkText(explainRevert(name, args, { isIntroduced: true }))

/** The report of a command when a contract reverts with this error. */
async function told(reason: string | null, args: string[], message = ''): Promise<NexusError> {
  try {
    await asVerdict(() => Promise.reject(inputError('would-revert', message, { reason, args })))
  } catch (error) {
    if (error instanceof NexusError) return error
  }
  throw new Error('it was not refused')
}

describe('what a contract refuses', () => {
  it('is told in words, with the time as a date and the name of the error in brackets', async () => {
    const error = await told('Registry_AnswerPending', [ID, SOON])
    expect(error).to.include({ code: 'refused', exitCode: 3 })
    expect(error.message).to.equal(
      'The publisher can answer the case until 2018-05-17T13:03:56Z. Try again after the answer or that date. (Registry_AnswerPending)',
    )
    expect(error.details).to.deep.equal({ reason: 'Registry_AnswerPending', args: [ID, SOON] })
  })

  it('tells a repeated proposal from a step that comes too early', async () => {
    const allowing = (states: string) =>
      told('GovernorUnexpectedProposalState', ['1', '0', `0x${states.padStart(64, '0')}`])
    expect((await allowing('0')).message).to.include('already proposed, and the proposal is pending')
    expect((await allowing('2')).message).to.include('not possible while the proposal is pending')
  })

  it('may pass: then the exit status says to try again', async () => {
    const passed = await told('Nvm_NotReady', [ID, '2', SOON])
    expect(passed.exitCode).to.equal(75)
    expect(passed.message).to.include('ends on 2018-05-17T13:03:56Z')
    const executed = await told('Nvm_NotReady', [ID, '4', '0'])
    expect(executed.exitCode).to.equal(3)
    expect(executed.message).to.include('cannot be executed: it is executed')
  })

  it('names the error of the call inside a decision', async () => {
    const data = encodeErrorResult({ abi: eventsAndErrorsAbi, errorName: 'Pause_Paused', args: [BigInt(SOON)] })
    const error = await told('Nvm_CallFailed', ['1', data])
    expect(error.message).to.match(/^Call 1 of the decision failed\. .*2018-05-17T13:03:56Z.* \(Pause_Paused\)$/)
    expect(error.details).to.include({ because: `Pause_Paused(${SOON})` })
  })

  it('is said by its own name and arguments where nobody wrote words for it', () => {
    expect(refusalText('Rounds_NotOverCap', ['3', '100', '200'])).to.equal(
      'The contract rejected this call: not over cap (project id 3, matched assets 100, cap assets 200).',
    )
    expect(refusalText('Orders_Over', ['7', '1', SOON])).to.include('until 2018-05-17T13:03:56Z')
    expect(refusalText('Other_NotOpen', ['7'])).to.equal('The contract rejected this call: not open (7).')
  })

  it('stays as it is where the contract gave no error that is known', async () => {
    expect((await told(null, [], 'the contract refuses: 0x12345678')).message).to.equal(
      'the contract refuses: 0x12345678',
    )
  })

  it('has words for errors that exist, each argument in its place', () => {
    for (const [name, say] of Object.entries(refusalWords)) {
      const item = Object.values<Abi>(abis)
        .flat()
        .find(one => one.type === 'error' && one.name === name)
      if (item?.type !== 'error') throw new Error(`no contract has the error ${name}`)
      expect(say.length, name).to.be.at.most(item.inputs.length)
      const isTime = (label = '') => /(At|By|until|from|^to|earliest|latest|deadline|expiry|usableFrom)$/i.test(label)
      const hasOnlyTimes = ['Rounds_TimesOutOfOrder', 'Rounds_TooLong'].includes(name)
      const args = item.inputs.map(({ type, name: label }) =>
        type === 'address' ? WHO : type === 'bytes32' ? ID : hasOnlyTimes || isTime(label) ? SOON : '1',
      )
      for (const text of [refusalText(name, args), forSdk(name, args)]) {
        expect(text, name).to.match(/^[A-Z].{10,}\.$/s)
        expect(text, name).not.to.match(/undefined|unknown|1970|1526562236|[{}]/)
      }
      expect(forSdk(name, args), name).not.to.match(/nexus |--/)
    }
  })

  it('tells a program what was wrong, and what to do in the words of the SDK', () => {
    const expected: [string, string[], RegExp][] = [
      [
        'AccessManagedUnauthorized',
        [WHO],
        new RegExp(`^Account ${WHO} does not have the role.* Use an account.*\`prepare…\``),
      ],
      ['Fiat_BalanceTooSmall', [WHO, '5', '7'], /has 5 base units in the contract and needs 7\. Deposit more/],
      ['Rails_RecoveryOpen', [], /^This rail has an open recovery already\. Call `getRail` /],
      ['Rails_NoRecovery', [], /^This rail has no recovery in that state\. Call `getRail` /],
      ['Disputes_NotBrief', [ID], /cannot be made longer\. Call `getDisputes` to see until when/],
    ]
    for (const [name, args, text] of expected) expect(forSdk(name, args), name).to.match(text)
    expect(refusalText('Rails_NoRecovery', [])).to.include('Run `nexus rail show`')
  })

  it('states amounts in their token, if that is known', () => {
    const soldOut = (unit?: { symbol: string; decimals: number }) =>
      explainRevert('Pools_SoldOut', ['7', '1500000', '1000000'], { unit }).reason
    expect(soldOut()).to.include('insure 1500000 base units, and its limit is 1000000 base units.')
    expect(soldOut({ symbol: 'USD', decimals: 6 })).to.include('insure 1.5 USD, and its limit is 1 USD.')
  })

  it('says so if somebody else was first', () => {
    expect(refusalText('Arbiters_Joined', [WHO])).to.match(/joined \(.*\)\. Somebody has done this already/)
    for (const name of raceErrors.filter(one => !(one in refusalWords)))
      expect(forSdk(name, []), name).to.match(/^[A-Z].*\. [A-Z].*\.$/)
  })
})
