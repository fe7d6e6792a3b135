import { contractsOf } from '@nexus/governance/contracts'
import { holdersOf } from '@nexus/governance/powers/powers'
import { findRole, roleName } from '@nexus/governance/powers/roles'
import { connect } from '@nexus/lib/connect'
import type { Address } from 'viem'
import type { Suite } from '../../chain/open.ts'
import { useSuite } from '../../chain/suite.tsx'
import { Badge } from '../../ui/badge.tsx'
import { Card } from '../../ui/layout.tsx'
import { useLive } from '../../ui/live.tsx'
import { AccountValue } from '../../wallet/facts.tsx'
import { useNvmWords } from './words.ts'

async function readRoles({ base, manifest }: Suite) {
  const { client } = await connect(base, manifest)
  const holders = await holdersOf(client, manifest.accessManager, BigInt(manifest.deployedAtBlock))
  return [...holders].map(([id, accounts]) => ({ id, accounts, role: findRole(id) }))
}

/** Who holds which power, as the chain has it now. */
export function RolesTab() {
  const { say } = useNvmWords()
  const { manifest } = useSuite()
  const { data, pending } = useLive('roles', readRoles)
  if (!data) return pending
  const contracts = new Map(contractsOf(manifest).map(({ address, name }) => [address, name]))
  function holder(account: Address) {
    if (account === manifest.governance?.safe) return <Badge tone="accent">{say('roles.seats')}</Badge>
    if (contracts.has(account)) return <Badge>{contracts.get(account)}</Badge>
    return (
      <>
        <AccountValue address={account} /> <Badge tone="warm">{say('roles.alone')}</Badge>
      </>
    )
  }
  return (
    <Card title={say('roles')}>
      <p>{say('roles.about')}</p>
      <ul className="rows entries">
        {data.map(({ id, accounts, role }) => (
          <li key={id}>
            <p>
              <strong translate="no">{roleName(id)}</strong> {accounts.length === 0 && <Badge>{say('nobody')}</Badge>}
              {accounts.map(account => (
                <span key={account}>{holder(account)} </span>
              ))}
            </p>
            {role ? (
              <p lang="en" dir="ltr">
                May {role.may}.
              </p>
            ) : (
              <p>{say(id === 0n ? 'roles.admin' : 'roles.unknown')}</p>
            )}
          </li>
        ))}
      </ul>
    </Card>
  )
}
