/** The fourth release's form of `countWindow`, which knows the rules of version 2. */
import * as today from '@nexus/runtime/pools/rules'
import type { Hex } from 'viem'

export { type Counted, highest, type Standing, type WindowResult } from '@nexus/runtime/pools/rules'

export interface PackState {
  aepId: Hex
  value: bigint
  eql: number
  flags: number
  isVoid: boolean
  finalAt: number
  dispute: { startedAt: number; seconds: number } | null
  replaceBy: number | null
}

export interface ListedPackState extends PackState {
  listedAt: number
}

export type Rules = Omit<today.Rules, 'version'>

const withFacts = <Pack extends PackState>(pack: Pack) => ({
  ...pack,
  disputeSeconds: pack.dispute?.seconds ?? 0,
  disputedAt: pack.dispute?.startedAt ?? null,
})

export const judge = (rules: Rules, pack: PackState): today.Standing =>
  today.judge({ ...rules, version: 2 }, withFacts(pack), rules.now)

export const countWindow = (rules: Rules, packs: readonly ListedPackState[]): today.WindowResult =>
  today.countWindow({ ...rules, version: 2 }, packs.map(withFacts))
