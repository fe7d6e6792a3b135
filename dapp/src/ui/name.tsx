import { printable } from '@nexus/kit/printable'
import { useSuite } from '../chain/suite.tsx'
import { short } from '../words/formats.ts'

/**
 * An account by the name that this site gives it. Any other name (`fallback`) could be a stranger's claim, so the short address stays
 * beside it. A short address can be imitated: where people approve a recipient, use `Account`.
 */
export function Name({ address, fallback }: { address: string; fallback?: string | null | undefined }) {
  const known = useSuite().config.names[address.toLowerCase()]
  const name = known ?? (fallback && printable(fallback))
  return (
    <span className="named" title={address}>
      {name && <bdi>{name}</bdi>} {!known && <code translate="no">{short(address)}</code>}
    </span>
  )
}
