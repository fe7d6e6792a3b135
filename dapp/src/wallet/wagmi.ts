import { safe } from '@wagmi/connectors/safe'
import {
  type Config,
  type Connector,
  connect,
  createConfig,
  disconnect,
  getConnection,
  injected,
  reconnect,
  watchConnection,
  watchConnectors,
} from '@wagmi/core'
import { custom, type EIP1193Provider, getAddress } from 'viem'
import type { Suite } from '../chain/open.ts'
import { getWalletState, isFramed, setWalletState } from './account.ts'
import { hostConnectors } from './connectors.ts'
import type { Wallet } from './send.ts'

/** wagmi's default is 10 ms, which a busy phone misses. */
const SAFE_TIMEOUT_MS = 20_000
/** wagmi's ID of `window.ethereum`. */
const FALLBACK_ID = 'injected'

function configure({ config, manifest, base }: Suite): Config {
  const { name, currency } = config.chain
  const chain = {
    id: manifest.chainId,
    name,
    nativeCurrency: { name: currency, symbol: currency, decimals: 18 },
    rpcUrls: { default: { http: config.rpcUrls } },
  }
  const safeOrigin = new RegExp(`^${config.safeOrigin.replace(/\W/g, '\\$&')}$`)
  return createConfig({
    chains: [chain],
    transports: { [chain.id]: custom(base) },
    // A frame offers only the Safe. So a stranger's frame has no wallet to misuse, even where the browser hides its origin.
    connectors: isFramed()
      ? [safe({ allowedDomains: [safeOrigin], unstable_getInfoTimeout: SAFE_TIMEOUT_MS })]
      : [injected({ shimDisconnect: false }), ...hostConnectors],
    multiInjectedProviderDiscovery: !isFramed(),
  })
}

function toWallet(config: Config, connector: Connector): Wallet {
  const getProvider = () => connector.getProvider() as Promise<EIP1193Provider> // every connector has one
  const request = (async (args: never) => (await getProvider()).request(args)) as EIP1193Provider['request']
  const isCurrent = () => config.state.current === connector.uid
  return {
    info: { uuid: connector.id, name: connector.id === FALLBACK_ID ? 'Wallet' : connector.name },
    provider: { request },
    isSafeApp: connector.type === safe.type,
    async connect() {
      const provider = await getProvider()
      provider.on ??= () => undefined // some wallet apps have no events, and wagmi needs the method
      if (isCurrent()) {
        // Asked each time: a wallet can lock itself, or change its account, without an event.
        const method = connector.type === injected.type ? 'eth_requestAccounts' : 'eth_accounts'
        const accounts = (await provider.request({ method })).map(account => getAddress(account))
        connector.emitter.emit('change', { accounts })
      } else {
        // `connect` would ask again for a permission that the site has already.
        if (await connector.isAuthorized()) await reconnect(config, { connectors: [connector] })
        if (!isCurrent()) await connect(config, { connector })
      }
      return getConnection(config).address ?? null
    },
    async disconnect() {
      for (const connection of [...config.state.connections.values()]) await disconnect(config, connection)
    },
  }
}

/** Finds the wallets, and keeps the page's copy of wagmi's state current. It opens no wallet. */
export function startWagmi(suite: Suite): void {
  const config = configure(suite)
  function publishConnection(): void {
    const { connector, address: account, chainId } = getConnection(config)
    const isConnected = connector && account && chainId
    setWalletState({ connection: isConnected ? { wallet: toWallet(config, connector), account, chainId } : null })
  }
  function publishWallets(): void {
    const isAnnounced = config.connectors.some(({ id, type }) => type === injected.type && id !== FALLBACK_ID)
    const offered = config.connectors.filter(({ id }) => id !== FALLBACK_ID || (!isAnnounced && 'ethereum' in window))
    setWalletState({ wallets: offered.map(connector => toWallet(config, connector)) })
    const connectors = offered.filter(({ id }) => id === getWalletState().signedInWith)
    if (connectors.length > 0 && !config.state.current) void reconnect(config, { connectors })
  }
  watchConnection(config, { onChange: publishConnection })
  watchConnectors(config, { onChange: publishWallets })
  window.addEventListener('ethereum#initialized', publishWallets) // wallet apps can inject late
  publishWallets()
}
