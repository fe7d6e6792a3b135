import { checkCertificate } from '@nexus/cover/backtest/node/check-certificate'
import { printable } from '@nexus/kit/printable'
import { readJson } from '../../shared/files.ts'
import { emit } from '../../shared/output.ts'

export async function check(file: string, { json }: { json?: true }): Promise<void> {
  const known = await checkCertificate(await readJson(file), file)
  emit(json === true, { certificate: file, repeated: true, covers: known.covers.map(({ name }) => name) }, () =>
    [
      `${printable(file)} is right: the same measurements give the same payouts`,
      ...known.covers.map(
        ({ name, history, expectedLoss }) =>
          `${printable(name)}: ${printable(history.file)}, expected loss ${expectedLoss}, SHA-256 ${history.sha256}`,
      ),
    ].join('\n'),
  )
}
