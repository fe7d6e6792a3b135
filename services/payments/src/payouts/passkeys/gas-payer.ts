import { passkeyAccountsAbi } from '@nexus/chain/abi/PasskeyAccounts'
import { inputError } from '@nexus/kit/errors'
import { clearAlarm, raiseAlarm } from '@nexus/runtime/alarms/alarms'
import { alertsMigration } from '@nexus/runtime/alerts/journal'
import { type Chain, connectChain, readChain, requireChainId } from '@nexus/runtime/chain/chain'
import { isDeployed } from '@nexus/runtime/chain/create2'
import { currencyName } from '@nexus/runtime/chain/profiles'
import { openStore } from '@nexus/runtime/database/sqlite'
import { gasCheck } from '@nexus/runtime/doctor/gas'
import { signerCheck } from '@nexus/runtime/doctor/signer'
import { createGasScale, type GasScale } from '@nexus/runtime/gas/schedule'
import { admission, createServer } from '@nexus/runtime/http/server'
import type { Account } from '@nexus/runtime/keys/keystore'
import { openKey } from '@nexus/runtime/keys/keystore'
import { callsMigration, openCalls } from '@nexus/runtime/sender/calls'
import { createSender } from '@nexus/runtime/sender/sender'
import { type Clock, systemClock } from '@nexus/runtime/service/clock'
import { runService } from '@nexus/runtime/service/clock-reset'
import { startService } from '@nexus/runtime/service/frame'
import { createLog } from '@nexus/runtime/service/log'
import { createMetrics } from '@nexus/runtime/service/metrics'
import { type Address, createWalletClient, custom, isAddressEqual, type PublicClient } from 'viem'
import { acceptOrder } from './accept.ts'
import { type Budget, budgetMigration, listBudgets, openBudget } from './budget.ts'
import type { Limits, Settings } from './config.ts'
import { readGasPayerConfig } from './config.ts'
import { accountsAddress, deployAccounts } from './deploy.ts'
import { createRateLimit } from './rate-limit.ts'

export interface GasPayerDeps {
  /** Pays. It has no rights, and no other process may use it. */
  account: Account
  clock?: Clock
  chain?: Chain
}

export interface RunningGasPayer {
  url: string
  address: Address
  stop(): Promise<void>
}

/** Applied in order; never edit one that was released. */
export const migrations = [callsMigration, alertsMigration, budgetMigration]

const IDLE_MS = 60_000

/**
 * Sends the orders of passkey accounts, and pays their gas. The first gas payer of a chain deploys PasskeyAccounts.
 * @throws NexusError for a configuration, chain or store that cannot be used
 */
export async function startGasPayer(settings: Settings, deps: GasPayerDeps): Promise<RunningGasPayer> {
  const { account, clock = systemClock } = deps
  const log = createLog('gas payer', settings.logLevel)
  return startService({ log, clock }, async ({ life, keep, serve, repeat, check, tell }) => {
    const store = keep('database', openStore(settings.databaseFile, migrations))
    const chain = deps.chain ?? connectChain(settings.chain, undefined, { log, signal: life.signal })
    await requireChainId(chain)
    await requireAccounts(chain, account, settings.chain.accounts)
    for (const address of settings.chain.registers ?? [])
      if (!(await readChain(() => isDeployed(chain, address))))
        throw inputError('no-contract', `chain.registers names ${address}, where this chain has no contract`, {
          address,
        })

    const scale = createGasScale(chain.client)
    await scale.measure()
    const budget = openBudget(store, clock, settings.limits, scale.apply)
    const sender = createSender({
      chain: { ...chain, client: withinBookings(chain.client, budget) },
      account,
      calls: openCalls(store),
      clock,
      log,
      config: settings.transactions,
      errors: passkeyAccountsAbi,
    })
    const budgetNames = listBudgets(settings.chain)
    const tellOfBudgets = watchBudgets(budget, settings, scale)
    const gasLeft = () => Object.fromEntries(budgetNames.map(name => [name, budget.left(name)]))
    const sending = repeat('send', settings.chain.pollMs, async () => {
      tellOfBudgets()
      return (await sender.step()) ?? IDLE_MS
    })

    const metrics = createMetrics('nexus_gas_payer')
    const orders = metrics.counter('orders_total', 'Orders that were taken.', ['budget'], budgetNames)
    const server = createServer(log, metrics, {
      mostBodyBytes: 32_768,
      requestTimeoutMs: 10_000,
      mostConnections: 256,
      readiness: () => ({ ready: true, account: account.address, gasLeft: gasLeft() }),
    })
    const limiting = { rateLimit: createRateLimit(clock), admit: admission(8) }
    const accepting = { settings, chain, store, budget, scale, sender, payer: account.address, ...limiting }
    server.post('/orders', async (request, reply) => {
      reply.header('access-control-allow-origin', '*')
      // The proxy adds the last entry. A client that forges it gains no more than the allowance of quiet addresses.
      const address = `${request.headers['x-forwarded-for'] ?? request.ip}`.split(',').at(-1)?.trim() ?? ''
      const paying = await acceptOrder(accepting, typeof request.body === 'string' ? request.body : '', address)
      if (paying) {
        orders.inc({ budget: paying })
        sending.wake()
      }
      return reply.code(202).send({ taken: true })
    })
    const url = await serve(server, settings.listen)
    check(signerCheck(account), gasCheck(chain, account.address))
    await tell(settings.alerts, { store, about: 'Gas payer', sender: `gas-payer-${account.address}` })
    log.info({ url, account: account.address }, 'gas payer serves')
    return { url, address: account.address }
  })
}

/** Runs a gas payer until it is told to stop. `onServing` learns where it listens. */
export const runGasPayer = (configFile: string, onServing: (payer: Omit<RunningGasPayer, 'stop'>) => void) =>
  runService(async () => {
    const settings = readGasPayerConfig(configFile)
    return startGasPayer(settings, await openKey(settings.account))
  }, onServing)

/** @throws NexusError `no-contract`, `no-ether` */
async function requireAccounts({ client, config }: Chain, account: Account, address: Address): Promise<void> {
  if (await readChain(() => isDeployed({ client }, address))) return
  if (!isAddressEqual(address, accountsAddress()))
    throw inputError('no-contract', `chain.accounts names ${address}, where this chain has no contract`, { address })
  if ((await readChain(() => client.getBalance(account))) === 0n)
    throw inputError(
      'no-ether',
      `send some ${currencyName(config.chainId)} to ${account.address}: it has to deploy PasskeyAccounts`,
    )
  await deployAccounts({ client, wallet: createWalletClient({ account, transport: custom(client) }) })
}

/** The sender estimates again before it signs. INV-KEY-5: an order that became dearer meanwhile gets no more gas than was booked. */
const withinBookings = (client: PublicClient, budget: Budget): PublicClient => ({
  ...client,
  async estimateGas(call) {
    const estimate = await client.estimateGas(call)
    const booked = call.data && budget.gasOf(call.data)
    const max = booked ? (BigInt(booked) * 4n) / 5n : estimate // the sender adds a quarter
    return estimate < max ? estimate : max
  },
})

/** People need a wallet for the rest of the day once their budget cannot pay a large order. */
function watchBudgets(budget: Budget, { limits, chain }: Settings, scale: GasScale): () => void {
  /** Also those of earlier days, whose alarms must end. */
  const rails = new Set<string>()
  function tell(subject: string, left: number, limit: keyof Limits): void {
    if (left >= scale.apply(Math.min(limits.order, limits[limit] / 10))) clearAlarm('gas-budget-low', subject)
    else
      raiseAlarm({
        code: 'gas-budget-low',
        subject,
        message: `today's gas for ${subject} is nearly used up: raise limits.${limit} if that happens often`,
      })
  }
  return () => {
    for (const name of listBudgets(chain))
      tell(name, name === 'votes' ? budget.leftToShare() : budget.left(name), `${name}PerDay`)
    for (const rail of budget.listRails()) rails.add(rail)
    for (const rail of rails) tell(`votes on ${rail}`, budget.leftOfRail(rail), 'railPerDay')
  }
}
