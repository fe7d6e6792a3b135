import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import {
  attestedData,
  attestTogether,
  findAttestation,
  pickAttested,
  pseudonymOf,
  readGate,
  readValidAttestations,
  SECRET_MESSAGE,
} from '@nexus/funding/chain/gate'
import { giftWord } from '@nexus/funding/chain/gift'
import { readResidents } from '@nexus/funding/residents'
import { expect } from 'chai'
import { createPublicClient, custom, type Hex, numberToHex, stringToHex } from 'viem'
import type { Suite } from '../../../../dapp/src/chain/open.ts'
import { readRoundState, roundsOn } from '../../../../dapp/src/round/read.ts'
import { approvalCalls } from '../../../../dapp/src/wallet/approval.ts'
import { type Call, send, type Wallet } from '../../../../dapp/src/wallet/send.ts'
import { plainAmounts, plainRoot } from '../../../services/funding/reference.ts'
import {
  collectContributed,
  collectMatch,
  connection,
  deploy,
  matchesOf,
  networkHelpers,
  projectOf,
  started,
  tallyAll,
  UNIT,
} from './world.ts'

const RESIDENTS = 200
const PROJECTS = 6
const CAP_BPS = 3_000
const POOL = 10_000n * UNIT

/** Each gives to two projects, between 1 and 97 dollars and some cents. */
const giftsOf = (n: number) =>
  new Map([
    [n % PROJECTS, BigInt(((n * 37) % 97) + 1) * UNIT + BigInt(n * 10_000)],
    [(n * n + 1) % 3, BigInt(((n * 11) % 50) + 1) * UNIT],
  ])

describe('A city with a spreadsheet of 200 residents', () => {
  it('runs a round with the functions of the web page, and each project gets what an independent computation says', async () => {
    const r = await started(await deploy(), { capBps: CAP_BPS, others: [] }, POOL)
    const round = (await r.round.getAddress()) as Hex
    const wallet = { provider: connection.provider } as unknown as Wallet
    const client = createPublicClient({ transport: custom(connection.provider), cacheTime: 0 })
    // as far as the page of a round reads it
    const suite = {
      client,
      base: client,
      chain: { firstBlock: 0n },
      manifest: {
        chainId: 31_337,
        genesis: (await client.getBlock({ blockNumber: 0n })).hash,
        deployedAtBlock: 0,
        funding: { factory: await r.factory.getAddress() },
        assets: { USD: await r.usd.getAddress() },
      },
    } as unknown as Suite
    const act = async (from: Hex, calls: readonly Call[]) => {
      for (const call of calls) await send(wallet, from, call)
    }

    const accounts = Array.from({ length: RESIDENTS }, (_, n) => numberToHex(0xc17e_0000 + n, { size: 20 }))
    const rows = accounts.map((account, n) => `${account};${`${n + 1}`.padStart(5, '0')}`)
    const residents = readResidents(Buffer.from(`\uFEFFAccount;Person\r\n${rows.join('\r\n')}\r\n`))
    expect(residents).to.have.length(RESIDENTS)

    const attester = r.attester.address as Hex
    const gateAddress = (await r.gate.getAddress()) as Hex
    const gate = await readGate(suite, gateAddress)
    const signature = await wallet.provider.request({
      method: 'personal_sign',
      params: [stringToHex(SECRET_MESSAGE), attester],
    })
    const wanted = new Map(
      residents.map(({ account, person }) => [account, attestedData(pseudonymOf(signature, person), gate.threshold)]),
    )
    const missing = async () => {
      const known = pickAttested(await readValidAttestations(roundsOn(suite), gate), wanted)
      return [...wanted].filter(([one]) => !known.has(one)).map(([account, data]) => ({ account, data }))
    }
    const [first, ...later] = attestTogether(gate, await missing())
    if (first) await act(attester, [first as unknown as Call])
    expect(await missing(), 'after an interruption').to.have.length(RESIDENTS - 40)
    await act(attester, later as unknown as Call[])
    expect(await missing()).to.deep.equal([])

    const token = (await r.usd.getAddress()) as Hex
    const tallies = Array.from({ length: PROJECTS }, () => ({ sqrtSum: 0n, contributed: 0n }))
    for (const [n, account] of accounts.entries()) {
      const gifts = giftsOf(n)
      const sum = [...gifts.values()].reduce((all, one) => all + one)
      await networkHelpers.impersonateAccount(account)
      await networkHelpers.setBalance(account, 10n ** 18n)
      await r.usd.mint(account, sum)
      const person = await findAttestation(roundsOn(suite), gateAddress, account)
      const words = [...gifts].map(([projectId, assets]) => giftWord({ projectId, token: 0, assets }))
      await act(account, [
        ...(await approvalCalls(suite, account, { token, spender: round, assets: sum })),
        { address: round, abi: quadraticRoundAbi, functionName: 'contribute', args: [person?.attestation, words] },
      ])
      for (const [projectId, assets] of gifts) {
        const tally = tallies[projectId]
        if (!tally) throw new Error(`no project ${projectId}`)
        tally.sqrtSum += plainRoot(assets)
        tally.contributed += assets
      }
    }
    const expected = plainAmounts('linear', tallies, { budget: POOL, capBps: CAP_BPS }) ?? []
    expect(
      expected.filter(one => one === (POOL * BigInt(CAP_BPS)) / 10_000n),
      'at the cap',
    ).to.have.length(2)

    const before = await readRoundState(suite, round)
    expect([before.said.matched, before.differences]).to.deep.equal([expected, []])
    await tallyAll(r)
    const after = await readRoundState(suite, round)
    expect([after.round.phase, after.said.matched, after.differences]).to.deep.equal(['payout', expected, []])
    expect(await matchesOf(r)).to.deep.equal(expected)
    for (const [n, { contributed }] of tallies.entries()) {
      await collectContributed(r, n)
      await collectMatch(r, n)
      expect(await r.usd.balanceOf(projectOf(r, n))).to.equal(contributed + (expected[n] ?? 0n))
    }
    await r.round.refundPool(r.funder)
    expect(await r.usd.balanceOf(round)).to.equal(0n)
  })
})
