import type { Manifest } from '@nexus/chain/manifest'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { required } from '../../shared/fields.ts'
import type { NamedCall } from '../../shared/named-calls.ts'

export const hasNipRegistry = ({ manifest }: { manifest: Manifest }): boolean => Boolean(manifest.registries?.nip)

/** The result of a query, for `--json` and for people. */
export interface Shown {
  document: unknown
  text: string
}

function parseNipId(text: string): bigint {
  if (/^[1-9]\d{0,17}$/.test(text)) return BigInt(text)
  throw inputError(
    'bad-nip',
    `invalid proposal number "${text}": expected a whole number from 1, as listed by \`nexus nip list\``,
    { text },
  )
}

export const nipArgument = { nipId: required('nip', 'Number of the proposal', parseNipId) }

export const nipCall = (name: string, ...args: unknown[]): NamedCall => ({
  contract: 'NipRegistry',
  function: name,
  args,
})

export const timeOrNull = (seconds: number | null) => (seconds === null ? null : formatUtcSeconds(seconds))
