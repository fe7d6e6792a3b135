import { accessSync, constants, existsSync } from 'node:fs'
import path from 'node:path'
import { NexusError } from '@nexus/kit/errors'
import { bad, type Finding, good } from '@nexus/runtime/doctor/finding'
import { checkSignature } from '@nexus/runtime/doctor/signer'
import { requirePrivate } from '@nexus/runtime/files/private-file'
import { openKey, readPqSeed } from '@nexus/runtime/keys/keystore'
import type { RelayerConfig } from '../../config.ts'

/** Whether the keys open, nobody else can read them, and the relayer can write its data. */
export async function checkFiles({ operator, tls, databaseFile, storeDir }: RelayerConfig): Promise<Finding[]> {
  const findings: Finding[] = []
  const attempt = async (remedy: string, work: () => unknown) => {
    try {
      await work()
    } catch (error) {
      const text = error instanceof NexusError ? error.message : `${(error as Error).message}`
      findings.push(bad('files', text, remedy))
    }
  }
  const restrict = 'Let only the user of the relayer read the file: chmod 600 FILE.'
  await attempt('Put the key and its passphrase in place; nobody else may read the passphrase.', async () => {
    const signed = await checkSignature((await openKey(operator)).account)
    if (signed.cause) findings.push(signed)
  })
  await attempt('Put the key in place; nobody else may read it.', () => readPqSeed(operator.pqKeyFile))
  if (tls) await attempt(restrict, () => requirePrivate(tls.keyFile))
  for (const file of [databaseFile, storeDir])
    await attempt('Let the user of the relayer write there, and run this command as that user.', () => {
      let nearest = file
      while (!existsSync(nearest)) nearest = path.dirname(nearest)
      accessSync(nearest, constants.W_OK)
    })
  return findings.length > 0 ? findings : [good('files', 'the keys open, and only their owner and group can read them')]
}
