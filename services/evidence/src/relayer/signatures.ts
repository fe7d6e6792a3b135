import type { Hex } from '@nexus/kit/canonical'
import { type Report, reportDigest, reportTypedData } from '@nexus/kit/report'
import type { SigningKey } from '@nexus/runtime/keys/device-key'
import {
  compactSignatureToSignature,
  parseCompactSignature,
  parseSignature,
  recoverAddress,
  serializeCompactSignature,
  signatureToCompactSignature,
} from 'viem'
import { privateKeyToAccount } from 'viem/accounts'

/** Which registry on which chain a report is for. */
export interface ReportDomain {
  chainId: number
  registry: Hex
}

/** An operator's signature of a report: 64 bytes, EIP-2098. @param key the private key, or what signs with it */
export async function signReport({ chainId, registry }: ReportDomain, report: Report, key: SigningKey): Promise<Hex> {
  const signer = typeof key === 'string' ? privateKeyToAccount(key) : key
  const signature = await signer.signTypedData(reportTypedData(chainId, registry, report))
  return serializeCompactSignature(signatureToCompactSignature(parseSignature(signature)))
}

/** Whether `operator` (lower case) signed this report. Anything malformed is simply no. */
export async function isReportSignature(
  { chainId, registry }: ReportDomain,
  report: Report,
  operator: Hex,
  compact: Hex,
): Promise<boolean> {
  if (!/^0x[0-9a-f]{128}$/.test(compact)) return false
  try {
    const signature = compactSignatureToSignature(parseCompactSignature(compact))
    const signer = await recoverAddress({ hash: reportDigest(chainId, registry, report), signature })
    return signer.toLowerCase() === operator
  } catch {
    return false
  }
}
