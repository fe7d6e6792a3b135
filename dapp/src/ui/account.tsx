import { useSuite } from '../chain/suite.tsx'

/** An account in full, after the name that this site knows it by. */
export function Account({ address }: { address: string }) {
  const name = useSuite().config.names[address.toLowerCase()]
  return (
    <span className="account">
      {name && <bdi>{name}</bdi>} <code>{address}</code>
    </span>
  )
}
