import { hash } from 'node:crypto'
import { type Hex, zeroHash } from 'viem'
import type { NewLine } from '../../../../services/cover/src/runs/formats.ts'
import type { Origin } from '../../../../services/cover/src/runs/groups.ts'

export const idOf = (name: string): Hex => `0x${hash('sha256', name)}`

export const lineOf = (origin: Origin, member: Hex, assets: bigint): NewLine => ({
  member,
  origin: origin.id,
  payee: idOf(`phone of ${member}`),
  assets,
  amount: 1n + (assets * 12_950n) / 10n ** 6n,
  reference: 0,
  replaces: zeroHash,
})
