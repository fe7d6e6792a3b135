/** The SDK's words for each remedy. */
import { Refusal } from '@nexus/kit/refusal'
import {
  type Advice,
  adviceText,
  type ChainRemedies,
  type Offers,
  type Remedies,
  type TableRemedies,
} from '@nexus/kit/remedies'

const CHAIN: Offers<ChainRemedies> = {
  acceptRisk: field => `to go on anyway, pass \`${field}: true\``,
}

const TABLES: Offers<TableRemedies> = {
  sheet: () => 'name the sheet in `sheet`',
  encoding: () => 'pass `encoding`',
  ignoreColumn: columns => `pass \`ignoreColumn: ${JSON.stringify(columns)}\``,
}

/** @param more the offers of a job that few programs load, such as payments */
export const sdkText = (advice: Advice, more?: Partial<Offers<Remedies>>): string =>
  adviceText({ ...CHAIN, ...TABLES, ...more }, advice)

/** Throws an error again. A refusal keeps its `remedies`, and its message then names them as the SDK's parameters. */
export function throwForSdk(error: unknown, more?: Partial<Offers<Remedies>>): never {
  if (error instanceof Refusal && error.remedies.length > 0) error.message = sdkText(error, more)
  throw error
}
