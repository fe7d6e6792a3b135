/** Plan and apply of a network file. */
import path from 'node:path'
import { amountText, readBalance } from '@nexus/cover/onchain/asset'
import { reading } from '@nexus/cover/onchain/reading'
import { eventsAndErrorsAbi } from '@nexus/governance/contracts'
import { inputError, tryAgainError } from '@nexus/kit/errors'
import { systemClock } from '@nexus/runtime/clock'
import type { Address, LocalAccount, PublicClient } from 'viem'
import { listTexts } from '../engine/items.ts'
import { applySteps, planSteps, withApplyLock } from '../engine/run.ts'
import { TEST_TOKEN_SUPPLY } from '../modules/network.ts'
import { awaitEarlier } from '../network/carry-out.ts'
import { getDefaultMaxFee } from '../network/contracts.ts'
import { etherText, FEE_MARGIN } from '../network/requirements.ts'
import { limitFees, readGasPrice } from './fee-limit.ts'
import { type Folder, names, openFolder } from './folder.ts'
import { readNetworkFile } from './network-file.ts'
import { findDeskUrl } from './payments/desk.ts'
import type { Item, Step } from './step.ts'
import { planArbiters } from './steps/arbiters.ts'
import { planCommittee } from './steps/committee.ts'
import { planContacts } from './steps/contacts.ts'
import { planDeployment, planWeaknesses } from './steps/contracts.ts'
import { planFunds } from './steps/funds.ts'
import { planArbiterIssuers } from './steps/issuers.ts'
import { planKeys } from './steps/keys.ts'
import { planNode, RESTART } from './steps/node.ts'
import { planPayments } from './steps/payments.ts'
import { planReturns } from './steps/returns.ts'
import { planRunner } from './steps/runner.ts'
import { planSeats } from './steps/seats.ts'
import { planSite } from './steps/site.ts'
import { type ApplyDeps, readWorld, type World } from './world.ts'

export type { ApplyDeps }

/** Cards are public before their committee is announced. Site, contacts and arbiters come twice, because the hand-over changes them. */
const steps: readonly Step[] = [
  planDeployment,
  planKeys,
  planFunds,
  planPayments,
  planSite,
  planCommittee,
  planContacts,
  planNode,
  planRunner,
  planArbiterIssuers,
  planArbiters,
  planSeats,
  planContacts,
  planArbiters,
  planSite,
  planReturns,
  planWeaknesses,
]

export interface NetworkPlan {
  chainId: number
  admin: Address
  /** The bridge's account, once it has one. */
  provider: Address | undefined
  /** Where the team works, once the node has a desk. */
  deskUrl?: string | undefined
  changes: string[]
  permanent: string[]
  waits: string[]
  warnings: string[]
  /** Fees at the present price, and what goes to services and bonds. */
  cost: { feesWei: bigint; servicesWei: bigint; assets: bigint; maxGweiPerGas: number; text: string }
  /** What the admin should be sent, with a margin for fees. Null if it has enough. */
  shortfall: { wei: bigint; assets: bigint; text: string } | null
}

const openBeside = (fileName: string): Folder => openFolder(path.dirname(fileName))

/** Compares a network file with the chain and with the files beside it. It sends and writes nothing, and needs no key. */
export async function planNetwork(deps: ApplyDeps, fileName: string): Promise<NetworkPlan> {
  const file = readNetworkFile(fileName)
  return reading(async () => createPlan(await readWorld(deps, file, fileName, openBeside(fileName))))
}

export interface ApplyOptions {
  fileName: string
  account: LocalAccount
  say(line: string): void
  /** Asked once, if there is something to do. */
  confirm(plan: NetworkPlan): Promise<boolean>
}

/**
 * Makes the world as the file says.
 * @returns the changes that were made, and the plan of what is left
 * @throws NexusError `not-admin`, `not-funded`, `run-in-progress`, and whatever `planNetwork` refuses: all before anything is sent
 */
export async function applyNetwork(deps: ApplyDeps, { fileName, account, say, confirm }: ApplyOptions) {
  const file = readNetworkFile(fileName)
  if (account.address !== file.admin)
    throw inputError(
      'not-admin',
      `the key is that of ${account.address}, but the admin in ${fileName} is ${file.admin}`,
    )
  return withApplyLock(fileName, async () => {
    const client = deps.client as PublicClient // it only reads
    const isMined = await awaitEarlier({ client, account, clock: systemClock, pollMs: client.pollingInterval })
    // A deployment replaces its own stuck transactions. A transfer could be sent twice.
    if (!isMined && openBeside(fileName).has(names.manifest))
      throw tryAgainError(
        'unknown',
        `an earlier transaction of ${account.address} is not mined yet: try again later, or replace it with a wallet`,
      )
    const read = () => readWorld(deps, file, fileName, openBeside(fileName))
    let world = await read()
    const plan = await createPlan(world)
    if (plan.shortfall) throw inputError('not-funded', `nothing was sent: ${plan.shortfall.text}`, plan.shortfall)
    if (plan.changes.length === 0 || !(await confirm(plan))) return { done: [], left: plan }
    // The question may have waited for hours.
    if (!world.contracts) world = await read()
    const { maxGweiPerGas } = plan.cost
    const limited = limitFees(deps, account, maxGweiPerGas)
    const { done, world: after } = await applySteps(steps, world, {
      read,
      async carryOut(items, { client, manifest }) {
        const changes = items.filter(item => item.kind === 'change')
        const admin = { network: { client, manifest }, account: limited, maxGweiPerGas, abi: eventsAndErrorsAbi, say }
        for (const change of changes) await change.run(admin)
        return changes.map(({ text }) => text)
      },
    })
    const left = await createPlan(after)
    if (plan.warnings.includes(RESTART)) left.warnings.push(RESTART)
    return { done, left }
  })
}

async function createPlan(world: World): Promise<NetworkPlan> {
  const items = await planSteps(steps, world)
  return {
    chainId: world.file.chain.id,
    admin: world.file.admin,
    provider: world.provider,
    deskUrl: findDeskUrl(world),
    ...listTexts(items),
    ...(await readCost(world, items)),
  }
}

async function readCost(world: World, items: readonly Item[]): Promise<Pick<NetworkPlan, 'cost' | 'shortfall'>> {
  const { file, asset, contracts } = world
  const client = world.client as PublicClient // it only reads
  const sum = (field: 'gas' | 'wei' | 'assets') =>
    items.reduce((total, item) => total + (item.kind === 'change' ? (item[field] ?? 0n) : 0n), 0n)
  const price = await readGasPrice(world)
  const maxGweiPerGas = contracts?.maxGweiPerGas ?? world.deps.maxFee ?? getDefaultMaxFee(file.chain.id, price)
  const feesWei = (contracts?.cost.wei ?? 0n) + sum('gas') * price
  const [servicesWei, assets] = [sum('wei'), sum('assets')]
  const native = (wei: bigint) => etherText(wei, file.chain.id)
  const text = `about ${native(feesWei)} in fees, ${native(servicesWei)} for the services' gas, and ${amountText(assets, asset)} in bonds. Apply stops if gas costs more than ${maxGweiPerGas} gwei`
  const cost = { feesWei, servicesWei, assets, maxGweiPerGas, text }

  const lack = (needed: bigint, held: bigint) => (needed > held ? needed - held : 0n)
  const held =
    contracts && file.token === 'test token' ? TEST_TOKEN_SUPPLY : await readBalance(world, asset.address, file.admin)
  const missingWei = lack(feesWei * FEE_MARGIN + servicesWei, await client.getBalance({ address: file.admin }))
  const lacking = {
    // It asks for more than it needs, so that a higher fee until the apply takes no second funding.
    wei: missingWei > 0n ? missingWei + feesWei : 0n,
    assets: lack(assets, held),
  }
  const amounts = [
    lacking.wei > 0n && native(lacking.wei),
    lacking.assets > 0n && amountText(lacking.assets, asset),
  ].filter(Boolean)
  return {
    cost,
    shortfall:
      amounts.length > 0 ? { ...lacking, text: `send at least ${amounts.join(' and ')} to ${file.admin}` } : null,
  }
}
