import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { decide } from '@nexus/evidence/relayer/decide'
import { createOwnReadings } from '@nexus/evidence/relayer/own-reading'
import { migrations, openState } from '@nexus/evidence/relayer/state'
import { openPackStore } from '@nexus/evidence/relayer/store'
import { openStore } from '@nexus/runtime/database/sqlite'
import { systemClock as clock } from '@nexus/runtime/service/clock'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { catalogue, compute, fakeRegistry, obtain, operator, sealed } from './support/parts.ts'

describe('a relayer whose endpoint has not given the anchor that took the sequence of a pack', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-decide-'))
  after(() => rmSync(folder, { recursive: true }))
  const readings = createOwnReadings({ clock, compute, obtain })

  for (const [what, onChain, outcome] of [
    ['keeps the pack if the anchor is its own', 'anchored', 'archived'],
    ['refuses the pack if the anchor is of another one', 'none', 'refused'],
  ] as const)
    it(what, async () => {
      const { aepId, report, files } = (await sealed()).pack
      const { registry } = fakeRegistry({ latest: report.sequence, states: new Map([[aepId, onChain]]) })
      const [state, store] = [openState(openStore(':memory:', migrations)), openPackStore(path.join(folder, outcome))]
      await store.receive(aepId, files)
      state.addReceived(report, 0)
      await decide(
        {
          ...{ clock, log: silentLog, state, store, registry: { ...registry, missing: () => [] } },
          ...{ signer: operator(0).signer, operator: '0x', retryMs: 1, onStep() {} },
          evaluation: { catalogue, registry, readings, compute, freshMs: 0 },
        },
        state.pack(aepId) ?? expect.fail('it was received'),
      )
      expect([state.pack(aepId)?.state, store.isWhole(aepId)]).to.deep.equal([outcome, outcome === 'archived'])
    })
})
