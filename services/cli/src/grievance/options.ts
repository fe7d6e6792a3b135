import { randomBytes } from 'node:crypto'
import { existsSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { caseStanding } from '@nexus/governance/grievance/case'
import { nextStep } from '@nexus/governance/grievance/next'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { type Address, bytesToHex, type Hex } from 'viem'
import { z } from 'zod'
import { required } from '../shared/fields.ts'
import type { NamedCall, NamedPlan } from '../shared/named-calls.ts'
import { type CommandNetwork, withChainErrors } from '../shared/network.ts'
import { transaction } from '../shared/transaction.ts'

export const CASE = 'Number of the case'
export const AMOUNT = 'Amount with its symbol, such as "12.50 nxUSD", or "12500000 base units"'
export const ADDRESS = '0x70997970C51812dc3A010C7d01b50e0d17dc79C8'
export const PACK = '0x9a40c7d1b3e85f62a7c90e14d8b36f25c1e7a04bd92f8365e0b1c4a7f6d83e59'

export const parseCase = (text: string): bigint => {
  if (/^[1-9]\d{0,18}$/.test(text)) return BigInt(text)
  throw inputError('bad-case', `invalid case number "${text}": expected a whole number from 1`, { text })
}

export const caseArgument = { caseId: required('case', CASE, parseCase) }

export const parseRail = (text: string): bigint => {
  if (/^(0|[1-9]\d{0,17})$/.test(text)) return BigInt(text)
  throw inputError('bad-rail', `invalid rail number "${text}": expected a whole number, or 0 for none`, { text })
}

/** New files only: a salt that is written over is a claim that cannot be shown any more. @throws NexusError `file-exists` */
export function requireNew(file: string): void {
  if (existsSync(file))
    throw inputError('file-exists', `${file} already exists and is not overwritten: name a new file`, { file })
}

export async function keep(file: string, text: string): Promise<void> {
  requireNew(file)
  await writeFile(file, text, { flag: 'wx', mode: 0o600 })
}

export const newSalt = (): Hex => bytesToHex(randomBytes(32))

export const plain = (value: unknown): unknown =>
  JSON.parse(JSON.stringify(value, (_, v) => (typeof v === 'bigint' ? `${v}` : v)))

/** The approval before a bond can be taken; none for a bond of 0. */
export const approval = (asset: Address, spender: Address, assets: bigint): NamedCall[] =>
  assets === 0n ? [] : [{ contract: 'Asset', address: asset, function: 'approve', args: [spender, assets] }]

/** Plans calls about one case, and shows its parties and its state. */
export async function planOnCase(
  network: CommandNetwork,
  caseId: bigint,
  title: string,
  ...calls: NamedCall[]
): Promise<NamedPlan> {
  const view = await withChainErrors(() => caseStanding(network, caseId))
  const until = view.deadline === 0 ? null : formatUtcSeconds(view.deadline)
  // the commits of a hearing end earlier
  const ends = view.state === 'hearing' ? ', with reveals until' : ' until'
  return {
    title,
    calls,
    effects: { caseId: `${view.caseId}`, state: view.state, until },
    rows: [
      ['case', `${view.caseId}, ${view.complainant} against ${view.respondent}`],
      ['status now', `${view.state}${until ? `${ends} ${until}` : ''}`],
    ],
    after: () => afterwards(network, view.caseId),
  }
}

/** Defines a command whose one call takes only the number of the case. */
export const caseStep = (step: {
  contract: NamedCall['contract']
  function: string
  title: string
  description: string
}) =>
  transaction({
    description: step.description,
    example: '17',
    args: caseArgument,
    plan: ({ caseId }, { network }) =>
      planOnCase(network, caseId, step.title, { contract: step.contract, function: step.function, args: [caseId] }),
  })

/** Where a case stands once something was done about it. */
export async function afterwards(network: CommandNetwork, caseId: bigint): Promise<string> {
  const { text } = await nextStep(network, await caseStanding(network, caseId))
  return `Case ${caseId}: ${text}`
}

export const hex32 = z.string().regex(/^0x[0-9a-f]{64}$/) as unknown as z.ZodType<Hex>
