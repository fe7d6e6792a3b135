import { charterRegistryAbi } from '@nexus/chain/abi/CharterRegistry'
import { verificationError } from '@nexus/kit/errors'
import type { SmallChainReader } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, type Hex, keccak256, stringToBytes } from 'viem'
import { registryAt } from '../../registry/contracts.ts'

/** The contract that carries a clause out, as the registry has it. */
export interface Carrier {
  /** As in CarrierKind. */
  kind: number
  target: Address
  selector: Hex
  id: Hex
}

export interface Clause {
  label: string
  clauseId: Hex
  /** null when it is repealed. */
  text: string | null
  textHash: Hex
  sinceVersion: number
  carriers: readonly Carrier[]
}

type Reader = Pick<SmallChainReader, 'manifest'> & {
  client: Pick<SmallChainReader['client'], 'getContractEvents' | 'readContract'>
}

export const charterRegistryOf = ({ manifest }: Pick<Reader, 'manifest'>) =>
  ({ address: registryAt(manifest, 'charter'), abi: charterRegistryAbi }) as const

export async function openedCharters(chain: Reader): Promise<{ charterId: Hex; name: string }[]> {
  const logs = await readEvents(chain.client, {
    ...{ ...charterRegistryOf(chain), eventName: 'CharterOpened' },
    ...{ fromBlock: BigInt(chain.manifest.deployedAtBlock), strict: true },
  } as const)
  return logs.map(({ args: { charterId, name } }) => ({ charterId, name }))
}

export const charterOf = (chain: Reader, charterId: Hex) =>
  chain.client.readContract({ ...charterRegistryOf(chain), functionName: 'charterOf', args: [charterId] })

/**
 * The clauses of a charter as they stood in a version of it.
 * @throws NexusError `text-differs` when the words on record are not those that were committed to
 */
export async function readClauses(chain: Reader, charterId: Hex, version: number): Promise<Clause[]> {
  const { client, manifest } = chain
  const registry = charterRegistryOf(chain)
  const [clauseIds, worded] = await Promise.all([
    client.readContract({ ...registry, functionName: 'clauseIdsOf', args: [charterId] }),
    readEvents(client, {
      ...{ ...registry, eventName: 'ClauseSet', args: { charterId } },
      ...{ fromBlock: BigInt(manifest.deployedAtBlock), strict: true },
    } as const),
  ])
  // A clause that is younger than the version shown was none then.
  const known = clauseIds.filter(id => worded.some(({ args }) => args.clauseId === id && args.version <= version))
  return Promise.all(
    known.map(async clauseId => {
      const { label, textHash, sinceVersion, carriers } = await client.readContract({
        ...{ ...registry, functionName: 'clauseAt', args: [charterId, clauseId, version] },
      } as const)
      const said = worded.find(({ args }) => args.clauseId === clauseId && args.version === sinceVersion)
      return {
        label,
        clauseId,
        textHash,
        sinceVersion,
        carriers,
        text: wordsOf(said?.args.text ?? '', textHash, label),
      }
    }),
  )
}

/** Words come from an event, what they must be from storage. */
function wordsOf(text: string, textHash: Hex, label: string): string | null {
  if (/^0x0{64}$/.test(textHash)) return null
  const actual = keccak256(stringToBytes(text))
  if (actual === textHash) return text
  throw verificationError('text-differs', `the words of clause ${label} hash to ${actual}, not to ${textHash}`, {
    label,
    expected: textHash,
    actual,
  })
}
