import type { Hex } from '@nexus/kit/canonical'
import { connectChain } from '@nexus/runtime/chain/chain'
import type { Store } from '@nexus/runtime/database/sqlite'
import { attempt } from '@nexus/runtime/doctor/examine'
import { type Finding, good, warning } from '@nexus/runtime/doctor/finding'
import { createRegistry } from '@nexus/runtime/evidence-registry/registry'
import type { RelayerConfig } from '../../config.ts'
import { describeKeeping, describeNeed, isNeeded } from '../../witness.ts'
import { readWitnessStatuses } from '../mirrors.ts'

const CHECK = 'mirrors'

/** Whether an operator that has left the committee must go on for a mirror. @param store a copy of its database */
export const checkWitnessing = (config: RelayerConfig, store: Store, operator: Hex): Promise<Finding> =>
  attempt(CHECK, async () => {
    const chain = connectChain(config.chain)
    const registry = createRegistry(chain, store, { address: config.chain.registry, fromBlock: config.chain.fromBlock })
    await registry.sync()
    const statuses = (await readWitnessStatuses({ config, chain, store, registry, operator })) ?? []
    if (registry.configuration()?.operators.includes(operator))
      return good(CHECK, `it witnesses the entries of ${statuses.map(({ outbox }) => outbox).join(', ')}`)
    const needs = statuses.filter(isNeeded).map(describeNeed)
    const keeping = statuses.flatMap(status => describeKeeping(status) ?? [])
    return needs.length > 0
      ? warning(CHECK, needs.join('; '), 'Keep the relayer running until it has signed the hand-over.')
      : good(CHECK, ['no mirror needs a signature of this operator', ...keeping].join('; '))
  })
