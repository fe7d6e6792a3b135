/** The SDK's words for each remedy. */
import { Refusal } from '@nexus/kit/refusal'
import { type Advice, adviceText, type ChainRemedies, type Offers, type TableRemedies } from '@nexus/kit/remedies'

const CHAIN: Offers<ChainRemedies> = {
  acceptRisk: field => `to go on anyway, pass \`${field}: true\``,
}

const TABLES: Offers<TableRemedies> = {
  sheet: () => 'choose one with `sheet`',
  encoding: () => 'pass `encoding`',
  ignoreColumn: columns => `pass \`ignoreColumn: ${JSON.stringify(columns)}\``,
}

export const sdkText = (advice: Advice): string => adviceText({ ...CHAIN, ...TABLES }, advice)

/** Throws an error again. A refusal keeps its `remedies`, and its message then names them as the SDK's parameters. */
export function throwForSdk(error: unknown): never {
  if (error instanceof Refusal && error.remedies.length > 0) error.message = sdkText(error)
  throw error
}
