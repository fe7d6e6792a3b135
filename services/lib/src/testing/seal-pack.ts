import { localReceiptSigner, receiptName, receiptsRoot } from '@nexus/evidence/aep/receipt'
import { zipPack } from '@nexus/evidence/aep/zip'
import { type ProduceInput, produceAep } from '@nexus/evidence/observatory/produce'
import { listDatasets } from '@nexus/evidence/packs/feed-sources'
import { makeReceipt } from '@nexus/evidence/relayer/receipts'
import { fromHex, sha256Hex } from '@nexus/kit/canonical'
import { inputError } from '@nexus/kit/errors'
import type { Report } from '@nexus/kit/report'
import { formatUtcSeconds } from '@nexus/kit/time'
import { FALLBACK } from '../../../../oracles/sources/variables/names.ts'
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
  const names = new Set(listDatasets(job.feed).map(({ part }) => part ?? 'data'))
  // Each variable of a term sheet reads the file, and a fallback has nothing.
  const obtained = [...names].sort().map(name => ({
    name,
    retrievedAt: formatUtcSeconds(retrievedAt),
    bytes: name.endsWith(FALLBACK) ? new Uint8Array() : bytes,
  }))
  const produced = await produceAep({
    ...job,
    catalogue: getCatalogue(),
    clock: { nowSeconds: () => retrievedAt },
    obtain: async () => obtained.map(input => ({ ...input, url: 'file:data', licence: 'CC0-1.0' })),
  })
  if (produced.kind === 'no-index') {
    const reasons = produced.waitingFor ?? produced.result.quality.flags
    const message = `the data give no index from ${formatUtcSeconds(job.window.from)} to ${formatUtcSeconds(job.window.to)}: ${reasons.join('; ')}. Pass data that cover this window, or a \`value\``
    throw inputError('no-index', message, { reasons })
  }
  const { report, files } = produced.pack
  const inputs = obtained.map(({ bytes: own, ...input }) => ({
    ...input,
    sha256: sha256Hex(own),
    obtained: 'own-copy' as const,
  }))
  const receipts = signingOperators.map(({ privateKey, mlDsaSeed }) =>
    makeReceipt(localReceiptSigner({ ecPrivateKey: fromHex(privateKey), mlDsaSeed }), report, configVersion, inputs),
  )
  const signedFiles = new Map(files)
  for (const receipt of receipts) signedFiles.set(receiptName(receipt.operator), receipt.bytes)
  return { report: { ...report, configVersion, receiptsRoot: receiptsRoot(receipts) }, zip: zipPack(signedFiles) }
}
