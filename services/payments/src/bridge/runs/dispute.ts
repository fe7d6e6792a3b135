/** A member disputes false verdicts, as its operator's relayer disputes other false evidence. */
import { isFinal } from '@nexus/chain/states'
import { type ActDeps, extendDisputes, openDisputes } from '@nexus/evidence/relayer/disputes/act'
import { createDisputeAlarms, NOTHING_FOUND } from '@nexus/evidence/relayer/disputes/alarms'
import { type BondsDeps, watchBonds } from '@nexus/evidence/relayer/disputes/bonds'
import { planDisputes } from '@nexus/evidence/relayer/disputes/policy'
import { readSettings, readStandings } from '@nexus/evidence/relayer/disputes/standing'
import { headOf } from '@nexus/runtime/chain/chain'
import type { Registry } from '@nexus/runtime/evidence-registry/registry'
import { errorFields } from '@nexus/runtime/service/log'
import type { Suspects } from './watch.ts'

const MAX_OPEN_DISPUTES = 100
const UNREAD = 'it is about a provider of payouts, and no store has its verdict and list'

export function createVerdictDisputes(deps: ActDeps & BondsDeps & { registry: Pick<Registry, 'anchor'> }) {
  const { chain, registry, contracts } = deps
  const bonds = watchBonds(deps)
  const setAlarms = createDisputeAlarms('member')
  return {
    close: () => setAlarms(NOTHING_FOUND),
    /** Makes no request without a suspect or a bond at stake. */
    async step({ refuted, unread }: Suspects): Promise<void> {
      const anchors = [...refuted.keys(), ...unread].flatMap(aepId => registry.anchor(aepId) ?? [])
      if (anchors.length === 0 && bonds.list().length === 0) return setAlarms(NOTHING_FOUND)
      const head = await headOf(chain)
      const suspects = (await readStandings(chain, head, contracts.registry, anchors))
        .filter(({ isDecided }) => !isDecided)
        .map(anchor => ({ ...anchor, reason: refuted.get(anchor.aepId) ?? UNREAD }))
      const lies = suspects.filter(({ aepId }) => refuted.has(aepId))
      const unchecked = suspects.filter(({ aepId, state }) => !refuted.has(aepId) && !isFinal(state))
      const room = MAX_OPEN_DISPUTES - (await bonds.settle(head, bonds.list()))
      if (lies.length === 0) return setAlarms({ lies, unchecked, blocked: [] })
      const rules = { ...(await readSettings(chain, head, contracts.registry)), now: head.timestamp }
      const { dispute, extend } = planDisputes(lies, rules)
      const blocked = await Promise.all([openDisputes(deps, head, dispute, room), extendDisputes(deps, head, extend)])
        .then(both => both.flat())
        .catch(error => [...dispute, ...extend].map(lie => ({ lie, obstacle: `${errorFields(error).error}.` })))
      setAlarms({ lies, unchecked, blocked })
    },
  }
}
