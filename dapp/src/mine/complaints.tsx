import { listCases } from '@nexus/governance/grievance/case-list'
import type { Address } from 'viem'
import { readComplaint } from '../complaint/read.ts'
import { standing } from '../complaint/standing.ts'
import { useComplaintWords } from '../complaint/words.ts'
import { Card, Grid } from '../ui/layout.tsx'
import { useLive } from '../ui/live.tsx'
import { useMineWords } from './words.ts'

/** The complaints in which the account takes part, newest first. */
export function Complaints({ account }: { account: Address }) {
  const { say } = useMineWords()
  const words = useComplaintWords()
  const { data, pending } = useLive(`complaints of ${account}`, suite => listCases(suite, account))
  if (!data) return pending
  return (
    <>
      <h2>{say('own.complaints')}</h2>
      <Grid columns={2}>
        {data.toReversed().map(({ caseId, parts }) => (
          <Card
            key={`${caseId}`}
            level={3}
            href={`#/complaint/${caseId}`}
            eyebrow={parts.map(part => say(`own.${part}`)).join(' · ')}
            title={say('own.complaint', { number: `${caseId}` })}
          >
            <Standing id={`${caseId}`} />
          </Card>
        ))}
      </Grid>
      <div className="actions">
        <a className="button" href="#/complaint/new">
          {words.say('new.title')}
        </a>
        <a href="#/complaint/arbiters">{words.say('register.link')}</a>
        <a href="#/complaint/bond">{words.say('bond.title')}</a>
      </div>
    </>
  )
}

function Standing({ id }: { id: string }) {
  const words = useComplaintWords()
  const { data, pending } = useLive(`standing of complaint ${id}`, suite => readComplaint(suite, id))
  if (!data) return pending
  const { title, lead } = standing(words, data)
  return (
    <p key={title}>
      <strong>{title}</strong>
      <br />
      {lead}
    </p>
  )
}
