/** What the modules under `@nexus/cli/operator/` exported in earlier releases. */

import { type Asset, amountText } from '@nexus/actions/asset'
import { hasEvidenceBonds } from '@nexus/chain/frozen'
import { type ClaimStep, type Harmed, readHarmStep } from '@nexus/staking/operator-bonds/harm'
import { requireBonds } from '@nexus/staking/operator-bonds/terms'
import type { Command } from 'commander'
import { command } from '../../../cli/src/operator/command.ts'
import { configOptions } from '../../../cli/src/operator/options.ts'
import { addOptions } from '../../../cli/src/shared/define.ts'
import type { Input } from '../../../cli/src/shared/fields.ts'
import type { NamedCall, NamedPlan } from '../../../cli/src/shared/named-calls.ts'
import type { Network } from '../../../cli/src/shared/network.ts'
import type { Row } from '../../../cli/src/shared/output.ts'
import { detachSubcommand } from './subcommands.ts'

export { computeStakes as stakesOf, type Exposure as Ground, type Stake } from '@nexus/staking/committee/stakes'
export { findHarmedCover as harmedCover, type Harmed } from '@nexus/staking/operator-bonds/harm'
export { type BondTerms, readBondTerms as bondTerms } from '@nexus/staking/operator-bonds/terms'
export { harmedPolicy, requireOperatorBonds as bondsOf } from '../../../staking/src/legacy/operator-bonds.ts'

const named = (name: string) => detachSubcommand(command(), name)

export const accuse = () => named('accuse')
export const backup = () => named('backup')
export const bond = () => named('bond')
export const claim = () => named('claim')
export const committee = () => named('committee')
export const doctor = () => named('doctor')
export const init = () => named('init')
export const leave = () => named('leave')
export const list = () => named('list')
export const peers = () => named('peers')
export const restore = () => named('restore')
export const stakes = () => named('stakes')
export const status = () => named('status')

export type ConfigOptions = Input<typeof configOptions>

export const withConfig = (to: Command): Command => addOptions(to, configOptions)

export function evidenceBondsOf({ manifest }: Pick<Network, 'manifest'>) {
  return hasEvidenceBonds(manifest) ? { ...requireBonds({ manifest }), compensation: manifest.compensation } : null
}

function toClaimPlan(id: bigint, step: ClaimStep, asset: Asset): NamedPlan {
  const rows: Row[] = [['policy', `${id}`]]
  if (step.kind === 'pay') rows.push(['loss', amountText(step.lossAssets, asset)])
  if (step.kind === 'checkpoint') rows.push(['afterwards', 'run this again: the evidence needs several transactions'])
  const contract = step.kind === 'checkpoint' ? 'CoverProducts' : 'OperatorBonds'
  return {
    title: step.kind === 'pay' ? 'Pay what false evidence cost' : 'Report what false evidence cost',
    calls: step.calls.map(call => ({ contract, ...call })),
    effects: Object.fromEntries(rows),
    rows,
  }
}

export const planHarm = async (
  network: Network,
  bonds: NonNullable<ReturnType<typeof evidenceBondsOf>>,
  harmed: Harmed,
  asset: Asset,
): Promise<NamedPlan> => toClaimPlan(harmed.id, await readHarmStep(network, bonds, harmed), asset)

export const planned = (title: string, rows: NamedPlan['rows'], ...calls: NamedCall[]): NamedPlan => ({
  title,
  calls,
  rows,
  effects: Object.fromEntries(rows),
})
