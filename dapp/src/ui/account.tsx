import { useSuite } from '../chain/suite.tsx'
import { useNaming } from './address-book.ts'

/** An account in full, after the name that this site or the reader knows it by. */
export function Account({ address }: { address: string }) {
  const name = useNaming()(address, useSuite().config.names[address.toLowerCase()])
  return (
    <span className="account">
      {name && <bdi>{name}</bdi>} <code>{address}</code>
    </span>
  )
}
