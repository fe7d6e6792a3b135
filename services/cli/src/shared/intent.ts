/**
 * The intent of a command is its name and input, whose hash names its journal. If a key or a default of the input changed, the
 * repetition of an interrupted command would miss that journal, and could send its transactions twice. So the intent keeps the
 * form that stored journals have.
 */
type Input = Record<string, unknown>

/** The commands and groups that have another name in the intent. */
const STORED_NAMES: Record<string, string> = {
  complaint: 'grievance',
  'pool list-for-compensation': 'pool guarantee',
}

const REASON_KEYS = { reason: 'rationale', reasonFile: 'rationaleFile', reasonUri: 'rationaleUri' }

/** For each command, the options that have another key in the intent. */
const STORED_KEYS: Record<string, Record<string, string>> = {
  'nvm open': REASON_KEYS,
  'nvm vote': REASON_KEYS,
  'nvm brake': REASON_KEYS,
}

/** For each command, the values that its intent has although no option sets them. */
const STORED_VALUES: Record<string, Input> = { 'nip submit': { activationDays: 0 } }

/** Stored journals mark the purchase of what members lack, and not the one that adds. A Safe's own `again` was stored. */
function toStoredPurchase({ again, ...input }: Input): Input {
  if (again) return input['safe'] ? { ...input, again } : input
  return input['members'] ? { ...input, onlyMissing: true } : input
}

export function toIntent(path: readonly string[], asked: Input): Input {
  const [group = '', ...rest] = path
  const command = STORED_NAMES[path.join(' ')] ?? [STORED_NAMES[group] ?? group, ...rest].join(' ')
  const input = command === 'pool buy' ? toStoredPurchase(asked) : asked
  const entries = Object.entries(input).map(([key, value]) => [STORED_KEYS[command]?.[key] ?? key, value])
  return { ...STORED_VALUES[command], ...Object.fromEntries(entries), command: `nexus ${command}` }
}
