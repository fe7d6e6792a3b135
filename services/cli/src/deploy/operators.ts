import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { publicStoresOf, readRegistrations } from '@nexus/evidence/relayer/operator/registration'
import { leastQuorum } from '@nexus/kit/report'
import { formatUtcSeconds, parseUtcSeconds } from '@nexus/kit/time'
import { act, type WriteOptions } from '../shared/act-by-role.ts'
import { lastRun } from '../shared/last-run.ts'
import { listed } from '../shared/output.ts'
import { addPublicStores } from './stores.ts'

/** Time for the transaction, and for clocks that differ. */
const SPARE_SECONDS = 3_600

/** Announces who checks and signs evidence. The first committee begins at once, later ones after a challenge window. */
export async function announceOperators(
  files: string[],
  { activeFrom, ...options }: WriteOptions & { activeFrom?: string },
): Promise<void> {
  const registrations = readRegistrations(files)
  const operators = registrations.map(({ operator }) => operator)
  const quorum = leastQuorum(operators.length)
  const stores = publicStoresOf(registrations)
  await act(
    options,
    async ({ client, manifest }) => {
      const registry = { address: manifest.registry, abi: evidenceRegistryAbi } as const
      const current = await client.readContract({ ...registry, functionName: 'currentConfigVersion' })
      const notice = await client.readContract({ ...registry, functionName: 'challengeSeconds' })
      const { timestamp } = await client.getBlock()
      const earliest = Number(timestamp) + (current === 0 ? 0 : Number(notice) + SPARE_SECONDS)
      const from = activeFrom === undefined ? earliest : parseUtcSeconds(activeFrom)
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
          manifest.operatorBonds
            ? // the number of a committee is when it takes over
              { contract: 'OperatorBonds', function: 'announce', args: [...members, BigInt(from), from] }
            : { contract: 'EvidenceRegistry', function: 'announceConfiguration', args: [...members, from] },
        ],
      }
    },
    { restricted: true },
  )
}
