import { getEarliestCommitteeStart } from '@nexus/deploy/network/rules'
import { publicStoresOf, readRegistrations } from '@nexus/evidence/relayer/operator/registration'
import { leastQuorum } from '@nexus/kit/report'
import { formatUtcSeconds, parseUtcSeconds } from '@nexus/kit/time'
import { lastRun } from '../shared/last-run.ts'
import { withChainErrors } from '../shared/network.ts'
import { listed } from '../shared/output.ts'
import { type TransactOptions, transact } from '../shared/transact.ts'
import { addPublicStores } from './stores.ts'

/** Announces who checks and signs evidence. The first committee begins at once, later ones after a challenge window. */
export async function announceOperators(
  files: string[],
  { activeFrom, ...options }: TransactOptions & { activeFrom?: string },
): Promise<void> {
  const registrations = readRegistrations(files)
  const operators = registrations.map(({ operator }) => operator)
  const quorum = leastQuorum(operators.length)
  const stores = publicStoresOf(registrations)
  await transact(
    options,
    async ({ network }) => {
      const from =
        activeFrom === undefined
          ? await withChainErrors(() => getEarliestCommitteeStart(network))
          : parseUtcSeconds(activeFrom)
      const members = [operators, registrations.map(one => one.pqPublicKeyHash), quorum]
      return {
        title: 'announce the operators who check and sign evidence',
        effects: { operators, quorum, from },
        rows: [
          ...listed('operators', operators),
          ['quorum', `${quorum} of ${operators.length}`],
          ['from', formatUtcSeconds(from)],
          ...listed('public stores', stores.length > 0 ? stores : ['none: strangers cannot check payouts']),
        ],
        before: async () => void addPublicStores(options.manifest ?? lastRun.manifest, stores),
        calls: [
          network.manifest.operatorBonds
            ? // the number of a committee is when it takes over
              { contract: 'OperatorBonds', function: 'announce', args: [...members, BigInt(from), from] }
            : { contract: 'EvidenceRegistry', function: 'announceConfiguration', args: [...members, from] },
        ],
      }
    },
    { sender: 'role' },
  )
}
