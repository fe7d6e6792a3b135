/** Whether the provider of a payment is also among those who confirm it. */
import type { Readable } from '@nexus/actions/reading'
import { selectCards } from '@nexus/runtime/network/card'
import { type Address, isAddressEqual, parseAbi } from 'viem'
import { describeOperators, foldName } from './operators.ts'

const abi = parseAbi([
  'function currentConfigVersion() view returns (uint32)',
  'function configuration(uint32) view returns (address[], uint8, uint40, uint40)',
])

/** `provider`: it has a seat, by its account or its name. `one`: a single organisation has a quorum. No answer proves independence. */
export type Confirmers = 'provider' | 'one' | 'unchecked'

interface Provider {
  account: Address
  /** As the site calls it. */
  name?: string | undefined
}

export function judgeConfirmers(
  provider: Provider,
  operators: readonly Address[],
  quorum: number,
  cards: readonly { organisation: string }[],
): Confirmers {
  const { account, name } = provider
  const isNamed = name !== undefined && cards.some(({ organisation }) => foldName(organisation) === foldName(name))
  if (isNamed || operators.some(operator => isAddressEqual(operator, account))) return 'provider'
  const statements = describeOperators({ size: operators.length, quorum }, cards)
  return statements.some(({ key }) => key === 'control.one' || key === 'control.quorum') ? 'one' : 'unchecked'
}

/** Judges the committee that was in force at a time. @param published the content of `operators.json`, which is not trusted */
export async function readConfirmers(
  { client, manifest }: Readable,
  provider: Provider,
  at: number,
  published: unknown,
): Promise<Confirmers> {
  const registry = { address: manifest.registry, abi }
  for (
    let version = await client.readContract({ ...registry, functionName: 'currentConfigVersion' });
    version > 0;
    version--
  ) {
    const [operators, quorum, activeFrom] = await client.readContract({
      ...registry,
      functionName: 'configuration',
      args: [version],
    })
    if (activeFrom <= at)
      return judgeConfirmers(provider, operators, quorum, [
        ...(await selectCards(published, manifest, operators)).values(),
      ])
  }
  return 'unchecked'
}
