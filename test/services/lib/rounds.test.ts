import { readFile, writeFile } from 'node:fs/promises'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { findDistribution } from '@nexus/cover/onchain/distribution/read'
import { claimLines, createList } from '@nexus/cover/terms/distribution/list'
import { formatUtcSeconds } from '@nexus/kit/time'
import {
  claimShare,
  contribute,
  estimateMatch,
  getDonor,
  getRound,
  getRounds,
  NexusError,
  prepareClaimShare,
  prepareContribute,
  registerDonor,
  sendPrepared,
} from '@nexus/lib/actions'
import { isRevert, openRound, prepareWriteAction } from '@nexus/lib/index'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { expect } from 'chai'
import { type Address, erc20Abi, zeroHash } from 'viem'
import { type RoundsWorld, startRounds, UNIT } from '../cli/rounds-world.ts'

const DAY = 86_400
const { governor, attester, reviewer, people, projects, pretenders } = accounts
const [ana, ben, cem] = people
const [stranger] = pretenders

describe('the SDK for funding rounds and distributions', () => {
  if (!ana || !ben || !cem || !stranger) throw new Error('too few accounts')
  let world: RoundsWorld
  let round: Address

  before(async () => {
    world = await startRounds()
    const { act, clock, file } = world
    const { gate } = (await act(governor, 'round', 'gate', '--attester', attester.address, '--threshold', '1')).json()
    const now = await clock.nowSeconds()
    const inDays = (days: number) => formatUtcSeconds(now + days * DAY)
    const terms = {
      version: 1,
      asset: 'nxUSD',
      variant: 'linear',
      metadataURI: 'data:,Wells',
      reviewer: reviewer.address,
      gate,
      applyUntil: inDays(1),
      contributeFrom: inDays(2),
      contributeUntil: inDays(3),
      reviewUntil: inDays(4),
      payoutUntil: inDays(90),
    }
    await writeFile(file('terms.json'), JSON.stringify(terms))
    round = (await act(governor, 'round', 'open', file('terms.json'))).json().effects.round
    await act(governor, 'round', 'fund', round, '1000 nxUSD')
    const at = { address: round, abi: quadraticRoundAbi } as const
    const dossier = `0x${'11'.repeat(32)}` as const
    for (const project of projects.slice(0, 2)) {
      await world.rpc.send(project, { ...at, functionName: 'applyAsProject', args: [dossier, 'data:,A well'] })
      await world.rpc.send(reviewer, { ...at, functionName: 'review', args: [project.address, dossier, true, dossier] })
    }
    await clock.moveTo(now + 2 * DAY)
    for (const person of [ana, ben]) await world.attest(person)
  })
  after(() => world?.stop())

  const as = (account: Account) => world.rpc.walletOf(account)
  const inRound = () => ({ manifest: world.manifest, round })
  const describeRound = () => getRound(world.rpc.client, inRound())
  const gift = (projectId: number, tokens: bigint) => ({ projectId, assets: tokens * UNIT })
  const codeOf = (action: Promise<unknown>) =>
    action.then(
      () => 'no error',
      error => (error instanceof NexusError ? error.code : Promise.reject(error)),
    )

  it('names the dates and their fields when it refuses the order or the length of a round', async () => {
    const terms = JSON.parse(await readFile(world.file('terms.json'), 'utf8'))
    const dates = { applyUntil: 1, contributeFrom: 2, contributeUntil: 3, reviewUntil: 4, payoutUntil: 5 }
    const now = await world.clock.nowSeconds()
    const inDays = (days: number) => formatUtcSeconds(now + days * DAY)
    async function refusalOf(changed: Partial<typeof dates>) {
      const times = Object.entries({ ...dates, ...changed }).map(([field, days]) => [field, inDays(days)])
      const opening = { manifest: world.manifest, terms: { ...terms, ...Object.fromEntries(times) } }
      const error = await openRound(as(governor), opening).catch((error: unknown) => error)
      return isRevert(error) ? error.message : expect.fail(`${error}`)
    }
    expect(await refusalOf({ reviewUntil: 2 }))
      .to.include(`${inDays(3)} must be before ${inDays(2)}`)
      .and.include('contributeUntil, reviewUntil')
    expect(await refusalOf({ payoutUntil: 9_000 })).to.include(`payoutUntil is ${inDays(9_000)}`)
  })

  it('opens no round with a wrong gate or asset, and deploys no teller for an opening that must fail', async () => {
    const { manifest } = world
    const now = await world.clock.nowSeconds()
    const written = JSON.parse(await readFile(world.file('terms.json'), 'utf8'))
    const days = { applyUntil: 1, contributeFrom: 2, contributeUntil: 3, reviewUntil: 9, payoutUntil: 200 }
    const times = Object.fromEntries(Object.entries(days).map(([name, n]) => [name, formatUtcSeconds(now + n * DAY)]))
    const { gate } = written
    const args = { ...times, name: 'Wells', asset: world.asset, cap: 100, milestones: 1, reviewer: ana.address, gate }
    const byAction = (account: Account, changes: object) =>
      prepareWriteAction(as(account), { manifest, actionName: 'round.open', args: { ...args, ...changes } })
    expect((await byAction(governor, {})).calls).to.have.length(1)
    expect(await codeOf(byAction(governor, { asset: gate }))).to.equal('would-revert')
    const cocm = { ...written, ...times, variant: 'cocm', teller: ana.address, guard: ben.address }
    const countSent = () =>
      Promise.all([governor, ana].map(({ address }) => world.rpc.client.getTransactionCount({ address })))
    const before = await countSent()
    for (const [account, changes, code] of [
      [governor, { gate: world.asset }, 'bad-terms'],
      [governor, { contributeFrom: times['reviewUntil'] }, 'bad-terms'],
      [ana, {}, 'no-power'],
    ] as const) {
      const terms = { ...cocm, ...changes }
      await writeFile(world.file('wrong.json'), JSON.stringify(terms))
      const typed = ['round', 'open', world.file('wrong.json'), ...world.on, '--key-env', 'THE_KEY', '--yes', '--json']
      expect([
        await codeOf(byAction(account, changes)),
        await codeOf(openRound(as(account), { manifest, terms })),
        (await world.nexus(account, ...typed)).error().code,
      ]).to.deep.equal([code, code, code])
    }
    expect(await countSent()).to.deep.equal(before)
  })

  it('refuses an amount that can mean two sums, as the command does', async () => {
    const fund = (amount: string | bigint) =>
      prepareWriteAction(as(governor), { manifest: world.manifest, actionName: 'round.fund', args: { round, amount } })
    expect((await fund('5 base units')).calls).to.deep.equal((await fund(5n)).calls)
    expect((await fund('5 nxUSD')).calls).to.deep.equal((await fund(5_000_000n)).calls)
    for (const [amount, remedy] of [
      ['5', '"5 nxUSD" for whole tokens, or "5 base units"'],
      ['6.000 nxUSD', '"6000 nxUSD" or "6 nxUSD"'],
    ]) {
      const { code, message } = await fund(amount).catch(error => error)
      expect(message).to.include(remedy)
      const typed = ['round', 'fund', round, amount, ...world.on, '--key-env', 'THE_KEY', '--yes', '--json']
      expect((await world.nexus(governor, ...typed)).error()).to.include({ code, message })
    }
  })

  it('finds the attestation, and registers and donates in one transaction', async () => {
    const before = await world.balance(ana.address)
    const { transactions, permitCount } = await contribute(as(ana), {
      ...inRound(),
      donations: [gift(0, 9n), gift(1, 4n)],
    })
    expect([transactions.length, permitCount]).to.deep.equal([1, 1])
    expect(before - (await world.balance(ana.address))).to.equal(13n * UNIT)
    expect(await getDonor(world.rpc.client, { ...inRound(), account: ana.address })).to.deep.include({
      isRegistered: true,
      donations: [
        { ...gift(0, 9n), token: 0 },
        { ...gift(1, 4n), token: 0 },
      ],
    })
  })

  it('estimates the match that the round then has, as the formula gives it', async () => {
    const donations = [gift(0, 16n), gift(1, 16n)]
    const { projects: estimate } = estimateMatch({ round: await describeRound(), donations })
    // (3 + 4)² − 25 = 24 and (2 + 4)² − 20 = 16 share 1000.
    expect(estimate.map(one => one.matchedAssets)).to.deep.equal([600n * UNIT, 400n * UNIT])
    await registerDonor(as(ben), inRound())
    await contribute(as(ben), { ...inRound(), donations })
    const after = await describeRound()
    expect(after.projects.map(one => one.matchedAssets)).to.deep.equal([600n * UNIT, 400n * UNIT])

    // Ana's 4 become 9, in either mode: both projects then weigh 24.
    for (const [mode, tokens] of [
      ['add', 5n],
      ['set', 9n],
    ] as const) {
      const changed = estimateMatch({ round: after, donations: [gift(1, tokens)], mode, account: ana.address })
      expect(
        changed.projects.map(one => one.changeAssets),
        mode,
      ).to.deep.equal([-100n * UNIT, 100n * UNIT])
    }
  })

  it('describes a round as the commands do', async () => {
    const described = await describeRound()
    const shown = (await world.nexus(ana, 'round', 'show', round, ...world.on, '--json')).json()
    expect(described).to.deep.include({ phase: 'contribution', isMatchFinal: false, differences: [] })
    expect(formatUtcSeconds(described.phaseEndsAt ?? 0)).to.equal(shown.terms.contributeUntil)
    expect(shown.projects.map((one: { matchedAssets: string }) => BigInt(one.matchedAssets))).to.deep.equal(
      described.projects.map(one => one.matchedAssets),
    )
    expect(described.projects[0]).to.deep.include({
      donorCount: 2,
      donatedAssets: 25n * UNIT,
      untrusted: { uri: 'data:,A well', name: null, description: null }, // the reviewed hash is that of another text
    })
    const [listed, ...others] = (await getRounds(world.rpc.client, inRound())).rounds
    expect(others).to.deep.equal([])
    expect(listed).to.deep.include({
      address: round,
      poolAssets: 1000n * UNIT,
      untrusted: { metadataURI: 'data:,Wells', name: 'Wells', description: null },
    })
  })

  it('adds to a donation, or sets it and pays back the difference', async () => {
    const before = await world.balance(ana.address)
    const added = await contribute(as(ana), { ...inRound(), donations: [gift(1, 5n)], mode: 'add' })
    expect(added.donations).to.deep.equal([{ ...gift(1, 9n), token: 0 }])
    const { changes } = await contribute(as(ana), { ...inRound(), donations: [gift(1, 0n)] })
    expect(changes).to.deep.equal([{ token: 0, due: 0n, back: 9n * UNIT }])
    expect((await world.balance(ana.address)) - before).to.equal(4n * UNIT)
  })

  it('checks a prepared donation again before it sends anything', async () => {
    const balance = await world.balance(ana.address)
    const { calls } = await prepareContribute(as(ana), { ...inRound(), donations: [{ projectId: 1, assets: balance }] })
    await contribute(as(ana), { ...inRound(), donations: [gift(0, 10n)] })
    expect(await codeOf(sendPrepared(as(ana), { manifest: world.manifest, calls }))).to.equal('too-little')
    await contribute(as(ana), { ...inRound(), donations: [gift(0, 9n)] })
  })

  it('prepares an approval for a wallet that has no local key', async () => {
    const { calls } = await prepareContribute(world.rpc.client, {
      ...inRound(),
      account: ben.address,
      donations: [gift(0, 20n)],
    })
    expect(calls.map(call => call.functionName)).to.deep.equal(['approve', 'contribute'])
    expect(calls[0]?.args).to.deep.equal([round, 4n * UNIT])
  })

  it('refuses what cannot be donated, with a code for each reason', async () => {
    const refusal = (account: Account, ...donations: { projectId: number; assets: bigint; token?: number }[]) =>
      codeOf(contribute(as(account), { ...inRound(), donations }))
    expect(await refusal(cem, gift(0, 1n))).to.equal('no-attestation')
    expect(await refusal(ana)).to.equal('bad-gift')
    expect(await refusal(ana, gift(0, 1n), gift(0, 2n))).to.equal('bad-gift')
    expect(await refusal(ana, gift(0, -1n))).to.equal('bad-gift')
    expect(await refusal(ana, { projectId: 0, assets: 2n ** 112n })).to.equal('bad-gift')
    expect(await refusal(ana, { ...gift(0, 1n), token: 1 })).to.equal('no-such-token')
    expect(await refusal(ana, gift(0, 1_000_000n))).to.equal('too-little')
    const typed = ['round', 'give', round, '0=1000000 nxUSD', ...world.on, '--key-env', 'THE_KEY', '--yes', '--json']
    expect((await world.nexus(ana, ...typed)).error().code).to.equal('too-little')
    expect(await refusal(ana, gift(7, 1n))).to.equal('would-revert')
    expect(await codeOf(getRound(world.rpc.client, { ...inRound(), round: ana.address }))).to.equal('no-such-round')
  })

  it('pays a household its share once, whoever sends the claim', async () => {
    const { manifest, asset, rpc } = world
    const households = [1n, 3n].map(weight => ({
      account: `0x${`${weight}`.repeat(40)}` as const,
      weight,
      salt: zeroHash,
    }))
    const list = createList(asset, (await world.clock.nowSeconds()) + 30 * DAY, households)
    const [first, second] = [...claimLines(list)].map(line => ({ manifest, claim: JSON.parse(line) }))
    if (!first || !second) throw new Error('a claim is missing')
    expect(await codeOf(claimShare(as(stranger), first))).to.equal('nothing-paid')

    const { holder } = await findDistribution({ client: rpc.client, manifest }, list.terms)
    await rpc.send(governor, { address: asset, abi: erc20Abi, functionName: 'transfer', args: [holder, 100n * UNIT] })
    await claimShare(as(stranger), first)
    expect(await world.balance(`0x${'1'.repeat(40)}`)).to.equal(25n * UNIT)
    expect((await prepareClaimShare(as(stranger), second)).assets).to.equal(75n * UNIT)
    expect((await claimShare(as(stranger), first)).transactions).to.deep.equal([])
  })
})
