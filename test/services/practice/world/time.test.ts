import type { Duty } from '@nexus/actions/duty'
import { DAY } from '@nexus/kit/time'
import type { Agenda } from '@nexus/runtime/service/agenda'
import { expect } from 'chai'
import { describeAgenda, type JobStanding } from '../../../../services/evidence/src/observatory/agenda.ts'
import { type DisputePass, describeDisputeAgenda } from '../../../../services/evidence/src/relayer/agenda.ts'
import type { Lie } from '../../../../services/evidence/src/relayer/disputes/policy.ts'
import { say } from '../../../../services/governance/src/rail/messages.ts'
import { createTaskAgenda } from '../../../../services/payout/src/keeper/tasks/agenda.ts'
import { mustAct } from '../../../../services/practice/src/world/time/duties.ts'
import { passTime } from '../../../../services/practice/src/world/time/pass-time.ts'
import { createWaiter } from '../../../../services/practice/src/world/time/services.ts'

const IDLE: Agenda = { pending: [], deadlines: [] }

/** @returns the days on which the clock stops, on its way from day 0 */
async function listStops(lastDay: number, agendaAt: (now: number) => Agenda, duties?: Duty[]): Promise<number[]> {
  let now = 0
  const stops: number[] = []
  const deps = {
    nowSeconds: async () => now,
    async moveTo(seconds: number) {
      now = seconds
      stops.push(Math.floor(now / DAY))
    },
    awaitRest: async () => [agendaAt(now)],
    listDeadlines: () => [],
    readDuties: duties && (async () => duties),
    warn() {},
  }
  await passTime(deps, lastDay * DAY)
  return stops
}

describe("the practice world's calendar", () => {
  it('makes one stop for deadlines that are minutes apart', async () => {
    const deadlines = [5 * DAY + 600, 2 * DAY, 5 * DAY, 400 * DAY]
    expect(await listStops(365, () => ({ ...IDLE, deadlines }))).to.deep.equal([2, 5, 365])
  })

  const window = { from: 10 * DAY, to: 30 * DAY }
  function observe(now: number, kind: JobStanding['kind'], state: JobStanding['record']['state']): Agenda {
    const record = { state, waitingFor: ['HTTP 404'] }
    const jobs = [{ job: { name: 'flu', window }, kind, record, delaysSeconds: [6 * DAY], gapSeconds: 0 }]
    return describeAgenda({ now, jobs, skipped: [], sold: [{ ...window, interimSeconds: DAY }], isReplica: false })
  }

  it('looks weekly for an early payout, and daily for data that are late', async () => {
    const stops = await listStops(99, now => observe(now, now < 38 * DAY ? 'no-index' : 'anchored', 'no-index'))
    expect(stops).to.deep.equal([10, 17, 24, 31, 36, 37, 38, 99])
  })

  it('waits for a source that fails once its data are due, and never for a missing report', () => {
    expect(observe(35 * DAY, 'source-failed', 'waiting').pending).to.deep.equal([])
    expect(observe(36 * DAY, 'postponed', 'waiting').pending).to.deep.equal(['flu could not be measured: HTTP 404'])
    expect(observe(36 * DAY, 'no-index', 'no-index').pending).to.deep.equal([])
  })

  it('tells of evidence that its source contradicts', () => {
    const corrections = [{ message: 'dispute the evidence before it is final' }]
    const { notes } = describeAgenda({ now: 0, jobs: [], skipped: [], sold: [], corrections, isReplica: false })
    expect(notes).to.deep.equal(['dispute the evidence before it is final'])
  })

  it("waits for an honest operator's check of a lie and for its dispute, unless it cannot dispute", () => {
    const anchor = { aepId: '0x1', state: 'anchored', finalAt: 2 * DAY, wasTried: true } as const
    const lie = { ...anchor, feedId: '0x2', from: 0, to: 1, configVersion: 1, isBrief: false } as unknown as Lie
    const rules = { now: 0, challengeSeconds: 2 * DAY, hasHolds: true }
    function describeAt(startedAtMs: number, found: Partial<DisputePass['anchors'][0]>, more?: Partial<DisputePass>) {
      const anchors = [{ ...anchor, contradiction: undefined, ...found }]
      return describeDisputeAgenda({ anchors, lies: [], blocked: [], rules, startedAtMs, confirmMs: 5_000, ...more })
    }
    const suspected = { contradiction: { verdict: 'suspected', sinceMs: 0 } } as const
    const proved = { contradiction: { verdict: 'false', sinceMs: 0 } } as const
    expect(describeAt(0, { wasTried: false }).pending).to.deep.equal(['the evidence 0x1 is being checked'])
    expect(describeAt(0, {}).pending, 'its source fails').to.deep.equal([])
    expect(describeAt(4_999, suspected).pending).to.deep.equal(['the evidence 0x1 is being checked'])
    expect(describeAt(5_000, suspected)).to.deep.include({ pending: [], deadlines: [DAY] })
    expect(describeAt(0, suspected, { confirmMs: 900_000 })).to.deep.include({ pending: [], deadlines: [DAY] })
    expect(describeAt(5_000, proved, { lies: [lie] }).pending).to.deep.equal([
      'the evidence 0x1 looks false, and its dispute is not on chain',
    ])
    const disputed = { ...proved, state: 'disputed' } as const
    expect(describeAt(6_000, disputed, { lies: [{ ...lie, state: 'disputed' }] }).pending).to.deep.equal([])
    expect(describeAt(5_000, proved, { lies: [lie], blocked: [{ lie, obstacle: 'no bond.' }] })).to.deep.include({
      pending: [],
      notes: ['an operator cannot dispute the evidence 0x1: no bond.'],
    })
  })

  it('does not wait for signatures while the committee is closed, but for all other work', async () => {
    let nowMs = 0
    const sleep = async (ms: number) => {
      nowMs += ms
    }
    function restOn(day: number, other: string[] = []) {
      const agenda = observe(day * DAY, 'sealed', 'no-index')
      const services = [{ name: 'it', ask: async () => ({ ...agenda, pending: [...agenda.pending, ...other] }) }]
      const isStopped = (now: number) => now < 50 * DAY
      const deps = { services, clock: { nowMs: () => nowMs, sleep }, isStopped, mine: async () => {}, warn() {} }
      const awaitRest = createWaiter({ ...deps, follow: async () => false }, { timeoutMs: 9_000 })
      return awaitRest(day * DAY).then(() => 'rests', String)
    }
    expect(await restOn(49)).to.equal('rests')
    expect(await restOn(49, ['no gas']))
      .to.include('it: no gas')
      .and.not.include('sealed')
    expect(await restOn(50)).to.include('flu is sealed')
  })

  it("stops for a keeper's deadline, but not for each of its routine looks", async () => {
    const agenda = createTaskAgenda()
    const stops = await listStops(20, now => {
      const looks = [
        { task: 'hourly', at: now + 3_600 },
        { task: 'daily', at: now - (now % 3_600) + DAY },
        { task: 'vote', at: 10 * DAY },
      ]
      for (const { task, at } of looks) agenda.notePlan(task, now, at)
      return agenda.describe(looks, now)
    })
    expect(stops).to.deep.equal([0, 7, 10, 17, 20])
  })

  it('lets a week pass without a successor to a closed committee, and then says who must name one', () => {
    const task = say('silentFails')
    const rest = { id: '1', role: 'seat', task, ifSilent: task, page: '', action: { name: '', input: {} } } as const
    const mustName = (days: number) => mustAct({ ...rest, kind: 'staking.succeed', deadline: null }, 0, days * DAY)
    expect([8, 7, 1, 0].map(mustName)).to.deep.equal([true, false, false, true])
  })

  it('stops for a duty only if going on would lose something', async () => {
    function stopsFor(id: string, day: number | null, ifSilent = say('silentFails')) {
      const [kind = ''] = id.split(':')
      const rest = { id, role: 'member', task: ifSilent, page: '', action: { name: '', input: {} } } as const
      return listStops(20, () => IDLE, [{ ...rest, kind, deadline: day && day * DAY, ifSilent }])
    }
    expect(await stopsFor('rail.vote', 3)).to.deep.equal([])
    expect(await stopsFor('payments.order', null)).to.deep.equal([])
    expect(await stopsFor('staking.succeed:1', null)).to.deep.equal([])
    expect(await stopsFor('rail.payees:1:0x1:buy', 15)).to.deep.equal([])
    expect(await stopsFor('rail.payees:1:0x1:wait', 15)).to.deep.equal([15, 20])
    expect(await stopsFor('rail.vote', 21)).to.deep.equal([20])
    expect(await stopsFor('holder.collect', null)).to.deep.equal([20])
    expect(await stopsFor('rail.vote', 3, say('silentPasses'))).to.deep.equal([3, 20])
    expect(await stopsFor('nvm.pause:registry', 3)).to.deep.equal([3, 20])
    expect(await stopsFor('rail.guard', 3)).to.deep.equal([3, 20])
  })
})

describe('waiting for the services', () => {
  function open(answer: () => Agenda | undefined, { ignoresStuck = false, hasEvents = (): boolean => false } = {}) {
    let nowMs = 0
    const sleep = async (ms: number) => {
      nowMs += ms
    }
    const clock = { nowMs: () => nowMs, sleep }
    const services = [{ name: 'keeper', ask: () => sleep(100).then(answer) }]
    const deps = { services, clock, mine: async () => {}, follow: async () => hasEvents(), warn() {} }
    return { clock, awaitRest: createWaiter(deps, { timeoutMs: 60_000, ignoresStuck }) }
  }
  const stuck = () => ({ ...IDLE, pending: ['no gas'] })

  it('asks again after an event, which can bring new work', async () => {
    const answers = [IDLE, stuck(), IDLE, { ...IDLE, deadlines: [7] }]
    const { awaitRest } = open(() => answers.shift(), { hasEvents: () => answers.length === 3 })
    expect(await awaitRest(0)).to.deep.equal([{ ...IDLE, deadlines: [7] }])
  })

  it('ends, and says why, if a service is stuck, silent, behind or never done', async () => {
    const failureOf = (...args: Parameters<typeof open>) =>
      open(...args)
        .awaitRest(9)
        .catch(String)
    expect(await failureOf(stuck)).to.include('keeper: no gas')
    expect(await failureOf(() => undefined)).to.include('keeper: it does not answer')
    expect(await failureOf(() => ({ ...IDLE, seenAt: 8 }))).to.include("has not seen this chain's time")
    expect(await failureOf(() => IDLE, { hasEvents: () => true })).to.include('keeps getting transactions')
  })

  it('waits only once for work that it may ignore', async () => {
    const { awaitRest, clock } = open(stuck, { ignoresStuck: true })
    for (const now of [1, 2, 3]) await awaitRest(now)
    expect(clock.nowMs()).to.be.within(60_000, 119_999)
  })
})
