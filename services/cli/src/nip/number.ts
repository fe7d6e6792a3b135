import { OLD_PREFIX } from '@nexus/governance/legacy/nip/nip'
import { inputError } from '@nexus/kit/errors'

/** Reads the number of a proposal of either registry. @throws NexusError `bad-nip` */
export function parseAnyNipId(text: string): { nipId: bigint; isOld: boolean } {
  const isOld = text.startsWith(OLD_PREFIX)
  const digits = isOld ? text.slice(OLD_PREFIX.length) : text
  if (/^[1-9]\d{0,17}$/.test(digits)) return { nipId: BigInt(digits), isOld }
  throw inputError(
    'bad-nip',
    `invalid proposal number "${text}": expected a whole number from 1, as listed by \`nexus nip list\``,
    { text },
  )
}

/** Reads the number of a proposal that can still change. @throws NexusError `bad-nip` */
export function parseNipId(text: string): bigint {
  const { nipId, isOld } = parseAnyNipId(text)
  if (!isOld) return nipId
  throw inputError(
    'bad-nip',
    `proposal ${text} is in the frozen registry, and can only be read: propose its text again with \`nexus nip submit\``,
    { text },
  )
}
