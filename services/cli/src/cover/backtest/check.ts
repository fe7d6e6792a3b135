import { basisRiskText } from '@nexus/cover/backtest/documents/basis-risk'
import { certificateWarnings, checkCertificate } from '@nexus/cover/backtest/node/check-certificate'
import { printable } from '@nexus/kit/printable'
import { readJson } from '../../shared/files.ts'
import { emit } from '../../shared/output.ts'

export async function check(file: string, { json }: { json?: true }): Promise<void> {
  const known = await checkCertificate(await readJson(file), file)
  const { basisRisk = null } = known
  const warnings = certificateWarnings(known)
  emit(
    json === true,
    { certificate: file, repeated: true, covers: known.covers.map(({ name }) => name), basisRisk, warnings },
    () =>
      [
        `${printable(file)} is right: the same measurements give the same payouts`,
        ...(basisRisk === null ? [] : [`${basisRiskText(basisRisk)}, by the bad years that the certificate lists`]),
        ...known.covers.map(
          ({ name, history, expectedLoss }) =>
            `${printable(name)}: ${printable(history.file)}, expected loss ${expectedLoss}, SHA-256 ${history.sha256}`,
        ),
        ...warnings,
      ].join('\n'),
  )
}
