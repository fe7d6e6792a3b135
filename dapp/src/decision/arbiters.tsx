import { isAddressEqual } from 'viem'
import type { Suite } from '../chain/open.ts'
import { useSuite } from '../chain/suite.tsx'
import { useRailWords } from '../rail/words.ts'
import { Badge } from '../ui/badge.tsx'
import { Card } from '../ui/layout.tsx'
import { useLive } from '../ui/live.tsx'
import { Name } from '../ui/name.tsx'
import { Table } from '../ui/table.tsx'

const readArbiters = async (suite: Suite) =>
  (await import('@nexus/governance/grievance/accredited')).listAccredited(suite)

/** Who can sit on a panel, for the seats to check. */
export function Arbiters() {
  const { say } = useRailWords()
  const safe = useSuite().manifest.governance?.safe
  const { data, pending } = useLive('accredited arbiters', readArbiters)
  if (!data) return pending
  if (data.length === 0) return null
  return (
    <Card title={say('board.arbiters')}>
      <Table
        label={say('board.arbiters')}
        rows={data}
        rowKey={({ id }) => `${id}`}
        columns={[
          {
            title: say('board.arbiter'),
            cell: ({ id, holder, standing }) => (
              <>
                <Name address={holder} />
                <br />
                <small>{say(standing === 'sitting' ? 'board.sitting' : 'board.not-sitting', { id: `${id}` })}</small>
              </>
            ),
          },
          {
            title: say('board.accredited-by'),
            cell: ({ issuer }) =>
              safe && isAddressEqual(issuer, safe) ? (
                say('board.seats')
              ) : (
                <>
                  <Name address={issuer} />
                  <br />
                  <Badge tone="bad">{say('board.unconfirmed')}</Badge>
                </>
              ),
          },
        ]}
      />
      <p className="source">{say('board.arbiters-note')}</p>
    </Card>
  )
}
