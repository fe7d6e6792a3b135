import { parseConfig, resolveFrom } from '@nexus/runtime/config'
import { examineCommon } from '@nexus/runtime/doctor/examine'
import type { SharedChecks } from '@nexus/runtime/doctor/shared'
import type { Finding } from '@nexus/runtime/finding'
import { readBridgeConfig } from '../fiat-bridge/config.ts'
import { readJson } from '../template.ts'
import { deskSchema } from './settings.ts'

/** Checks that the desk answers, and that its key opens and has gas. */
export async function examineDesk(file: string, shared?: SharedChecks): Promise<Finding[]> {
  const { listen, payouts } = parseConfig(readJson(file), deskSchema, file)
  const at = resolveFrom(file)
  const key = payouts?.account
  const needs = {
    folders: [at('.')],
    chains: payouts?.bridge === undefined ? [] : [{ chain: readBridgeConfig(at(payouts.bridge)).chain }],
    ...(key && { account: { keystoreFile: at(key.keystoreFile), passphraseFile: at(key.passphraseFile) } }),
    listens: { listen },
  }
  return (await examineCommon(needs, shared)).findings
}
