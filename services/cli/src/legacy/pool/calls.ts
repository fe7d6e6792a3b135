import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { policyBookAbi } from '@nexus/chain/abi/PolicyBook'
import { seasonPoolAbi } from '@nexus/chain/abi/SeasonPool'
import type { Manifest } from '@nexus/chain/manifest'
import type { SeasonPoolPlan } from '@nexus/cover/legacy/pool/settings'
import { type Call, classTableCalls } from '@nexus/governance/class-table'
import { type Role, roles } from '@nexus/governance/powers/roles'
import { type Abi, type Address, encodeFunctionData } from 'viem'
import { toFunctionSelector } from 'viem/utils'

interface Deployed {
  pool: Address
  idleCapital: Address
  /** Of policies or of covers: whose pool it is. */
  book: Address
}

/**
 * The calls that open a deployed pool, by those who hold the powers: say who may set its limits, set them, and list it. Listing
 * comes last, so that nothing can be bound before the limits stand.
 */
export function openingCalls(
  { accessManager, governance }: Manifest,
  { pool, idleCapital, book }: Deployed,
  { underwriters, templates }: Pick<SeasonPoolPlan, 'underwriters' | 'templates'>,
): Call[] {
  const call = (to: Address, abi: Abi, functionName: string, args: readonly unknown[]): Call => ({
    to,
    value: 0n,
    data: encodeFunctionData({ abi, functionName, args }),
  })
  const onPool = (functionName: string, ...args: unknown[]) => call(pool, seasonPoolAbi, functionName, args)
  const deployed = { SeasonPool: pool, IdleCapital: idleCapital } as const
  const assigned = (roles as readonly Role[]).flatMap(({ id, functions }) =>
    (['SeasonPool', 'IdleCapital'] as const).flatMap(name => {
      const selectors = (functions[name] ?? []).map(signature => toFunctionSelector(`function ${signature}`))
      if (selectors.length === 0) return []
      return [call(accessManager, accessManagerAbi, 'setTargetFunctionRole', [deployed[name], selectors, id])]
    }),
  )
  return [
    ...assigned,
    ...(governance ? classTableCalls(governance.actionClasses, deployed) : []),
    ...templates.map(({ template, limits }) => onPool('setTemplateLimits', template, limits)),
    ...underwriters.flatMap(({ account, maxAssets }) => [
      onPool('setUnderwriterLimit', account, maxAssets),
      onPool('setUnderwriter', account, true),
    ]),
    // both books have this function
    call(book, policyBookAbi, 'listPool', [pool]),
  ]
}
