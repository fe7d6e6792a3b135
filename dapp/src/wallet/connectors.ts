import type { CreateConnectorFn } from '@wagmi/core'

/** A host adds wagmi connectors here, such as WalletConnect: see docs/how-to/web-app.md. */
export const hostConnectors: readonly CreateConnectorFn[] = []
