import { localReceiptSigner, receiptName, receiptsRoot } from '@nexus/evidence/aep/receipt'
import { zipPack } from '@nexus/evidence/aep/zip'
import { type ProduceInput, produceAep } from '@nexus/evidence/observatory/produce'
import { makeReceipt } from '@nexus/evidence/relayer/receipts'
import { fromHex, sha256Hex } from '@nexus/kit/canonical'
import { inputError } from '@nexus/kit/errors'
import type { Report } from '@nexus/kit/report'
import { formatUtcSeconds } from '@nexus/kit/time'
import { getCatalogue } from '../catalogue.ts'
import { signingOperators } from './committee.ts'

interface SealParameters extends Pick<ProduceInput, 'feed' | 'window' | 'sequence' | 'revises'> {
  data: Uint8Array | string
  configVersion: number
  retrievedAt: number
}

/** Computes the index of a data file with the operators' code, and seals it with their receipts. @throws NexusError `no-index` */
export async function sealPack(parameters: SealParameters): Promise<{ report: Report; zip: Uint8Array }> {
  const { data, configVersion, retrievedAt, ...job } = parameters
  const bytes = typeof data === 'string' ? new TextEncoder().encode(data) : data
  const input = { name: 'data', retrievedAt: formatUtcSeconds(retrievedAt) }
  const produced = await produceAep({
    ...job,
    catalogue: getCatalogue(),
    clock: { nowSeconds: () => retrievedAt },
    obtain: async () => [{ ...input, bytes, url: 'file:data', licence: 'CC0-1.0' }],
  })
  if (produced.kind === 'no-index') {
    const reasons = produced.waitingFor ?? produced.result.quality.flags
    const message = `the data give no index from ${formatUtcSeconds(job.window.from)} to ${formatUtcSeconds(job.window.to)}: ${reasons.join('; ')}. Pass data that cover this window, or a \`value\``
    throw inputError('no-index', message, { reasons })
  }
  const { report, files } = produced.pack
  const inputs = [{ ...input, sha256: sha256Hex(bytes), obtained: 'own-copy' }] as const
  const receipts = signingOperators.map(({ privateKey, mlDsaSeed }) =>
    makeReceipt(localReceiptSigner({ ecPrivateKey: fromHex(privateKey), mlDsaSeed }), report, configVersion, inputs),
  )
  const signedFiles = new Map(files)
  for (const receipt of receipts) signedFiles.set(receiptName(receipt.operator), receipt.bytes)
  return { report: { ...report, configVersion, receiptsRoot: receiptsRoot(receipts) }, zip: zipPack(signedFiles) }
}
