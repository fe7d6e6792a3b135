/** The command's words for each remedy. The MCP server uses them too, because its user acts in a terminal. */

import { NexusError } from '@nexus/kit/errors'
import { Refusal } from '@nexus/kit/refusal'
import { type Advice, adviceText, type ChainRemedies, type Offers, type TableRemedies } from '@nexus/kit/remedies'
import { PAYMENT_OFFERS } from '../pay/remedies.ts'
import { flagName, invocation } from './define.ts'

/** Whether the command that is running has this option. */
const has = (key: string): boolean => Object.hasOwn(invocation.getStore()?.options ?? {}, key)

const CHAIN: Offers<ChainRemedies> = {
  acceptRisk: field => {
    const words = has(field) ? flagName(field) : has('set') && `--set ${field}=true`
    return words ? `to go on anyway, add ${words}` : null
  },
}

const TABLES: Offers<TableRemedies> = {
  sheet: () => 'name the sheet with --sheet, or save it as a file of its own',
  encoding: () => 'give --encoding',
  ignoreColumn: columns => `add ${columns.map(name => `--ignore-column "${name}"`).join(' ')}`,
}

export const commandText = (advice: Advice): string => adviceText({ ...CHAIN, ...TABLES, ...PAYMENT_OFFERS }, advice)

/** Returns a refusal with its remedies in the command's words, and any other error as it is. */
export function withCommandWords<Thrown>(error: Thrown): Thrown | NexusError {
  if (!(error instanceof Refusal) || error.remedies.length === 0) return error
  return new NexusError(error.exitCode, error.code, commandText(error), { details: error.details, cause: error })
}
