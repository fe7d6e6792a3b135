import type { Readable } from '@nexus/actions/reading'
import type { ListStore } from '@nexus/cover/runs/list'
import type { Chain } from '@nexus/runtime/chain/chain'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Calls } from '@nexus/runtime/sender/calls'
import type { Sender } from '@nexus/runtime/sender/sender'
import type { Clock } from '@nexus/runtime/service/clock'
import type { TransactionsConfig } from '@nexus/runtime/service/config'
import type { Log } from '@nexus/runtime/service/log'
import type { Address } from 'viem'
import type { PremiumsConfig } from '../../formats/config/premiums.ts'
import type { Replica } from '../../people/replica/types.ts'
import type { IndexedVault } from '../../people/vault/types.ts'
import type { Deposits } from '../../transfers/connections/deposits.ts'
import type { PublishedRates } from '../local-currency/publish.ts'
import type { Seals } from '../seals.ts'
import type { ArrivingLists } from './arriving-lists.ts'
import type { Offers } from './offer.ts'

/** The parts of a seller. Each function takes those that it needs. */
export interface SellerDeps {
  config: PremiumsConfig
  /** Of the phone numbers, such as `KE`. */
  country: string
  currency: string
  store: Store
  buyers: IndexedVault
  provider: Deposits
  offers: Offers
  arriving?: ArrivingLists | undefined
  rates?: PublishedRates | undefined
  /** On the book. */
  seals?: Seals | undefined
  replica?: Pick<Replica, 'flush'> | undefined
  /** With it, new offers are sold in groups. */
  runs?: { address: Address; lists: ListStore } | undefined
  network: Readable
  chain: Chain
  /** Pays the premiums in tokens. */
  account: Address
  sender: Pick<Sender, 'submit'>
  calls: Calls
  transactions: TransactionsConfig
  clock: Clock
  log: Log
}
