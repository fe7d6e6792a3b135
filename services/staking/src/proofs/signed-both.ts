import { recovery, type SignedReport } from '@nexus/evidence/onchain/anchor-call'
import { reportDigest, unpackHeader } from '@nexus/kit/report'
import { type Address, concatHex, type Hex, size, slice } from 'viem'

const SIGNATURE_BYTES = 64

export interface Registry {
  chainId: number
  registry: Hex
}

/**
 * Two reports with only the signatures of who signed both, in the order of their addresses, as `accuseEquivocation` takes them.
 * Both have none if nobody did.
 */
export async function signedBoth(
  registry: Registry,
  reports: readonly [SignedReport, SignedReport],
): Promise<[SignedReport, SignedReport]> {
  const [one, other] = await Promise.all([signaturesOf(registry, reports[0]), signaturesOf(registry, reports[1])])
  const both = [...one.keys()].filter(signer => other.has(signer)).sort()
  const only = (signatures: ReadonlyMap<Address, Hex>) => concatHex(both.map(signer => signatures.get(signer) ?? '0x'))
  return [
    { ...reports[0], signatures: only(one) },
    { ...reports[1], signatures: only(other) },
  ]
}

/** By signer, in lower case. */
async function signaturesOf({ chainId, registry }: Registry, report: SignedReport): Promise<Map<Address, Hex>> {
  const { feedId, aepId, receiptsRoot, header, signatures } = report
  const said = { ...unpackHeader(header), feedId, aepRoot: aepId, receiptsRoot }
  const whoSigned = recovery(reportDigest(chainId, registry, said))
  const found = new Map<Address, Hex>()
  for (let at = 0; at + SIGNATURE_BYTES <= size(signatures); at += SIGNATURE_BYTES) {
    const signature = slice(signatures, at, at + SIGNATURE_BYTES)
    const signer = await whoSigned(signature)
    if (signer) found.set(signer.toLowerCase() as Address, signature)
  }
  return found
}
