import { policyBookAbi } from '@nexus/chain/abi/PolicyBook'
import { riskPoolAbi } from '@nexus/chain/abi/RiskPool'
import { termsStoreAbi } from '@nexus/chain/abi/TermsStore'
import { policyStatusOf } from '@nexus/chain/states'
import { splitPolicyId } from '@nexus/cover/legacy/policy/quote'
import type { Hex } from '@nexus/kit/canonical'
import { tryAgainError } from '@nexus/kit/errors'
import type { Chain, Head } from '@nexus/runtime/chain/chain'
import type { Store } from '@nexus/runtime/database/sqlite'
import { readMulticall } from '@nexus/runtime/rpc/multicall'

interface Known {
  policyId: bigint
  pool: Hex
  termsHash: Hex
}

const lower = (address: string) => address.toLowerCase() as Hex // lower-casing keeps it hex

/**
 * Compares the policies that are known with the contracts' own state: what a pool has locked is the most that its active policies can still
 * pay, and a policy is held as often as the book says.
 */
export function createBookCheck(
  chain: Chain,
  store: Store,
  { policyBook, termsStore }: { policyBook: Hex; termsStore: Hex },
): (head: Head) => Promise<string[]> {
  const mostAssets = new Map<Hex, bigint>()
  /** The last state that was compared and agreed: nothing has to be added up again until it changes. */
  let agreed = ''

  async function learnTerms(head: Head, policies: readonly Known[]): Promise<void> {
    const unknown = [...new Set(policies.map(({ termsHash }) => termsHash))].filter(hash => !mostAssets.has(hash))
    const found = await readMulticall<readonly [unknown, number, bigint]>(
      chain,
      head,
      unknown.map(hash => ({ address: termsStore, abi: termsStoreAbi, functionName: 'termsOf', args: [hash] })),
    )
    for (const [n, hash] of unknown.entries()) {
      const most = found[n]?.[2]
      if (most !== undefined) mostAssets.set(hash, most)
    }
  }

  const holdsOf = (policyId: bigint): number =>
    store.get<{ n: number }>(
      'SELECT coalesce(sum(CASE held WHEN 1 THEN 1 ELSE -1 END), 0) AS n FROM holds WHERE policy_id = ?',
      policyId.toString(),
    )?.n ?? 0

  return async head => {
    const open = store
      .all<{ policy_id: string; terms_hash: Hex }>(
        'SELECT policy_id, terms_hash FROM bound WHERE policy_id NOT IN (SELECT policy_id FROM closed)',
      )
      .map((row): Known => {
        const policyId = BigInt(row.policy_id)
        return { policyId, pool: lower(splitPolicyId(policyId).pool), termsHash: row.terms_hash }
      })
    const pools = store.all<{ pool: Hex }>('SELECT pool FROM pools ORDER BY pool').map(({ pool }) => pool)
    const amounts = await readMulticall<bigint>(
      chain,
      head,
      pools.flatMap(pool =>
        (['lockedAssets', 'exposedAssets'] as const).map(functionName => ({
          ...{ address: pool, abi: riskPoolAbi, functionName },
        })),
      ),
    )
    const now = [
      ...amounts,
      ...open.map(({ policyId }) => policyId),
      store.get('SELECT count(*) AS n FROM holds')?.n,
    ].join()
    if (now === agreed) return []

    await learnTerms(head, open)
    const book = { address: policyBook, abi: policyBookAbi } as const
    const policies = await readMulticall<{ status: number; paidAssets: bigint }>(
      chain,
      head,
      open.map(({ policyId }) => ({ ...book, functionName: 'policyOf', args: [policyId] })),
    )
    const holds = await readMulticall<bigint>(
      chain,
      head,
      open.map(({ policyId }) => ({ ...book, functionName: 'openHoldsOf', args: [policyId] })),
    )
    const missing: string[] = []
    const explained = new Map<Hex, bigint>()
    const isAnswered = open.every(({ termsHash }) => mostAssets.has(termsHash))
    if (!isAnswered || [...amounts, ...policies, ...holds].includes(undefined))
      throw tryAgainError('book-unreadable', `the policies, terms or pools of ${policyBook} cannot all be read now`)
    open.forEach(({ policyId, pool, termsHash }, n) => {
      const policy = policies[n]
      if (!policy || policyStatusOf(policy.status) !== 'active') missing.push(`the end of policy ${policyId}`)
      else {
        const remaining = (mostAssets.get(termsHash) ?? 0n) - policy.paidAssets
        explained.set(pool, (explained.get(pool) ?? 0n) + remaining)
        if (Number(holds[n]) !== holdsOf(policyId)) missing.push(`a hold on policy ${policyId}`)
      }
    })
    pools.forEach((pool, n) => {
      const unexplained = (amounts[n * 2] ?? 0n) - (explained.get(pool) ?? 0n)
      if (unexplained > 0n) missing.push(`policies of pool ${pool} that lock ${unexplained} of its assets`)
    })
    agreed = missing.length === 0 ? now : ''
    return missing
  }
}
