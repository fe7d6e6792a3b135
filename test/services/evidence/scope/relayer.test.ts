import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { readRelayerConfig } from '@nexus/evidence/relayer/config'
import { allow, disallow } from '@nexus/evidence/relayer/operator/allow'
import { openScope } from '@nexus/evidence/relayer/scope'
import { migrations, openState } from '@nexus/evidence/relayer/state'
import { scopeConfigSchema } from '@nexus/evidence/scope/config'
import { readStatement } from '@nexus/evidence/scope/statement'
import type { Hex } from '@nexus/kit/canonical'
import type { NexusError } from '@nexus/kit/errors'
import { feedIdOf } from '@nexus/kit/feed'
import { openStore } from '@nexus/runtime/database/sqlite'
import { chainSchema } from '@nexus/runtime/service/config'
import type { SoldWindow } from '@nexus/runtime/unpaid/cover'
import { expect } from 'chai'
import { toHex } from 'viem'
import { privateKeyToAddress } from 'viem/accounts'
import { manualClock } from '../../runtime/support.ts'
import {
  anyDayOfMarch,
  catalogue,
  cover,
  DAILY,
  DAY,
  days,
  plan,
  poolId,
  rain,
  sources,
  statedInMarch,
  TOKEN,
} from './fixture.ts'

const KEY: Hex = `0x${'11'.repeat(32)}`
const REGISTRY: Hex = `0x${'22'.repeat(20)}`
const operator = privateKeyToAddress(KEY).toLowerCase() as Hex
const chain = { chainId: 1, rpcUrls: ['http://127.0.0.1:1'] }

function relayer(settings: object, sold: readonly SoldWindow[] | Error) {
  const database = openStore(':memory:', migrations)
  const state = openState(database)
  const { clock, pass } = manualClock()
  const start = () =>
    openScope({
      config: {
        sources,
        chain: { ...chainSchema.parse(chain), registry: REGISTRY, fromBlock: 0, coverPools: REGISTRY, assets: [TOKEN] },
        scope: scopeConfigSchema.parse(settings),
      },
      catalogue,
      database,
      state,
      registry: { head: () => ({ timestamp: 0 }) as never, anchor: () => undefined },
      unpaid: { sold: async () => (sold instanceof Error ? Promise.reject(sold) : sold) },
      identity: { clock, operator, privateKey: KEY },
    })
  const scope = start()
  let packs = 0
  /** @returns `taken`, or the code of the refusal */
  async function offer(window: ReturnType<typeof days>, feed = rain): Promise<string> {
    const report = { ...window, aepRoot: toHex(++packs, { size: 32 }), value: 0n, sequence: packs, eql: 1, flags: 0 }
    try {
      await scope.admit(report, feed)
      state.addReceived(report, clock.nowMs())
      return 'taken'
    } catch (error) {
      return (error as NexusError).code ?? (error as Error).message
    }
  }
  return { scope, offer, pass, start }
}

const REFUSED = 'window-not-allowed'

describe('the windows that a relayer signs (INV-REL-17)', () => {
  it('are any, while no cover pays on any reading', async () => {
    expect(await relayer({}, [cover(1, days(1, 32))]).offer(days(4, 17))).to.equal('taken')
  })

  it('are only the listed ones inside a listed period, whoever asks or offers', async () => {
    const { offer } = relayer({ schedules: [DAILY], pools: [poolId(1)] }, [cover(1, days(4, 17)), anyDayOfMarch(2)])
    const { feedId, from, to } = days(4, 5)
    expect(await offer(days(4, 17))).to.equal(REFUSED)
    expect(await offer(days(1, 32))).to.equal(REFUSED)
    expect(await offer({ feedId, from: from + DAY / 2, to: to + DAY / 2 })).to.equal(REFUSED)
    expect(await offer(days(4, 5))).to.equal('taken')
    expect(await offer(days(20, 40))).to.equal('taken') // it ends after the cover, so it cannot pay it
  })

  it('follow the step of windows that overlap', async () => {
    const { offer } = relayer({ schedules: [{ ...DAILY, windowHours: 240, stepHours: 120 }] }, [])
    const answers = [days(1, 11), days(6, 16), days(7, 17)].map(window => offer(window))
    expect(await Promise.all(answers)).to.deep.equal(['taken', 'taken', REFUSED])
  })

  it('are none inside an unlisted cover, also if its holder sells itself the window later', async () => {
    const { offer } = relayer({}, [anyDayOfMarch(1), cover(2, days(4, 17))])
    expect([await offer(days(4, 5)), await offer(days(4, 17))]).to.deep.equal([REFUSED, REFUSED])
  })

  it('include that of a cover that was offered before a stranger sold any reading, or whose pool is listed', async () => {
    const sold = [cover(1, days(4, 17)), anyDayOfMarch(2), cover(3, days(5, 6))]
    expect(await relayer({}, sold).offer(days(4, 17))).to.equal('taken')
    expect(await relayer({}, sold).offer(days(5, 6))).to.equal(REFUSED)
    expect(await relayer({ pools: [poolId(3)] }, sold).offer(days(5, 6))).to.equal('taken')
  })

  it('are the UTC days of an early-action plan', async () => {
    const id = feedIdOf(plan)
    const { offer } = relayer({}, [cover(1, days(4, 6, id)), anyDayOfMarch(2, id)])
    expect([await offer(days(4, 5, id), plan), await offer(days(4, 6, id), plan)]).to.deep.equal(['taken', REFUSED])
  })

  it('are those that a product states, with no list, and no longer or shifted one', async () => {
    const { offer } = relayer({}, [statedInMarch(1, 10, 5)])
    const answers = [days(1, 11), days(6, 16), days(7, 17), days(4, 17), days(4, 5)].map(window => offer(window))
    expect(await Promise.all(answers)).to.deep.equal(['taken', 'taken', REFUSED, REFUSED, REFUSED])
  })

  it('include those of every other cover, since they cannot pay a product that states its own', async () => {
    const { offer } = relayer({}, [statedInMarch(1), cover(2, days(4, 17)), statedInMarch(3, 10)])
    const answers = [days(4, 5), days(4, 17), days(11, 21), days(4, 16)].map(window => offer(window))
    expect(await Promise.all(answers)).to.deep.equal(['taken', 'taken', 'taken', REFUSED])
  })

  it('leave out stated windows that would pay an older cover of the first version', async () => {
    expect(await relayer({}, [anyDayOfMarch(1), statedInMarch(2, 13)]).offer(days(1, 14))).to.equal(REFUSED)
  })

  it('are none while the sold covers cannot be read', async () => {
    expect(await relayer({}, new Error('no answer')).offer(days(4, 5))).to.equal('no answer')
  })
})

describe('the packs that strangers can make a relayer pay for (INV-REL-18)', () => {
  it('are limited in 24 hours, and listed work is neither counted nor held up', async () => {
    const { offer, pass } = relayer({ maxPacksPerDay: 2, pools: [poolId(1)] }, [cover(1, days(9, 10))])
    const answers: string[] = []
    for (const day of [9, 1, 2, 3, 9]) answers.push(await offer(days(day, day + 1)))
    expect(answers).to.deep.equal(['taken', 'taken', 'taken', 'over-budget', 'taken'])
    pass(DAY * 1_000 - 1)
    expect(await offer(days(3, 4))).to.equal('over-budget')
    pass(1)
    expect(await offer(days(3, 4))).to.equal('taken')
  })

  it('include windows inside a listed cover that it does not state', async () => {
    const { offer } = relayer({ maxPacksPerDay: 0, pools: [poolId(1)] }, [statedInMarch(1), cover(2, days(4, 17))])
    expect([await offer(days(4, 5)), await offer(days(4, 17))]).to.deep.equal(['taken', 'over-budget'])
  })

  it('do not include those of a listed cover that has closed since', async () => {
    const sold = [cover(1, days(9, 10))]
    const { offer } = relayer({ maxPacksPerDay: 1, pools: [poolId(1)] }, sold)
    await offer(days(9, 10))
    sold.pop()
    expect([await offer(days(1, 2)), await offer(days(2, 3))]).to.deep.equal(['taken', 'over-budget'])
  })

  it('leave out the datasets of the catalogue, if the operator says so', async () => {
    const seattle = { ...rain, source: { ...rain.source, dataset: 'vega-seattle-weather' } }
    const window = days(1, 2, feedIdOf(seattle))
    expect(await relayer({}, []).offer(window, seattle)).to.equal('taken')
    expect(await relayer({ catalogue: false }, []).offer(window, seattle)).to.equal('no-access')
  })
})

describe('the statement of an operator', () => {
  const expected = { chainId: 1, registry: REGISTRY }

  it('names hosts, and no path or key', async () => {
    const bytes = await relayer({}, []).scope.statement()
    const statement = await readStatement(bytes, expected)
    expect(statement?.operator).to.equal(operator)
    expect(statement?.scope.datasets).to.deep.include({ name: 'river', host: 'forecasts.example', licence: 'none' })
    expect(new TextDecoder().decode(bytes)).not.to.match(/secret|\/data/)
  })

  it('is worth nothing once changed, or on another network', async () => {
    const bytes = await relayer({}, []).scope.statement()
    const changed = new TextDecoder().decode(bytes).replace('"rain"', '"snow"')
    expect(await readStatement(new TextEncoder().encode(changed), expected)).to.equal(undefined)
    expect(await readStatement(bytes, { ...expected, chainId: 2 })).to.equal(undefined)
    expect(await readStatement(bytes.subarray(1), expected)).to.equal(undefined)
  })

  it('says whether an observatory has called in the last two hours', async () => {
    const { scope, pass } = relayer({}, [])
    const has = async () => (await readStatement(await scope.statement(), expected))?.hasObservatory
    expect(await has()).to.equal(false)
    scope.observatoryCalled()
    expect(await has()).to.equal(true)
    pass(3_600_000)
    scope.checkObservatory()
    pass(3_600_000)
    expect(await has()).to.equal(false)
    scope.observatoryCalled()
    expect(await has()).to.equal(true)
  })

  it('misses the observatory after two hours, for a caller that never checks it', async () => {
    const { scope, pass } = relayer({}, [])
    scope.observatoryCalled()
    pass(7_199_999)
    expect(await readStatement(await scope.statement(), expected)).to.include({ hasObservatory: true })
    pass(1)
    expect(await readStatement(await scope.statement(), expected)).to.include({ hasObservatory: false })
  })

  it('misses the observatory although the relayer restarts every half hour', async () => {
    const { scope, pass, start } = relayer({}, [])
    scope.observatoryCalled()
    for (const hasObservatory of [true, true, true, false]) {
      pass(1_800_000)
      const restarted = start()
      restarted.checkObservatory()
      expect(await readStatement(await restarted.statement(), expected)).to.include({ hasObservatory })
    }
  })

  it('does not take its own outages for the end of the observatory', async () => {
    const { scope, pass } = relayer({}, [])
    scope.checkObservatory()
    for (const days of [3, 2]) {
      scope.observatoryCalled()
      pass(days * 86_400_000)
      expect(await readStatement(await scope.statement(), expected)).to.include({ hasObservatory: true })
    }
  })
})

describe('allowing more', () => {
  let folder: string
  let file: string
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-allow-'))
    file = path.join(folder, 'relayer.json')
    const config = {
      operator: { keystoreFile: 'keystore.json', passphraseFile: 'passphrase', pqKeyFile: 'key.pem' },
      chain: { ...chain, registry: REGISTRY },
      listen: { port: 0 },
      peers: [],
      feeds: [],
      storeDir: 'packs',
      databaseFile: 'relayer.db',
    }
    writeFileSync(file, JSON.stringify(config))
  })
  afterEach(() => rmSync(folder, { recursive: true }))

  it('can be repeated, and refuses other windows for the same period', async () => {
    const allowance = {
      sources: { rain: { ...sources['rain'] } },
      pools: [poolId(1)],
      feed: DAILY.feed,
      schedule: DAILY,
    }
    await allow(file, allowance)
    const once = readFileSync(file, 'utf8')
    await allow(file, allowance)
    const refused = await allow(file, { ...allowance, schedule: { ...DAILY, windowHours: 48 } }).catch(error => error)
    expect([refused.code, readFileSync(file, 'utf8')]).to.deep.equal(['schedule-conflict', once])
    const config = readRelayerConfig(file)
    expect(config.scope).to.deep.equal({ pools: [poolId(1)], schedules: [DAILY], catalogue: true })
    expect([config.feeds, Object.keys(config.sources)]).to.deep.equal([[DAILY.feed], ['rain']])
    await disallow(file, allowance)
    expect(readRelayerConfig(file).scope).to.deep.include({ pools: [], schedules: [] })
  })
})
