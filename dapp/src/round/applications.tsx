import { roundPage } from '@nexus/funding/chain/parts'
import { Paged } from '../lists/paged.tsx'
import { Badge } from '../ui/badge.tsx'
import { Card } from '../ui/layout.tsx'
import { Row, Rows } from '../ui/row.tsx'
import { Who } from '../ui/who.tsx'
import { Status } from './application.tsx'
import type { Names } from './names.ts'
import type { RoundView } from './read-page.ts'
import { useRoundWords } from './words.ts'

/** Those that are no projects. Each is decided on its own page, below its whole text. */
export function Applications({ view: { state, applicants }, names }: { view: RoundView; names: Names }) {
  const { say } = useRoundWords()
  const open = applicants.filter(({ projectId }) => projectId === null)
  if (open.length === 0) return null
  return (
    <Card className="applications" title={say('run.applications')}>
      <Paged
        name="applications"
        rows={open}
        searchLabel={say('projects.search')}
        findBy={one => [names.nameOf(one), one.applicant, one.recipient]}
      >
        {shown => (
          <Rows>
            {shown.map(one => (
              <Row
                key={one.applicant}
                href={roundPage(state.round.address, one.applicant)}
                title={<bdi>{names.nameOf(one)}</bdi>}
                detail={<Who isFull address={one.recipient} />}
              >
                {names.namesakesOf(one).length > 0 && <Badge tone="warm">{say('namesake.badge')}</Badge>}
                <Status applicant={one} phase={state.round.phase} />
              </Row>
            ))}
          </Rows>
        )}
      </Paged>
    </Card>
  )
}
