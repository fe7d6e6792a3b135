import { connectChain } from '@nexus/runtime/chain/chain'
import { type RunningChecks, startChecks } from '@nexus/runtime/doctor/check'
import { examineCommon, type Needs } from '@nexus/runtime/doctor/examine'
import type { Finding } from '@nexus/runtime/doctor/finding'
import { gasCheck } from '@nexus/runtime/doctor/gas'
import type { SharedChecks } from '@nexus/runtime/doctor/shared'
import { signerCheck } from '@nexus/runtime/doctor/signer'
import { openKey } from '@nexus/runtime/keys/keystore'
import { parseConfig, resolveFrom } from '@nexus/runtime/service/config'
import { readBridgeConfig } from '../formats/config/bridge.ts'
import { readJson } from '../formats/template.ts'
import { deskSchema } from './settings.ts'

function readNeeds(file: string): Needs {
  const { listen, payouts } = parseConfig(readJson(file), deskSchema, file)
  const at = resolveFrom(file)
  const key = payouts?.account
  return {
    folders: [at('.')],
    chains: payouts?.bridge === undefined ? [] : [{ chain: readBridgeConfig(at(payouts.bridge)).chain }],
    ...(key && { account: { keystoreFile: at(key.keystoreFile), passphraseFile: at(key.passphraseFile) } }),
    listens: { listen },
  }
}

/** Checks that the desk answers, and that its key opens and has gas. */
export const examineDesk = async (file: string, shared?: SharedChecks): Promise<Finding[]> =>
  (await examineCommon(readNeeds(file), shared)).findings

/** Repeats the checks of its key and its gas. */
export async function startDeskChecks(file: string): Promise<RunningChecks> {
  const { account: files, chains = [] } = readNeeds(file)
  if (!files) return startChecks([])
  const { account } = await openKey(files)
  return startChecks([
    signerCheck(account),
    ...chains.map(({ chain }) => gasCheck(connectChain(chain), account.address)),
  ])
}
