import { expect } from 'chai'
import { attest, type World as EvidenceWorld, operatorsOf } from '../../evidence/world.ts'
import { longestWait } from './histories.ts'
import { withConditions } from './with-conditions.ts'
import {
  addressOf,
  amend,
  Choice,
  call,
  DAY,
  ethers,
  execute,
  HOUR,
  hash,
  networkHelpers,
  open,
  State,
  vote,
  yes,
} from './world.ts'

const { time } = networkHelpers
const UNIT = 10n ** 6n
const ONE = 10n ** 18n
const COVER = 900n * UNIT
const PREMIUM = 50n * UNIT

const quoteTypes = {
  Quote: [
    { name: 'termsHash', type: 'bytes32' },
    { name: 'holder', type: 'address' },
    { name: 'premium', type: 'uint256' },
    { name: 'pool', type: 'address' },
    { name: 'nonce', type: 'uint96' },
    { name: 'expiry', type: 'uint40' },
  ],
}

/** A household with a cover that a reading of 7.00 makes due in full, seven operators, and the NVM over all of it. */
async function insured() {
  const { world, token, book, pool } = await withConditions()
  const [, , , household, underwriter] = await ethers.getSigners()
  if (!household || !underwriter) throw new Error('too few accounts')
  // a pool has two functions of this name
  const underwriting = new ethers.Interface(['function setUnderwriter(address account, bool enabled)'])
  const operators = operatorsOf(7)
  const keys = operators.map(({ address }) => hash(`key of ${address}`))
  const registry = await addressOf(world.registry)
  await amend(world, [
    call(
      registry,
      world.registry.interface.encodeFunctionData('announceConfiguration', [
        operators.map(({ address }) => address),
        keys,
        5,
        0,
      ]),
    ),
    call(await addressOf(book), book.interface.encodeFunctionData('listPool', [await addressOf(pool)])),
    call(await addressOf(pool), underwriting.encodeFunctionData('setUnderwriter', [underwriter.address, true])),
  ])
  const store = await ethers.getContractAt('TermsStore', await book.termsStore())
  const specification = ethers.toUtf8Bytes('rain')
  const feedId = ethers.keccak256(specification)
  await store.publishFeed(specification)
  const head = (1n << 248n) | (2n << 232n)
  const steps = [(640n << 192n) | (ONE << 64n) | ONE]
  await store.publishFormula(head, steps)
  const from = (await time.latest()) + HOUR
  const terms = {
    ...{ version: 1, feedId, asset: await addressOf(token), coverAssets: COVER, from, to: from + DAY },
    formulaId: ethers.keccak256(ethers.concat([head, ...steps].map(word => ethers.toBeHex(word, 32)))),
    ...{ minEql: 3, evidence: 0, readings: 0, waitingSeconds: 0, reportingDeadline: from + 181 * DAY },
  }
  await store.publishTerms(terms)
  const quote = {
    ...{ termsHash: await store.hashTerms(terms), holder: household.address, premium: PREMIUM },
    ...{ pool: await addressOf(pool), nonce: 1n, expiry: from },
  }
  const domain = {
    name: 'Nexus Policy',
    version: '1',
    chainId: world.chainId,
    verifyingContract: await addressOf(book),
  }
  const signature = await underwriter.signTypedData(domain, quoteTypes, quote)
  await token.mint(household, PREMIUM)
  await token.connect(household).approve(pool, PREMIUM)
  await token.connect(household).approve(book, PREMIUM)
  await book.connect(household).bind(quote, underwriter, signature)
  await time.increaseTo(terms.to + 60)
  const evidence = {
    ...{ registry: world.registry, operators, quorum: 5 },
    domain: { name: 'Nexus Evidence', version: '1', chainId: world.chainId, verifyingContract: registry },
  } as unknown as EvidenceWorld // what signing needs of it
  return { world, token, book, household, terms, evidence, policyId: (BigInt(await addressOf(pool)) << 96n) | 1n }
}

describe('True evidence that four hostile seats void, on a network without hearings', () => {
  it('is signed again, and pays the household all that it is due', async () => {
    const { world, token, book, household, terms, evidence, policyId } = await insured()
    const { registry } = world
    const on = async (name: 'dispute' | 'voidDisputed' | 'rule', args: readonly unknown[]) =>
      call(
        await addressOf(registry),
        registry.interface.encodeFunctionData(name as 'dispute', args as [string, string]),
      )
    const report = async (sequence: number) => {
      const aepRoot = hash(`pack ${sequence}`)
      const signed = attest(evidence, {
        ...{ feedId: terms.feedId, aepRoot, value: 700n, from: terms.from, to: terms.to, sequence, eql: 3 },
        ...{ flags: sequence > 1 ? 2 : 0, receiptsRoot: hash('receipts'), configVersion: 1 },
      })
      await registry.anchor(signed.feedId, signed.aepId, signed.receiptsRoot, signed.header, signed.signatures)
      const dispute = await open(world, [await on('dispute', [aepRoot, hash('a lie')])])
      await yes(world, dispute.id, [0, 1, 2])
      await execute(world, dispute)
      return aepRoot
    }
    const decide = async (name: 'voidDisputed' | 'rule', args: readonly unknown[]) => {
      const decision = await open(world, [await on(name, args)])
      await yes(world, decision.id, [0, 1, 2, 3])
      await vote(world, decision.id, { 4: Choice.veto, 5: Choice.veto })
      return decision
    }
    const began = await time.latest()
    const first = await report(1)
    await execute(world, await decide('voidDisputed', [first, hash('a lie')]))
    expect(await registry.stateOf(first)).to.equal(5n)

    const second = await report(2)
    await expect(execute(world, await decide('voidDisputed', [second, hash('a lie')])))
      .to.be.revertedWithCustomError(world.module, 'Nvm_CallFailed')
      .withArgs(0, registry.interface.encodeErrorResult('Evidence_SignedAgain', [second]))
    const ruling = await decide('rule', [second, false, hash('a lie')])
    expect(await world.module.stateOf(ruling.id)).to.equal(State.killed)
    await time.increase(14 * DAY)
    await book.settle(policyId, second)
    expect(await token.balanceOf(household)).to.equal(COVER)
    expect((await time.latest()) - began).to.be.at.most(longestWait({ hostile: 4, away: 0, page: false }, 6) ?? 0)
  })
})
