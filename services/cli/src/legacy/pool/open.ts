import { amountText, assetAt } from '@nexus/actions/asset'
import { seasonPoolAbi } from '@nexus/chain/abi/SeasonPool'
import { requirePolicyBook } from '@nexus/chain/frozen'
import { coversOf } from '@nexus/cover/legacy/cover/read'
import { readPoolContracts, readSeasonPool, type SeasonPoolPlan } from '@nexus/cover/legacy/pool/settings'
import { durationText, formatUtcSeconds, parseUtcSeconds } from '@nexus/kit/time'
import type { Address } from 'viem'
import { type Deployment, deployContract, tryDeployment } from '../../shared/deploy.ts'
import { requireAbsent, writeJson } from '../../shared/files.ts'
import { type Network, reading } from '../../shared/network.ts'
import { rows } from '../../shared/output.ts'
import { poolOf } from '../../shared/suite.ts'
import { transact, type WriteOptions } from '../../shared/transact.ts'
import type { Deps, Plan } from '../../shared/write.ts'
import { openingCalls } from './calls.ts'
import { readSeasonFile } from './season-file.ts'

export interface OpenOptions extends WriteOptions {
  calls: string
}

/** The kinds of contracts that a pool can back: it is built for one book. */
export const books = ['policies', 'covers'] as const

interface Deployed {
  pool: Address
  juniorShares: Address
  idleCapital: Address
}

type PoolPlan = SeasonPoolPlan & { book: Address }

/** Deploys a pool as a file describes it. */
export const open = (file: string, options: OpenOptions & { for: (typeof books)[number] }): Promise<void> =>
  deploy(options, async network => {
    const { manifest } = network
    const book = options.for === 'covers' ? coversOf(manifest).book : requirePolicyBook(manifest)
    return { ...(await readSeasonFile(network, file)), book }
  })

/** Deploys a second pool with the settings and limits of one that runs: it binds only what that one cannot take. */
export const more = (name: string, options: OpenOptions & { starts: string }): Promise<void> =>
  deploy(options, async network => {
    const firstPool = poolOf(network.manifest, name)
    const first = await reading(() => readSeasonPool(network, firstPool))
    const settings = { ...first.settings, firstStartsAt: parseUtcSeconds(options.starts), firstPool }
    return { ...first, name: `${first.name} 2`, symbol: `${first.symbol}2`, settings }
  })

/** Anyone may deploy: the pool binds nothing before those who hold the powers have sent the calls. */
async function deploy(options: OpenOptions, readPlan: (network: Network) => Promise<PoolPlan>): Promise<void> {
  await requireAbsent(options.calls)
  await transact(options, async deps => planDeployment(deps, await readPlan(deps.network), options.calls))
}

async function planDeployment({ network, account, sending }: Deps, plan: PoolPlan, callsFile: string): Promise<Plan> {
  const { manifest } = network
  const { name, symbol, asset, settings } = plan
  const deployment: Deployment = {
    contract: 'SeasonPool',
    abi: seasonPoolAbi,
    args: [asset, name, symbol, manifest.accessManager, plan.book, settings],
  }
  await reading(() => tryDeployment(network, account.address, deployment))
  const text = rows('deploy a pool with seasons', [
    ['name', `${name} (${symbol})`],
    ['backs', plan.book === manifest.covers?.book ? 'covers' : 'policies'],
    [
      'first season',
      `from ${formatUtcSeconds(settings.firstStartsAt)}, covers for ${durationText(settings.coverSeconds)}`,
    ],
    ['next ones', `every ${durationText(settings.periodSeconds)}`],
    ['least capital', amountText(settings.minCapitalAssets, await assetAt(network, asset))],
    ['limits', `${plan.underwriters.length} underwriters, ${plan.templates.length} templates`],
    ['then', `whoever holds the powers sends the calls in ${callsFile}`],
  ])
  async function execute() {
    const pool = await deployContract(network, account, deployment, sending)
    const deployed = { pool, ...(await readPoolContracts(network, pool)) }
    const calls = openingCalls(manifest, { ...deployed, book: plan.book }, plan)
    await writeJson(
      callsFile,
      calls.map(({ to, data }) => ({ to, data })),
    )
    return { json: deployed, text: openedText(deployed, callsFile) }
  }
  return { calls: [], effects: { ...plan }, text, execute }
}

const openedText = ({ pool, juniorShares, idleCapital }: Deployed, calls: string): string =>
  [
    `pool ${pool}`,
    'Add it to the manifest, under a name of your choice:',
    `  "pools": { "NAME": "${pool}" }`,
    `  "seasonPools": { "NAME": { "juniorShares": "${juniorShares}", "idleCapital": "${idleCapital}" } }`,
    'and to "chain" in the configuration of a keeper, which pays out its seasons:',
    `  "seasonPools": ["${pool}"]`,
    `now: nexus nvm open --calls ${calls} …`,
  ].join('\n')
