import { readCoverDocument } from '@nexus/cover/onchain/pools/document'
import { namePhase } from '@nexus/cover/wording/phase-name'
import { payoutWorkbook } from '@nexus/cover/workbook/payout'
import type { Suite } from '../chain/open.ts'
import type { CoverPayout } from '../payout/transaction.ts'
import { saveFile } from '../ui/save-file.ts'
import { requirePack } from './pack.ts'

export async function saveWorkbook(suite: Suite, payout: CoverPayout): Promise<void> {
  const { config, manifest } = suite
  const document = payout.combine && (await readCoverDocument(suite, payout.coverId)).untrustedDocument
  const readings = await Promise.all(
    payout.readings.map(async reading => ({
      ...reading,
      name: namePhase(document, reading.part),
      pack: await requirePack(config.relayers, reading.aepId),
    })),
  )
  const bytes = await payoutWorkbook({ hash: payout.tx, chainId: manifest.chainId, covers: [{ ...payout, readings }] })
  saveFile(`payout-${payout.tx.slice(2, 10)}.xlsx`, bytes)
}
