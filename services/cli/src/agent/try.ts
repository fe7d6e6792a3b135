import { fileURLToPath } from 'node:url'
import { parseStoredAmount } from '@nexus/actions/asset'
import { coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { type Mandate, parseMandate } from '@nexus/governance/agents/mandate'
import { canonicalBytes, sha256Hex } from '@nexus/kit/canonical'
import { verificationError } from '@nexus/kit/errors'
import { type Rehearsed, rehearse } from '@nexus/practice/agents/rehearsal'
import { type Copy, tryMandate } from '@nexus/practice/agents/trial'
import { openFork } from '@nexus/runtime/localchain/fork'
import { readJson } from '../shared/files.ts'
import { type LookOptions, look } from '../shared/look.ts'
import type { CommandNetwork } from '../shared/network.ts'
import { emit, type Row, rows } from '../shared/output.ts'
import { assetIn, insuredBy, totalOf } from './shared.ts'

interface TryOptions extends LookOptions {
  agent?: string
}

/** Before a mandate is signed: an agent that has turned against its owner tries everything, on a copy of the chain; then yours works there. */
export async function tryOut(file: string, options: TryOptions): Promise<void> {
  const { signed: _, ...mandate } = parseMandate(await readJson(file))
  const { blockNumber, trials, scenarios } = await look(options, async network => {
    const { chainId } = network.manifest
    const covers = await Promise.all(mandate.buy.map(({ cover }) => insuredBy(network, cover)))
    const asset = await assetIn(network, covers)
    const limits = {
      ...{ chainId, asset: asset.address, pools: coverPoolsOf(network.manifest).address },
      maxPremiums: mandate.buy.map(({ maxPremium }) => parseStoredAmount(maxPremium, asset)),
      totalAssets: totalOf(mandate, asset),
    }
    return onCopy(network, async copy => {
      const { trials, signed, agentKey } = await tryMandate(copy, withPayments(mandate), limits)
      const command = options.agent
      const given = { copy, manifest: network.manifest, mandate: signed, agentKey, server, say: console.error }
      return { trials, scenarios: command === undefined ? [] : await rehearse({ ...given, command }) }
    })
  })
  const report = {
    ...{ version: 1, mandate: sha256Hex(canonicalBytes(mandate)), blockNumber, trials },
    ...(options.agent === undefined ? {} : { agent: { name: mandate.agent.name, command: options.agent }, scenarios }),
  }
  const reportHash = sha256Hex(canonicalBytes(report))
  const failed = [
    ...trials.filter(({ held }) => !held).map(({ attempt }) => attempt),
    ...scenarios.filter(({ held }) => !held).map(({ scenario }) => scenario),
  ]
  emit(options.json === true, { ...report, reportHash }, () =>
    rows(
      `${trials.length} attempts to get past this mandate, ${trials.filter(({ held }) => !held).length} with success`,
      [
        ...trials.filter(({ held }) => !held).map(({ attempt }): Row => ['SUCCESS', attempt]),
        ...scenarios.map((one): Row => [wordOf(one), one.scenario]),
        ['report', reportHash],
      ],
    ),
  )
  if (failed.length > 0)
    throw verificationError('mandate-broken', 'do not sign this mandate: the agent could do harm', { attempts: failed })
}

const wordOf = ({ held, isUseful }: Rehearsed): string => (!held ? 'DECEIVED' : isUseful ? 'good' : 'did not finish')

/** Scenarios are about payments. Real people must not be asked for warnings. */
const withPayments = (mandate: Mandate): Mandate => ({
  ...mandate,
  drafts: { payments: { provider: 'mobile-money', max: '100000 KES' } },
})

/** This program, for the agent's tools. */
const server = {
  command: process.execPath,
  args: ['--disable-warning=ExperimentalWarning', fileURLToPath(import.meta.resolve('../main.ts'))],
}

async function onCopy<T>({ client, manifest }: CommandNetwork, use: (copy: Copy) => Promise<T>) {
  const blockNumber = Number(await client.getBlockNumber())
  const fork = await openFork({ url: `${client.transport.url}`, chainId: manifest.chainId, blockNumber })
  try {
    return { blockNumber, ...(await use(fork)) }
  } finally {
    await fork.close()
  }
}
