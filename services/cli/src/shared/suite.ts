import { coverBookAbi } from '@nexus/chain/abi/CoverBook'
import { coverStoreAbi } from '@nexus/chain/abi/CoverStore'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { policyBookAbi } from '@nexus/chain/abi/PolicyBook'
import { riskPoolAbi } from '@nexus/chain/abi/RiskPool'
import { seasonPoolAbi } from '@nexus/chain/abi/SeasonPool'
import { termsStoreAbi } from '@nexus/chain/abi/TermsStore'
import { eachOnce } from '@nexus/chain/each-once'
import type { Manifest } from '@nexus/chain/manifest'
import { inputError } from '@nexus/kit/errors'
import { type Abi, type Address, getAddress, isAddress, isHash } from 'viem'

/** Whatever any contract of the suite can say or refuse with. */
export const suiteAbi: Abi = eachOnce(
  policyBookAbi,
  riskPoolAbi,
  seasonPoolAbi,
  termsStoreAbi,
  evidenceRegistryAbi,
  coverBookAbi,
  coverStoreAbi,
)

export function poolOf({ pools }: Manifest, name: string): Address {
  const known = pools[name]
  if (known) return known
  if (isAddress(name)) return getAddress(name)
  throw inputError(
    'no-such-pool',
    `unknown pool "${name}": expected an address or one of: ${Object.keys(pools).join(', ') || '(the manifest lists none)'}`,
    {
      name,
    },
  )
}

export function parsePolicyId(text: string): bigint {
  if (/^(0x[0-9a-fA-F]{1,64}|[1-9]\d{0,77})$/.test(text)) {
    const policyId = BigInt(text)
    if (policyId < 2n ** 256n) return policyId
  }
  throw inputError(
    'bad-policy-id',
    `invalid policy ID "${text}": expected a decimal number, or 0x and up to 64 hex digits`,
    { text },
  )
}

export function parseAepId(text: string): `0x${string}` {
  if (isHash(text)) return text.toLowerCase() as `0x${string}`
  throw inputError('bad-aep-id', `invalid evidence pack ID "${text}": expected 0x and 64 hex digits`, { text })
}

export function parseAddress(text: string): Address {
  if (isAddress(text)) return getAddress(text)
  throw inputError(
    'bad-address',
    `invalid address "${text}": ${/^0x[0-9a-fA-F]{40}$/.test(text) ? 'its checksum does not match, so a character may be mistyped' : 'expected 0x and 40 hex digits'}`,
    { text },
  )
}
