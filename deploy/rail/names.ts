/** The names that a rail's file takes in place of IDs. */
import { existsSync } from 'node:fs'
import path from 'node:path'
import type { Manifest } from '@nexus/chain/manifest'
import { describeName, NAMES_FILE, resolveName } from '@nexus/runtime/files/own-names'
import { names } from '../apply/folder.ts'
import { BRIDGE_WORD, describeBridgeAccount, findBridgeAccount } from '../apply/own-bridge.ts'
import { replaceNames } from '../engine/named-ids.ts'

export interface NameContext {
  /** Left out where no chain is asked. */
  manifest?: Manifest | undefined
  refuse(problem: string): Error
  say?: ((line: string) => void) | undefined
}

/** The file is published with the IDs, so members adopt those. */
export function withIds(json: unknown, fileName: string, { manifest, refuse, say }: NameContext): unknown {
  const findFolder = (marker: string) =>
    existsSync(path.join(path.dirname(fileName), marker)) ? path.dirname(fileName) : '.'
  function toSite(word: string): string {
    const note = resolveName(word, { kinds: ['station'], manifest, folder: findFolder(NAMES_FILE) })
    say?.(describeName(word, note))
    return note.id
  }
  function toSeller(word: string): string {
    if (word !== BRIDGE_WORD) return word
    const account = findBridgeAccount(manifest, findFolder(names.lock))
    say?.(describeBridgeAccount(account))
    return account
  }
  const withGauges = replaceNames(json, ['signals', '*', 'gauges', '*'], toSite, refuse)
  const withMeters = replaceNames(withGauges, ['signals', '*', 'meters', '*', 'site'], toSite, refuse)
  return replaceNames(withMeters, ['pools', '*', 'seller'], toSeller, refuse)
}
