import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { cp, readFile, rm, writeFile } from 'node:fs/promises'
import { createInterface } from 'node:readline'
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { accounts } from '@nexus/practice/local/accounts'
import { expect } from 'chai'
import { type Address, getAddress } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { DAY, HOUR, UNIT } from '../cli/rail-world.ts'
import { type RecordsWorld, startRecords } from '../cli/records.ts'
import { ana, ben, cleo, createClerk, history, townFile } from './rail-clerk.ts'

const { governor: admin } = accounts
const flood = { season: '07-01..07-31', pays: '4 m: 0 %, 5 m: 100 %', limit: '1000 USD', subsidyPercent: 40 }
const money = { capital: '6000 nxUSD', subsidy: '700 nxUSD', seller: cleo.address, complaintBond: '0' }
const town = {
  ...townFile,
  version: 3,
  year: 2018,
  packs: ['flood'],
  signals: { river: { history: 'river.csv' } },
  playbooks: { flood },
  pools: { flood: money },
  round: {
    register: { council: ben.address },
    match: '300 nxUSD',
    credits: { each: 5, worth: '2 nxUSD' },
    applyUntil: '11-20',
    contributeFrom: '12-20',
    contributeUntil: '01-10',
    reviewUntil: '01-20',
    payoutUntil: '06-30',
  },
}

describe("a rail's file, applied (long)", () => {
  let world: RecordsWorld
  let clerk: ReturnType<typeof createClerk>
  let treasury: Address
  let register: string
  let poolId: string
  const save = (name: string, text: string) => writeFile(world.file(name), text)
  const write = (changes: object = {}) => save('rail.json', JSON.stringify({ ...town, ...changes }))
  const token = () => ({ address: getAddress(`${world.manifest.assets['nxUSD']}`), abi: testStablecoinAbi }) as const
  const pools = () =>
    ({ address: getAddress(`${world.manifest.contracts?.['CoverPools']}`), abi: coverPoolsAbi }) as const
  const balance = (account: string) =>
    world.rpc.client.readContract({ ...token(), functionName: 'balanceOf', args: [getAddress(account)] })
  const held = (id: bigint) =>
    world.rpc.client.readContract({ ...pools(), functionName: 'balanceOf', args: [treasury, id] })
  const lose = (...names: string[]) => Promise.all(names.map(name => rm(world.file(name), { recursive: true })))

  before(async () => {
    world = await startRecords({ start: '2018-01-01T00:00:00Z' })
    clerk = createClerk(world)
    await save('charter.md', 'Each ward has one vote.')
    await save('river.csv', history('level (m)', 2, [3, 4.5, 3.2, 3.1, 3.6, 2.9, 4.2, 3.3, 3, 3.8, 3.4, 3.1, 3.5]))
  })
  after(() => world?.stop())

  it('names what is wrong in the file, and sends nothing', async () => {
    const before = await clerk.sent(ana)
    const phases = ['07-01..07-15', '07-16..07-31'].map(season => ({
      name: season,
      season,
      pays: flood.pays,
      limit: '500 USD',
    }))
    const inPhases = { limit: flood.limit, subsidyPercent: 40, phases, combine: 'sum' }
    const cede = { above: '1 nxUSD', to: 'rail 2' }
    const dyke = {
      applicant: ben.address,
      engineer: cleo.address,
      signal: 'river',
      holds: '4.4 m',
      protects: ['Quay'],
      from: 2018,
    }
    const mistakes: [object, string][] = [
      [{ year: undefined }, 'year is missing'],
      [{ name: 'River\tTown' }, 'control character'],
      [{ version: 2 }, 'write "version": 5'],
      [{ leastLevel: 4 }, 'has no certificate of CL4'],
      [{ pools: { flod: money } }, 'pools.flod names no cover'],
      [{ pools: {} }, 'pools.flood.subsidy is missing'],
      [{ pools: { flood: { ...money, capital: '6,000 nxUSD' } } }, 'pools.flood.capital'],
      [{ pools: { flood: { ...money, capital: '6000 EUR' } } }, 'pools.flood.capital'],
      [{ pools: { flood: { ...money, salesFrom: '06-20' } } }, 'pools.flood.salesFrom'],
      [
        { playbooks: { flood: inPhases }, pools: { flood: { ...money, cede } } },
        'a layer needs a cover with one phase',
      ],
      [{ playbooks: { flood: inPhases }, projects: { dyke } }, 'only a cover with one phase'],
      [{ round: { ...town.round, contributeFrom: '11-19' } }, 'round.contributeFrom'],
      [{ metadataURI: 'https://clerk:word@river.example/' }, 'seems to contain a key'],
      [{ reason: 'Ask Ann, +254 712 345 678' }, 'reason has "+254 712 345 678"'],
    ]
    for (const [changes, message] of mistakes) {
      await write(changes)
      expect((await clerk.tryApply()).error().message).to.include(message)
    }
    expect(await clerk.sent(ana)).to.equal(before)
  })

  it('publishes a contact that the file calls public, and not that mark', async () => {
    const hashWith = async (marks: string[]) => {
      await write({ reason: 'Our hotline is 0800 720 600', public: marks })
      return (await clerk.plan()).fileHash
    }
    expect(await hashWith(['0800 720 600'])).to.equal(await hashWith(['0800 720 600', 'ann@town.example']))
  })

  it('doubts a price while the file can still change it, and misses a layer', async () => {
    const cede = { above: '1000 nxUSD', to: 'rail 2' }
    await write({
      playbooks: { flood: { ...flood, pays: '1 m: 0 %, 2 m: 100 %' } },
      pools: { flood: { ...money, cede } },
    })
    const warnings = (await clerk.plan()).warnings.join()
    expect(warnings).to.include('paid in 13 of 13 years').and.include('a buyer can never gain')
    expect(warnings).to.include('rail 2 offers no layer for flood 2018')
  })

  it('holds the round of a late season in the next year', async () => {
    const days = { applyUntil: '01-01', contributeFrom: '02-01', contributeUntil: '02-10', reviewUntil: '02-20' }
    await write({ round: { ...town.round, ...days } })
    expect((await clerk.plan()).warnings.join()).to.include('set round.isInNextYear if they are of 2019')
    await write({ round: { ...town.round, ...days, isInNextYear: true } })
    expect((await clerk.plan()).votes.at(-1)?.deadline).to.equal('2019-02-01T00:00:00Z')
  })

  it('dates its votes before the rail is open, and leaves the opening to who has the power', async () => {
    await write()
    const { left } = await clerk.apply()
    expect(left.rail).to.equal(null)
    // Sales end 14 days before July, and begin 30 days before that.
    expect(left.votes.map(({ motions, deadline }) => [motions.length, deadline])).to.deep.equal([
      [5, '2018-05-18T00:00:00Z'],
      [1, '2018-12-20T00:00:00Z'],
    ])
    expect(JSON.parse(await readFile(world.file('rail.json'), 'utf8')).packs[0].hash).to.match(/^0x\w{64}$/)
    expect(left.waits.join()).to.match(/certify \S+ at CL1/)
    const opened = await clerk.apply(admin)
    expect(opened.left.rail).to.equal(1)
    expect(existsSync(world.file('residents.secret'))).to.equal(false)
    treasury = getAddress(`${opened.left.treasury}`)
  })

  it('neither opens nor proposes a pool that can never pay', async () => {
    await write({ playbooks: { flood: { ...flood, variables: { level: { max: '6' } }, pays: 'from 7 m: 100 %' } } })
    const { warnings, changes, votes } = await clerk.plan()
    expect(warnings.join()).to.include('flood: the cover can never pay: its index is always 6 or less')
    expect([changes, votes.map(({ motions }) => motions)].join()).not.to.include('the pool')
    await write()
  })

  it('asks for pool, capital, subsidy and round in one vote, which a second clerk without the folder does not repeat', async () => {
    const { left } = await clerk.apply()
    ;[poolId, register] = [`${left.pools['flood']}`, `${left.register}`]
    expect(left.waits.join('\n')).to.include('--amount "7000 nxUSD"')
    const { description } = JSON.parse(await readFile(world.file('proposals/1.json'), 'utf8'))
    expect(description).to.include(left.fileHash)
    await lose('rail.lock.json', 'pools', 'proposals')
    await write({ name: town.name.replace(' ', '\u00a0') })
    expect((await clerk.plan()).rail).to.equal(1)
    await write()
    const before = await clerk.sent(ben)
    expect((await clerk.apply(ben)).left.pools).to.deep.equal({ flood: poolId })
    expect(await clerk.sent(ben)).to.equal(before)
  })

  it('finishes after the vote, and pays each amount once', async () => {
    await world.rpc.send(ana, { ...token(), functionName: 'mint', args: [treasury, 30_000n * UNIT] })
    await clerk.vote(1, 'for')
    expect((await clerk.apply()).done).to.deep.equal(['queue proposal 1'])
    await world.clock.moveBy(DAY + 1)
    await save('residents.csv', 'person,name,address\n1001,A,x\n1007,B,y\n1013,C,z\n')
    await world.act(
      ana,
      'residents',
      'load',
      register,
      world.file('residents.csv'),
      '--secret',
      world.file('residents.secret'),
    )
    const { left } = await clerk.apply()
    await clerk.pass(2)
    expect((await clerk.apply()).done).to.deep.equal([])

    const id = BigInt(poolId)
    const { subsidy } = await world.rpc.client.readContract({
      ...pools(),
      functionName: 'coverLedgerOf',
      args: [id + 2n],
    })
    expect(subsidy).to.include({ sponsor: treasury, bps: 4_000, seller: cleo.address, budgetAssets: 700n * UNIT })
    expect([await held(id), await held(id + 0xffffn)]).to.deep.equal([6_000n * UNIT, 500n])
    const [credits] = (await world.look('residents', 'show', register)).json().credits
    expect([await balance(`${left.round}`), await balance(credits.address)]).to.deep.equal([300n * UNIT, 30n * UNIT])
    expect(await balance(treasury)).to.equal(22_970n * UNIT)
  })

  it('gives names to the rail and to what it has opened', async () => {
    const type = (line: string) => world.typeIn(world.file(''), ana, line)
    const applied = await type('rail apply --yes')
    const name = /names: ([a-z-]+), \1\/flood\/2018, \1\/residents, \1\/round\/2018$/m.exec(applied.stdout)?.[1]
    expect(name, applied.stdout + applied.stderr).to.equal(town.name.toLowerCase().replace(' ', '-'))
    const { round } = await clerk.plan()
    for (const [line, told] of Object.entries({
      [`pool show ${name}/flood`]: `is the pool ${poolId}`,
      'residents show residents': `is the register ${register}`,
      'round show round/2018': `is the round ${round}`,
      [`rail show ${name}`]: `is the rail 1, whose treasury is ${treasury}`,
    })) {
      const { status, stderr } = await type(line)
      expect([status, stderr.includes(told)], `${line}: ${stderr}`).to.deep.equal([0, true])
    }
    expect((await type('rail fund --rail hill-town --amount 1nxUSD --yes')).stderr).to.include(
      `these names: ${name} (1)`,
    )
    await write({ year: 2019 })
    expect((await type('pool show flood')).stderr).to.include('rail.json has changed')
    expect((await type('pool show flood/2018')).stdout).to.include(poolId)
    await write()
  })

  describe('later (deep)', () => {
    /** Kills an apply as soon as it tells of this transaction. */
    async function interruptAfter(label: string): Promise<void> {
      const args = ['rail', 'apply', world.file('rail.json'), ...world.on, '--key-env', 'THE_KEY', '--yes']
      const child = spawn(process.execPath, [...process.execArgv, 'services/cli/src/main.ts', ...args], {
        env: { ...process.env, THE_KEY: ana.privateKey },
        stdio: ['ignore', 'ignore', 'pipe'],
      })
      createInterface(child.stderr).on('line', line => line.startsWith(label) && child.kill('SIGKILL'))
      expect(await once(child, 'exit')).to.deep.equal([null, 'SIGKILL'])
    }

    /** Ben applies a copy of the folder, and Ana's proposal is mined while he signs his. */
    async function race(say: (line: string) => void) {
      const { applyRail } = await import('../../../deploy/rail/apply.ts')
      const { createRailDeps } = await import('../../../services/cli/src/rail/run-apply.ts')
      const { openNetwork } = await import('../../../services/cli/src/shared/network.ts')
      for (const name of ['rail.json', 'charter.md', 'river.csv']) await cp(world.file(name), world.file(`ben/${name}`))
      const fileName = world.file('ben/rail.json')
      const deps = createRailDeps(await openNetwork({ rpc: world.chain.url, manifest: world.manifestFile }), fileName)
      const { governor } = await clerk.show()
      const own = privateKeyToAccount(ben.privateKey)
      let first: Promise<unknown> | undefined
      const signTransaction: typeof own.signTransaction = async (transaction, options) => {
        if (transaction.to?.toLowerCase() === governor.toLowerCase()) first ??= clerk.apply()
        await first
        return own.signTransaction(transaction, options)
      }
      return applyRail(deps, { fileName, account: { ...own, signTransaction }, say, confirm: async () => true })
    }

    it('does not repeat a defeated proposal, also after another edit, and then adds only the difference', async () => {
      const more = (capital: string) => ({ pools: { flood: { ...money, capital } } })
      await write(more('8000 nxUSD'))
      await clerk.apply()
      await clerk.vote(3, 'against')
      const before = await clerk.sent(ana)
      await write({ ...more('8000 nxUSD'), reason: 'Another wording' })
      expect((await clerk.apply()).left.warnings.join()).to.include('proposal 3 is defeated')
      expect(await clerk.sent(ana)).to.equal(before)
      await write(more('6500 nxUSD'))
      await clerk.apply()
      await clerk.pass(4)
      expect(await held(BigInt(poolId))).to.equal(6_500n * UNIT)
    })

    it("keeps the year's pool and round when their terms are edited", async () => {
      await write({
        playbooks: { flood: { ...flood, pays: '4 m: 0 %, 6 m: 100 %' } },
        round: { ...town.round, applyUntil: '11-21' },
      })
      const plan = await clerk.plan()
      expect(plan.pools).to.deep.equal({ flood: poolId })
      expect(plan.warnings.filter(text => text.includes('Proposal 1 has other terms'))).to.have.length(2)
      expect(plan.votes.flatMap(({ motions }) => motions)).to.deep.equal([`adopt the file ${plan.fileHash}`])
    })

    it('ends the sales earlier with a waiting period', async () => {
      await write({ year: 2019, pools: { flood: { ...money, waitingDays: 61 } } })
      expect((await clerk.plan()).changes.join()).to.include('on sale from 2019-04-01T00:00:00Z to 2019-05-01')
    })

    it("refuses a point between thousands, and a later year's dyke below the trigger", async () => {
      await write({ pools: { flood: { ...money, capital: '6.000 nxUSD' } } })
      expect((await clerk.tryApply()).error().message).to.include('pools.flood.capital: the point')
      const people = { applicant: ben.address, engineer: cleo.address }
      await write({
        projects: { dyke: { ...people, signal: 'river', holds: '0.5 m', protects: ['Quay'], from: 2030 } },
      })
      expect((await clerk.tryApply()).error().message).to.include('not what it adds')
    })

    it("refuses an insurer's pool of another year, or on another signal", async () => {
      const next = { year: 2019, pools: { flood: { ...money, id: poolId } } }
      await write(next)
      expect((await clerk.tryApply()).error().message).to.include('is a pool of 2018')
      await save('lake.csv', await readFile(world.file('river.csv'), 'utf8'))
      await write({ ...next, signals: { river: { history: 'lake.csv' } } })
      expect((await clerk.tryApply()).error().code).to.equal('other-signal')
    })

    it('renews with a second pack in one vote, although it is killed, and lock file and secret are lost', async () => {
      await world.clock.moveBy(365 * DAY)
      await lose('residents.secret')
      await save('heat.csv', history('tmax (°C)', 30, [35, 39, 34, 36, 35, 40, 33, 36, 35, 34, 36, 35, 37]))
      await write({
        year: 2019,
        packs: ['flood', 'heat'],
        signals: { ...town.signals, temperature: { history: 'heat.csv' } },
        playbooks: {
          flood,
          heat: {
            settings: { atLeast: 38 },
            season: flood.season,
            pays: '0 days: 0 %, 5 days: 100 %',
            limit: '200 USD',
          },
        },
        pools: { flood: { ...money, fullPriceOffers: true }, heat: { capital: '900 nxUSD', complaintBond: '0' } },
      })
      await interruptAfter('open the pool')
      await lose('rail.lock.json')
      await interruptAfter('propose:')
      const { left } = await clerk.apply()
      await clerk.pass(5)
      expect(
        await world.rpc.client.getContractEvents({ ...pools(), eventName: 'PoolOpened', fromBlock: 0n }),
      ).to.have.length(3)
      expect(left.register).to.equal(register)
      expect(left.warnings.join()).to.include('residents.secret is not here')
      const deposits = await Promise.all(Object.values(left.pools).map(id => held(BigInt(`${id}`))))
      expect(deposits).to.deep.equal([6_000n * UNIT, 900n * UNIT])
      const { endorsements, rounds, proposals } = await clerk.show()
      expect([endorsements.length, rounds.length, proposals.length]).to.deep.equal([3, 2, 5])
    })

    it("waits for a plan's model, and then enables it and funds the plan in one vote", async () => {
      const forecast = { kind: 'gauge', title: 'Bridge', options: { value: 'level', unit: 'm', max: '30' } }
      const stages = [{ name: 'act', is: '>= 6', budget: '250 USD' }]
      const onlyPlan = {
        signals: { river: { history: 'river.csv', forecast } },
        playbooks: { early: { kind: 'plan', signal: 'river', season: flood.season, stages, payees: 'people.csv' } },
        pools: {},
        round: undefined,
      }
      await write({ ...onlyPlan, year: 2019 })
      const renamed = await clerk.plan()
      expect(renamed.warnings.join()).to.include('no playbook flood any more')
      expect(JSON.stringify([renamed.changes, renamed.votes])).not.to.include('pool early')
      await write({ ...onlyPlan, year: 2020 })
      const next = await clerk.plan()
      expect(JSON.stringify([next.changes, next.votes])).to.include('pool early')
      await clerk.apply()
      expect((await clerk.show()).proposals).to.have.length(5)
      await clerk.apply(admin)
      const { left } = await clerk.apply()
      await clerk.pass(6)
      expect(await held(BigInt(`${left.pools['early']}`))).to.equal(250n * UNIT)
    })

    async function raiseCapital(capital: string) {
      const file = JSON.parse(await readFile(world.file('rail.json'), 'utf8'))
      await save('rail.json', JSON.stringify({ ...file, pools: { early: { capital } } }))
    }

    it('cancels the later of two proposals that two clerks make at once', async () => {
      await raiseCapital('300 nxUSD')
      const { done, left } = await race(() => {})
      expect(done).to.include('cancel proposal 8, which repeats proposal 7')
      await clerk.pass(7)
      expect(await held(BigInt(`${left.pools['early']}`))).to.equal(300n * UNIT)
    })

    it('takes no vote for it, if its clerk is stopped before that', async () => {
      await raiseCapital('350 nxUSD')
      const stopped = race(line => line.startsWith('propose:') && expect.fail('stopped'))
      expect(await stopped.then(JSON.stringify, String)).to.include('stopped')
      expect((await clerk.apply()).left.warnings.join()).to.include('proposal 10 repeats proposal 9')
      await world.clock.moveBy(HOUR + 1)
      const vote = ['rail', 'vote', world.file('proposals/10.json'), 'for', ...world.on, '--key-env', 'THE_KEY']
      expect((await world.nexus(ana, ...vote, '--yes', '--json')).error().code).to.equal('repeated-proposal')
      await clerk.pass(9)
      const { pools: ids, votes, warnings } = await clerk.plan()
      expect([await held(BigInt(`${ids['early']}`)), votes]).to.deep.equal([350n * UNIT, []])
      expect(warnings.join()).not.to.include('proposal 10')
    })
  })
})
