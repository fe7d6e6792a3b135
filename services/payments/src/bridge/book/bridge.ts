import { readManifest } from '@nexus/chain/manifest'
import { inputError } from '@nexus/kit/errors'
import { placeText } from '@nexus/runtime/database/postgres'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Log } from '@nexus/runtime/service/log'
import { getAddress } from 'viem'
import type { BridgeConfig } from '../../formats/config/bridge.ts'
import { paysVouchers, type Template } from '../../formats/template.ts'
import { migrateVault } from '../../people/vault/migrate-vault.ts'
import { findDamage } from '../../people/vault/open-book.ts'
import { connectBook } from '../../people/vault/set-up-book.ts'
import type { IndexedVault } from '../../people/vault/types.ts'
import { adoptSales } from '../../policies/adopt.ts'
import { scrub } from '../../store/encryption/convert.ts'
import { fence, isFenced } from '../../store/fence.ts'
import { type BookSettings, findBook } from '../../store/place.ts'
import type { BridgeTerms } from './enter-orders.ts'
import { copyBridge, emptyBridge, requireCopied } from './migrate-bridge.ts'

type Config = BookSettings &
  Pick<BridgeConfig, 'databaseFile' | 'accepts'> & {
    chain: Pick<BridgeConfig['chain'], 'chainId' | 'fiatOrders' | 'payoutRuns'>
    premiums?: { manifest: string } | undefined
  }

export interface BridgeBook {
  /** Its folder or URL. */
  place: string
  store: Store
  vault: IndexedVault
  terms: BridgeTerms
}

function readTerms({ chain, accepts, premiums }: Config, template: Template): BridgeTerms {
  const listed = Object.entries(premiums ? readManifest(premiums.manifest).assets : {})
  return {
    chainId: chain.chainId,
    contract: getAddress(chain.fiatOrders),
    payoutRuns: chain.payoutRuns && getAddress(chain.payoutRuns),
    template,
    findAsset(address) {
      const isIt = (other: string) => other.toLowerCase() === address.toLowerCase()
      const accepted = accepts.find(({ asset }) => isIt(asset))
      if (!accepted) return { address, symbol: `smallest units of ${address}`, decimals: 0 }
      return { address, symbol: listed.find(([, other]) => isIt(other))?.[0] ?? address, decimals: accepted.decimals }
    },
  }
}

/**
 * Puts a bridge on its programme's book. A stored vault and database move into it in one transaction. Earlier releases are shut out of both before
 * it commits, and the originals are emptied only afterwards, so it can be killed at any moment.
 * @param own the bridge's own database. Holding it proves that no other bridge of this account runs
 * @returns undefined for a bridge that keeps everything in its own database, as an outside provider's does
 */
export function joinBook(
  { own, account, template, log }: { own: Store; account: string; template: Template; log: Log },
  config: Config,
): BridgeBook | undefined {
  const ownPlace = config.databaseUrl ?? config.databaseFile
  const isRequired = config.book !== undefined || isFenced(own, ownPlace)
  if (!isRequired && !config.premiums) return undefined
  if (paysVouchers(template))
    throw inputError('bad-config', 'a bridge that pays cash vouchers can have neither "book" nor "premiums"')
  const terms = readTerms(config, template)
  const bridge = `${account} at ${terms.contract} on chain ${terms.chainId}`.toLowerCase()
  const place = findBook(config)
  const store = connectBook(place, config)
  const readOwner = () => store.get<{ bridge: string }>('SELECT bridge FROM book_bridge')?.bridge
  const isTaken = () => (readOwner() ?? bridge) !== bridge
  const taken = () =>
    `the book in ${placeText(place)} belongs to the bridge ${readOwner()}: give this one a vault and a book of its own`
  try {
    const damage = findDamage(store, place)
    if (damage) throw inputError('ledger-damaged', damage)
    // Earlier releases let two sellers share a vault.
    if (isTaken() && !isRequired) {
      log.warn({}, `${taken()}. Until then, no desk sees its sales`)
      store.close()
      return undefined
    }
    const vault = migrateVault(store, place, config.vault, people => {
      if (isTaken()) throw inputError('which-database', taken())
      if (readOwner() === undefined) {
        copyBridge(own, store, people, terms)
        adoptSales(store, people)
        store.run('INSERT INTO book_bridge (bridge, attempts) VALUES (?, 0)', bridge)
      }
      requireCopied(own, store, placeText(ownPlace))
      fence(own, ownPlace)
    })
    if (emptyBridge(own)) scrub(own, ownPlace)
    return { place, store, vault, terms }
  } catch (error) {
    store.close()
    throw error
  }
}
