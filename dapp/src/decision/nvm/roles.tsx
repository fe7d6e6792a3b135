import { contractsOf } from '@nexus/governance/contracts'
import { holdersOf } from '@nexus/governance/powers/powers'
import { roleName, roles } from '@nexus/governance/powers/roles'
import { connect } from '@nexus/lib/connect'
import type { Address } from 'viem'
import type { Suite } from '../../chain/open.ts'
import { useSuite } from '../../chain/suite.tsx'
import { Badge } from '../../ui/badge.tsx'
import { Card } from '../../ui/layout.tsx'
import { useLive } from '../../ui/live.tsx'
import { Table } from '../../ui/table.tsx'
import { AccountValue } from '../../wallet/facts.tsx'
import { useNvmWords } from './words.ts'

async function readRoles({ base, manifest }: Suite) {
  const { client } = await connect(base, manifest)
  const holders = await holdersOf(client, manifest.accessManager, BigInt(manifest.deployedAtBlock))
  return [...holders].map(([id, accounts]) => ({ id, accounts, role: roles.find(one => one.id === id) }))
}

/** Who holds which power, as the chain has it now. */
export function RolesTab() {
  const { say } = useNvmWords()
  const { manifest } = useSuite()
  const { data, pending } = useLive('roles', readRoles)
  if (!data) return pending
  const contracts = new Set(contractsOf(manifest).map(({ address }) => address))
  function holder(account: Address) {
    if (account === manifest.governance?.safe) return say('roles.seats')
    return (
      <>
        <AccountValue address={account} /> {!contracts.has(account) && <Badge tone="warm">{say('roles.alone')}</Badge>}
      </>
    )
  }
  return (
    <Card title={say('roles')}>
      <p>{say('roles.about')}</p>
      <Table
        label={say('roles')}
        isStacked
        rows={data}
        rowKey={({ id }) => `${id}`}
        columns={[
          { title: say('roles.role'), cell: ({ id }) => <span translate="no">{roleName(id)}</span> },
          {
            title: say('roles.holders'),
            cell: ({ accounts }) =>
              accounts.length === 0
                ? say('nobody')
                : accounts.map(account => <div key={account}>{holder(account)}</div>),
          },
          {
            title: say('roles.may'),
            cell: ({ id, role }) =>
              role ? (
                <div lang="en" dir="ltr">
                  {role.may}
                </div>
              ) : (
                say(id === 0n ? 'roles.admin' : 'roles.unknown')
              ),
          },
        ]}
      />
    </Card>
  )
}
