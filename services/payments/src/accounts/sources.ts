import { addressIn } from '@nexus/runtime/keys/keystore'
import { getAddress } from 'viem'
import type { BridgeConfig } from '../formats/config/bridge.ts'
import { readTemplate } from '../formats/template.ts'
import type { SenderNetwork } from '../store/onchain/known-orders.ts'
import { fetchStatement, readStatement } from '../transfers/connections/capabilities.ts'
import { connectionName, readConnection } from '../transfers/connections/connection.ts'
import type { Statement, StatementQuery } from '../transfers/connections/statement.ts'
import { addBalances, readTokenBalances, type TokenBalances } from './tokens.ts'

/** What a close reads outside the book. A null statement means that the provider has none in this form. */
export interface Sources {
  /** The name of the wallet's connection, which lists can use too. */
  connection: string
  fetchStatement(query: StatementQuery): Promise<Statement | null>
  readStatement(bytes: Uint8Array, query: StatementQuery): Statement | null
  readTokens(endMs: number): Promise<TokenBalances>
}

export function bridgeSources(
  { payments, account, formerAccounts = [], accepts }: BridgeConfig,
  connect: () => Promise<SenderNetwork>,
): Sources {
  const connection = payments.connection === undefined ? undefined : readConnection(payments.connection)
  const assets = accepts.map(({ asset }) => getAddress(asset))
  return {
    connection: connection ? connectionName(connection) : '',
    fetchStatement: async query => (connection ? fetchStatement(connection, query) : null),
    readStatement: (bytes, query) => readStatement(readTemplate(payments.template), bytes, query),
    async readTokens(endMs) {
      const network = await connect()
      const accounts = [await addressIn(account), ...formerAccounts]
      const all = await Promise.all(accounts.map(one => readTokenBalances(network, getAddress(one), assets, endMs)))
      return all.reduce(addBalances)
    },
  }
}
