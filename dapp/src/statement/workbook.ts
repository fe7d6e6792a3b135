import { payoutWorkbook } from '@nexus/cover/workbook/payout'
import type { Suite } from '../chain/open.ts'
import type { CoverPayout } from '../payout/transaction.ts'
import { saveFile } from '../ui/save-file.ts'
import { requirePack } from './pack.ts'

export async function saveWorkbook({ config, manifest }: Suite, payout: CoverPayout): Promise<void> {
  const readings = await Promise.all(
    payout.readings.map(async reading => ({ ...reading, pack: await requirePack(config.relayers, reading.aepId) })),
  )
  const bytes = await payoutWorkbook({ hash: payout.tx, chainId: manifest.chainId, covers: [{ ...payout, readings }] })
  saveFile(`payout-${payout.tx.slice(2, 10)}.xlsx`, bytes)
}
